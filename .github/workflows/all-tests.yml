name: All tests

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  run:
    name: ${{ matrix.part }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        part: [fast, check, slow, kafka, oracle, troubleshoot, clients, limits, tools, browser, package]
    # .ci/run installs Debian's packages. Tests that kill processes need an init process to collect them.
    container:
      image: node:24-bookworm
      options: --init
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # Debian 12's Go is too old.
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - name: Give the checkout and the home folder to the container's user, as git and Wine require
        run: chown -R root "$GITHUB_WORKSPACE" "$HOME"
      - run: .ci/run ${{ matrix.part }}
