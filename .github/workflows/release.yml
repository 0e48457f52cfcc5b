# Builds the release of a tag, and attaches it to the workflow run. Publishes nothing.
name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      - name: Check that the tag names the version
        run: 'grep -xF "appVersion: ${GITHUB_REF_NAME#v}" helm/holdfast/Chart.yaml'
      - uses: ./.github/actions/run-in-debian
        with: {arguments: --hosted}
  shards:
    uses: ./.github/workflows/nightly.yml
  build:
    needs: [test, shards]
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 25}
      - run: deploy/release/build
      - uses: actions/upload-artifact@v4
        with:
          name: holdfast-${{ github.ref_name }}
          path: target/release/
          compression-level: 0
          if-no-files-found: error
