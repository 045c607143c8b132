name: codeql
on:
  push: {branches: [main]}
  pull_request:
  schedule: [{cron: "37 4 * * 1"}]
permissions: {contents: read}
jobs:
  analyze:
    strategy:
      fail-fast: false
      matrix:
        language: [actions, java-kotlin, javascript-typescript, python]
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions: {actions: read, contents: read, security-events: write}
    steps:
      - uses: actions/checkout@v5
      - uses: github/codeql-action/init@v4
        with: {languages: "${{ matrix.language }}", build-mode: none}
      - uses: github/codeql-action/analyze@v4
        with: {category: "/language:${{ matrix.language }}"}
