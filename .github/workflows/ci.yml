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
      # The data for these three checks is kept outside the repository.
      - run: .ci/run --allow-skip conformance --allow-skip compatibility --allow-skip tests
