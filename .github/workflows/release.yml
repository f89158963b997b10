name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/all-tests.yml

  publish:
    needs: test
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: read
      # For provenance, and to sign in to npm: the package's settings there must name this workflow as a trusted publisher.
      id-token: write
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          package-manager-cache: false
      - name: Compare the tag with the version in package.json
        run: |
          version=$(node -p 'require("./package.json").version')
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::expected the tag v$version, got $GITHUB_REF_NAME"
            exit 1
          fi
      - name: Check that package.json has both addresses
        run: |
          if ! jq -e '.repository and .homepage' package.json; then
            echo "::error::expected repository and homepage in package.json. See PUBLISHING.md."
            exit 1
          fi
      - run: npm run package
      # The first version is published by hand.
      - name: Publish the tarball, unless npm has this version
        run: |
          version=${GITHUB_REF_NAME#v}
          if [ "$(npm view "kafka-wire@$version" version 2>/dev/null)" = "$version" ]; then
            echo "::notice::npm already has kafka-wire@$version"
          else
            npm publish "./kafka-wire-$version.tgz" --provenance --access public
          fi
