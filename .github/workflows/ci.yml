name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  lint:
    runs-on: ubuntu-24.04
    container: swift:6.3-bookworm
    timeout-minutes: 90
    steps:
      - name: Install the tools that the image lacks
        run: apt-get update -qq && apt-get install -y -qq make python3-venv
      - uses: actions/checkout@v4
      - name: Let Git use the checkout
        run: git config --global --add safe.directory "$PWD"
      - run: .ci/run --only lint

  test:
    runs-on: ubuntu-24.04
    container: swift:6.3-bookworm
    timeout-minutes: 90
    steps:
      - name: Install the tools that the image lacks
        run: apt-get update -qq && apt-get install -y -qq make python3-venv
      - uses: actions/checkout@v4
      - name: Let Git use the checkout
        run: git config --global --add safe.directory "$PWD"
      - run: .ci/run --only test

  end-to-end:
    runs-on: ubuntu-24.04
    container: swift:6.3-bookworm
    timeout-minutes: 90
    env:
      LOUPE_BUILD_CACHE: /var/cache/loupe-build
      # .ci/run sets this too, and it is part of the key.
      LOUPE_WARNINGS: errors
    steps:
      - name: Install the tools that the image lacks
        run: apt-get update -qq && apt-get install -y -qq make python3-venv
      - uses: actions/checkout@v4
      - name: Let Git use the checkout
        run: git config --global --add safe.directory "$PWD"
      # This can upgrade libraries, which are part of the key.
      - run: Tests/EndToEnd/drivers/run --install
      - name: Hash the inputs of the optimized program
        id: inputs
        run: |
          key=$(Scripts/cached-build --key)
          echo "key=optimized-$key" >>"$GITHUB_OUTPUT"
      - uses: actions/cache/restore@v4
        id: cache
        with:
          path: ${{ env.LOUPE_BUILD_CACHE }}
          key: ${{ steps.inputs.outputs.key }}
      # The program is saved before the checks, so that a failed check does not cost another build.
      - run: Scripts/cached-build .build/ci/loupe
      - uses: actions/cache/save@v4
        if: steps.cache.outputs.cache-hit != 'true'
        with:
          path: ${{ env.LOUPE_BUILD_CACHE }}
          key: ${{ steps.inputs.outputs.key }}
      - run: .ci/run --only end-to-end --release
