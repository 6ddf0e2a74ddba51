# Builds the packages for a tag such as v0.4.0, and attaches them to a draft release.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  linux:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    container: swift:6.3-bookworm
    timeout-minutes: 120
    steps:
      - name: Install the tools that the image lacks
        run: apt-get update -qq && apt-get install -y -qq make python3-venv
      - uses: actions/checkout@v4
      - name: Let Git use the checkout
        run: git config --global --add safe.directory "$PWD"
      - run: make dist
      - name: Compare the version with the tag
        run: test "$(.build/release/loupe --version)" = "loupe ${GITHUB_REF_NAME#v}"
      - name: Check the packages
        run: |
          Tests/EndToEnd/drivers/run --install
          Tests/EndToEnd/packages/run
          .build/release/loupe test --strict Tutorials
          Tests/EndToEnd/drivers/run
      - uses: actions/upload-artifact@v4
        with:
          name: packages-${{ matrix.runner }}
          path: dist/loupe*

  # Loupe has never been built on macOS. This job shows what is missing, and publishes nothing.
  macos:
    runs-on: macos-26
    continue-on-error: true
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      - run: make build
      - run: .build/release/loupe -c 'sql SELECT 1' -c 'kv PING'

  draft:
    needs: linux
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          pattern: packages-*
          merge-multiple: true
      - run: sha256sum loupe* >SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --draft --notes "See CHANGELOG.md." loupe* SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
