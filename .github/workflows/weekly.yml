# Runs the random tests with new seeds, and the suites that .ci/run leaves out, except those that need Debian's packages.
# A failed job prints the command that repeats it.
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
          - public-api documentation
          - clippy-wasm wasm puzzles
          - native chaos-soak narrator-release
          - clippy-comparison comparison-release
          - browser-soak
          - browser-release
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          # The API check reads the released commit.
          fetch-depth: 0
      - name: Install the tested Rust version, which the public API check needs
        run: |
          version=$(sed -n 's/^rust-version = "\(.*\)"$/\1/p' Cargo.toml)
          rustup toolchain install "$version" --profile minimal --component clippy
          rustup default "$version"
      - uses: actions/setup-node@v7
        with:
          node-version-file: package.json
      - uses: ./.github/actions/cache
        with:
          key: ${{ matrix.suites }}
      - run: scripts/test ${{ matrix.suites }}
        env:
          QUORUM_LINTS: deny
          QUORUM_SEED: ${{ github.run_number }}
  latest-rust:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - name: Install the latest stable Rust
        run: |
          rustup toolchain install stable --profile minimal
          rustup default stable
      - uses: actions/setup-node@v7
        with:
          node-version-file: package.json
      - uses: ./.github/actions/cache
      - name: Build the site for publishing, and test it and the native code
        run: scripts/test native browser
