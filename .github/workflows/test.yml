name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    name: ${{ matrix.os }}, Node ${{ matrix.node }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 40
    strategy:
      fail-fast: false
      matrix:
        # all-tests.yml runs everything on Linux. The tests run on the Node in package-lock.json, whichever Node starts them.
        include:
          - { os: ubuntu-latest, node: 20, script: test }
          - { os: macos-latest, node: 24, script: "test:all" }
          - { os: windows-latest, node: 24, script: "test:all" }
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm run ${{ matrix.script }}
      - name: Install from a git URL, and open the site in Chrome
        if: ${{ !cancelled() && runner.os != 'Linux' }}
        run: npm run build -- --package && npm test -- test/e2e/package/git-install.test.ts
        env:
          BROWSER_CHANNEL: chrome
