# Publishes the page of this repository, or of a fork, on GitHub Pages, once the tests have passed on Ubuntu. To switch it on,
# choose "GitHub Actions" under Settings, Pages.
name: Pages
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: pages
  cancel-in-progress: true
jobs:
  test:
    uses: ./.github/workflows/test.yml
    with:
      systems: '["ubuntu-latest"]'
  publish:
    needs: test
    if: github.event.repository.has_pages
    runs-on: ubuntu-latest
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.publish.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - name: Install the Rust version that the tests used
        run: |
          version=$(sed -n 's/^rust-version = "\(.*\)"$/\1/p' Cargo.toml)
          rustup toolchain install "$version" --profile minimal
          rustup default "$version"
      - uses: actions/setup-node@v7
        with:
          node-version-file: package.json
      - uses: ./.github/actions/cache
      - uses: actions/configure-pages@v6
        id: pages
      - run: make build SITE="$SITE"
        env:
          SITE: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - uses: actions/deploy-pages@v5
        id: publish
