# Runs the two commands from the README. Releases do not depend on this workflow.
name: macos
on:
  push: {branches: [main]}
  workflow_dispatch:
permissions: {contents: read}
concurrency: {group: "macos-${{ github.ref }}", cancel-in-progress: true}
jobs:
  readme:
    runs-on: macos-15
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 25, cache: maven}
      - run: samples/run-local.sh --once
      - run: ./mvnw -B -Pquick test
        if: success() || failure()
      - uses: actions/upload-artifact@v6
        # A job that times out is cancelled.
        if: failure() || cancelled()
        with:
          name: logs
          path: |
            **/target/**/*.log
            **/target/surefire-reports
