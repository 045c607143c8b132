name: cluster
on:
  schedule: [{cron: "47 3 * * *"}]
  workflow_dispatch:
  pull_request: {paths: ["helm/**", "samples/cluster-test.sh", "samples/cluster-test/**", ".github/workflows/cluster.yml"]}
permissions: {contents: read}
jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 25, cache: maven}
      - run: ./mvnw -B -ntp -Pimage -DskipTests package
      # The runner has kind, kubectl and Helm.
      - run: kind create cluster --wait 3m
      - run: for image in */target/*-image.tar */*/target/*-image.tar; do kind load image-archive "$image"; done
      - run: samples/cluster-test.sh --patience 3
      - uses: actions/upload-artifact@v6
        # A job that times out is cancelled.
        if: failure() || cancelled()
        with: {name: logs, path: target/cluster-test}
