# Publishing a draft release also publishes the npm package. This workflow is a trusted publisher on npm, so
# it needs no token. The first version must be published by hand: see resources/packaging/README.md.
name: Publish

on:
  release:
    types: [published]

permissions:
  contents: read

jobs:
  npm:
    if: vars.PUBLISH_TO_NPM == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
      - name: Publish the release's npm package
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release download "$GITHUB_REF_NAME" --pattern 'quorum-lab-*.tgz'
          options=(--access public --ignore-scripts)
          # npm refuses a prerelease without a tag.
          if [[ $GITHUB_REF_NAME == *-* ]]; then options+=(--tag next); fi
          npm publish ./quorum-lab-*.tgz "${options[@]}"
