name: nightly
on:
  schedule: [{cron: "17 2 * * *"}]
  workflow_dispatch:
  workflow_call:
    inputs:
      list: {description: The argument of .ci/nightly --list, type: string, required: true}
permissions: {contents: read}
jobs:
  parts:
    # Scheduled runs are opt-in because they start about 40 jobs. Release and manual runs always execute.
    if: github.event_name != 'schedule' || vars.NIGHTLY_TESTS == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v5
      - id: list
        run: |
          names=$(.ci/nightly --list "$LIST")
          echo "names=$(jq -Rnc '[inputs]' <<<"$names")" >>"$GITHUB_OUTPUT"
        env:
          LIST: ${{ inputs.list || 'tonight' }}
  run:
    needs: parts
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 70
    steps:
      - uses: actions/checkout@v5
        # The last release is built from the history.
        with: {fetch-depth: 0}
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 25, cache: maven}
      - uses: mamba-org/setup-micromamba@v3
      # Without it, Chromium's sandbox does not start, and the tests of the status page need it.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/nightly ${{ matrix.part }}
      - uses: actions/upload-artifact@v6
        # A job that times out is cancelled.
        if: failure() || cancelled()
        with:
          name: logs-${{ matrix.part }}
          path: |
            target/ci
            target/cluster-test
            operator/systemtest/target/cluster
