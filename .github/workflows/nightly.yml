name: Nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
  workflow_call:
permissions:
  contents: read
jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      hosted: ${{ steps.list.outputs.hosted }}
      sandboxed: ${{ steps.list.outputs.sandboxed }}
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      - id: list
        run: |
          names() { sed -n 's/^\[\(.*\)\].*/\1/p' | jq -Rnc '[inputs]'; }
          echo "hosted=$(grep -v ' runner=' .ci/shards | names)" >>"$GITHUB_OUTPUT"
          echo "sandboxed=$(grep ' runner=' .ci/shards | names)" >>"$GITHUB_OUTPUT"
  shard:
    needs: list
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        shard: ${{ fromJSON(needs.list.outputs.hosted) }}
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      - uses: ./.github/actions/run-in-debian
        with:
          arguments: ${{ matrix.shard }}
  # Needs a runner that works as root, on Debian 12 with cgroup v1. The repository variable has its label.
  sandbox:
    needs: list
    if: vars.INSTALLATION_RUNNER != ''
    runs-on: ${{ vars.INSTALLATION_RUNNER }}
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        shard: ${{ fromJSON(needs.list.outputs.sandboxed) }}
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false, fetch-depth: 0}
      - run: .ci/run ${{ matrix.shard }}
  packaging:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 25, cache: maven}
      - run: .ci/check-release
