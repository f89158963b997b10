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
          node-version: 24
      - name: Compare the tag with the version in package.json
        run: |
          version=$(node -p 'require("./package.json").version')
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::expected the tag v$version, got $GITHUB_REF_NAME"
            exit 1
          fi
      - run: npm ci
      - name: Name this repository in package.json, as provenance requires
        run: npm pkg set repository.type=git "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
      - name: Make the links of README.md absolute, because the package doesn't have the files
        run: |
          repository="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
          sed -i -E \
            -e "s#(!\[[^]]*\]\()([^):]+\))#\1$repository/raw/$GITHUB_REF_NAME/\2#g" \
            -e "s#(\]\()([^):]+\))#\1$repository/blob/$GITHUB_REF_NAME/\2#g" README.md
      - name: Build the package, then remove the fields that only development needs
        run: |
          npm run prepack
          npm pkg delete workspaces scripts allowScripts devDependencies overrides
      - run: npm publish --provenance --access public
