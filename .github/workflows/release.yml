# Attaches the files of `make release` to the GitHub release of a version tag, once the tests have passed on Ubuntu.
name: Release
on:
  push:
    tags: ['v[0-9]*']
permissions:
  contents: read
jobs:
  version:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - name: Check that the tag names the package's version
        run: |
          version=$(node --print 'require("./embed/package.json").version')
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::embed/package.json has the version $version. Change it, or use the tag v$version."
            exit 1
          fi
      # `gh release create` below attaches the files before it publishes, so it also works with immutable releases.
      - name: Check that the release can still get its files
        run: |
          if [ "$(gh release view "$GITHUB_REF_NAME" --json isImmutable --jq .isImmutable 2> /dev/null)" = true ]; then
            echo "::error::$GITHUB_REF_NAME is already published and immutable. If it lacks its files, push a new version's tag, and let this workflow create the release."
            exit 1
          fi
        env:
          GH_TOKEN: ${{ github.token }}
  test:
    needs: version
    uses: ./.github/workflows/test.yml
    with:
      systems: '["ubuntu-latest"]'
  publish:
    needs: test
    runs-on: ubuntu-latest
    timeout-minutes: 45
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Install the Rust version that the tests used
        run: |
          version=$(sed -n 's/^rust-version = "\(.*\)"$/\1/p' Cargo.toml)
          rustup toolchain install "$version" --profile minimal
          rustup default "$version"
      - uses: actions/setup-node@v7
        with:
          node-version-file: package.json
      # The released files are built without a cache, so that they depend only on the tag.
      - run: make release
      # The release exists already if it was created on GitHub's website, or if this job is repeated.
      - name: Attach the files
        run: |
          if gh release view "$GITHUB_REF_NAME" > /dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" release/* --clobber
          else
            source="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME"
            gh release create "$GITHUB_REF_NAME" release/* --verify-tag \
              --notes "See [which file you need]($source/docs/hosting.md), and the [changelog]($source/CHANGELOG.md)."
          fi
        env:
          GH_TOKEN: ${{ github.token }}
