# Publishes the release of a tag such as v0.9.0. The repository needs two variables: REGISTRY, where images and chart go, such as
# registry.example/team, and MAVEN_REPOSITORY, the URL for the Java libraries. If the registry does not accept the job's own
# token, set the variable REGISTRY_USERNAME and the secret REGISTRY_PASSWORD. The variable BASE_IMAGE can name another base image with Java.
# For the libraries, the secrets MAVEN_USERNAME and MAVEN_PASSWORD have the account; only GitHub Packages needs none. MAVEN_GPG_KEY and
# MAVEN_GPG_PASSPHRASE sign them. CONTRIBUTING.md says what Maven Central needs. If the job publish fails, run it again.
name: release
on:
  push: {tags: ["v*"]}
permissions: {contents: read}
jobs:
  # Fails within a minute, instead of after the tests.
  settings:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v5
      - run: .ci/release-settings "${GITHUB_REF_NAME#v}" "$REGISTRY" "$MAVEN_REPOSITORY"
        env:
          REGISTRY: ${{ vars.REGISTRY }}
          MAVEN_REPOSITORY: ${{ vars.MAVEN_REPOSITORY }}
  ci:
    needs: settings
    uses: ./.github/workflows/ci.yml
  release-set:
    needs: settings
    uses: ./.github/workflows/nightly.yml
    with: {list: release}
  # All architectures get the same base, even if its tag moves meanwhile.
  base:
    needs: settings
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs:
      image: ${{ steps.pin.outputs.image }}
    steps:
      - uses: actions/checkout@v5
      - uses: mamba-org/setup-micromamba@v3
      - run: micromamba create -y -q -p "$PWD/target/tools" -c conda-forge --override-channels crane=0.21.1
      - id: pin
        run: |
          image=$(.ci/release-images --pin "$BASE_IMAGE")
          echo "image=$image" >>"$GITHUB_OUTPUT"
        env:
          BASE_IMAGE: ${{ vars.BASE_IMAGE || 'eclipse-temurin:25-jre' }}
  images:
    needs: base
    strategy:
      matrix:
        include:
          - {architecture: amd64, runner: ubuntu-24.04}
          - {architecture: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 25, cache: maven}
      - uses: mamba-org/setup-micromamba@v3
      - run: micromamba create -y -q -p "$PWD/target/tools" -c conda-forge --override-channels crane=0.21.1
      - run: sudo apt-get update && sudo apt-get install -y podman
      - run: .ci/release-images "$BASE_IMAGE"
        env:
          BASE_IMAGE: ${{ needs.base.outputs.image }}
      - uses: actions/upload-artifact@v6
        with:
          name: ${{ matrix.architecture }}
          # Keeps the folders, because README.md is their common parent.
          path: |
            README.md
            target/base-image.txt
            target/started-images.sha256
            **/target/*-image.tar
            **/target/image/app/bom.json
  publish:
    needs: [ci, release-set, images]
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions: {contents: write, packages: write, id-token: write}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 25, cache: maven, server-id: release, server-username: MAVEN_USERNAME, server-password: MAVEN_PASSWORD}
      - uses: mamba-org/setup-micromamba@v3
      - uses: actions/download-artifact@v7
        with: {path: images}
      - run: .ci/tools
      - run: target/tools/bin/crane auth login "${REGISTRY%%/*}" --username "$USER" --password "$PASSWORD"
        env:
          REGISTRY: ${{ vars.REGISTRY }}
          USER: ${{ vars.REGISTRY_USERNAME || github.actor }}
          PASSWORD: ${{ secrets.REGISTRY_PASSWORD || github.token }}
      - run: .ci/release "${GITHUB_REF_NAME#v}" "$REGISTRY" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" "$MAVEN_REPOSITORY" images/amd64 images/arm64
        env:
          REGISTRY: ${{ vars.REGISTRY }}
          MAVEN_REPOSITORY: ${{ vars.MAVEN_REPOSITORY }}
          MAVEN_USERNAME: ${{ secrets.MAVEN_USERNAME || github.actor }}
          # No other repository may get the job's token.
          MAVEN_PASSWORD: ${{ secrets.MAVEN_PASSWORD || startsWith(vars.MAVEN_REPOSITORY, 'https://maven.pkg.github.com/') && github.token || '' }}
          MAVEN_GPG_KEY: ${{ secrets.MAVEN_GPG_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.MAVEN_GPG_PASSPHRASE }}
      - run: gh release create "$GITHUB_REF_NAME" --notes-file target/release/notes.md target/release/*.tgz target/release/*.tar.gz*
        env: {GH_TOKEN: "${{ github.token }}"}
