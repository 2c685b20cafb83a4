# Runs the suites of `make soak` that .ci/run leaves out, except those that need Debian's packages.
name: Weekly
on:
  schedule:
    - cron: '17 4 * * 1'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        suites:
          - public-api released documentation
          - clippy-wasm wasm puzzles
          - chaos-soak narrator-soak
          - browser-soak
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          # The compatibility checks read the released commits.
          fetch-depth: 0
      - name: Install the tested Rust version, which the public API check needs
        run: |
          version=$(sed -n 's/^rust-version = "\(.*\)"$/\1/p' Cargo.toml)
          rustup toolchain install "$version" --profile minimal --component clippy
          rustup default "$version"
      - run: scripts/test ${{ matrix.suites }}
        env:
          QUORUM_LINTS: deny
