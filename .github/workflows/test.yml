# Runs .ci/run. pages.yml calls it too, for Ubuntu only, before it deploys.
name: Test
on:
  pull_request:
  workflow_call:
    inputs:
      systems:
        description: The runners, as a JSON array.
        type: string
        required: true
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: ${{ fromJSON(inputs.systems || '["ubuntu-latest", "macos-latest"]') }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          # The check of the JavaScript exemptions depends on the history.
          fetch-depth: 0
      - name: Install the tested Rust version, with which lints are errors
        run: |
          version=$(sed -n 's/^rust-version = "\(.*\)"$/\1/p' Cargo.toml)
          rustup toolchain install "$version" --profile minimal --component clippy,rustfmt
          rustup default "$version"
      - uses: actions/setup-node@v7
        with:
          node-version-file: package.json
      - uses: ./.github/actions/cache
      - run: .ci/run
