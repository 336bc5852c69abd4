# A tag creates a draft release. Each platform builds, installs and opens its own packages. A maintainer then
# reviews the draft and publishes it. A run that is started by hand is a rehearsal, and creates no draft.
name: Release

on:
  push:
    tags: ['v*']
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: release-${{ github.ref }}
  cancel-in-progress: false

defaults:
  run:
    shell: bash

jobs:
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Reject a tag that does not match the version in package.json
        if: github.event_name == 'push'
        run: |
          version=$(node -p 'require("./package.json").version')
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "The tag is $GITHUB_REF_NAME, but the version in package.json is $version."
            exit 1
          fi

  test:
    needs: version
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    uses: ./.github/workflows/ci.yml
    with:
      runner: ${{ matrix.runner }}
      full: true

  package:
    needs: version
    strategy:
      fail-fast: false
      matrix:
        include:
          - { runner: ubuntu-24.04, formats: npm deb tar }
          - { runner: ubuntu-24.04-arm, formats: deb tar }
          - { runner: windows-2025, formats: exe zip }
          - { runner: macos-15, formats: dmg zip }
          # The last runner with an Intel CPU. It is available until August 2027.
          - { runner: macos-15-intel, formats: dmg zip }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
      - run: npm ci --no-audit --no-fund

      - name: Run the short and long suites in the official Electron
        if: runner.os != 'Linux'
        env:
          QUORUM_LAB_MAY_SKIP: platform
          CHROMIUM_EXEC_PATH: none
        run: |
          npx install-electron
          npm test -- --suites short,long

      - name: Install NSIS to build the Windows installer
        if: runner.os == 'Windows'
        run: |
          choco install nsis --yes --no-progress
          echo 'C:\Program Files (x86)\NSIS' >>"$GITHUB_PATH"

      - name: Import the macOS certificate into a keychain
        if: runner.os == 'macOS'
        env:
          CERTIFICATE: ${{ secrets.MACOS_CERTIFICATE }}
          PASSWORD: ${{ secrets.MACOS_CERTIFICATE_PASSWORD }}
        run: |
          if [ -z "$CERTIFICATE" ]; then exit 0; fi
          file="$RUNNER_TEMP/certificate.p12"
          keychain="$RUNNER_TEMP/release.keychain-db"
          secret=$(openssl rand -hex 16)
          base64 --decode <<<"$CERTIFICATE" >"$file"
          security create-keychain -p "$secret" "$keychain"
          security set-keychain-settings -lut 7200 "$keychain"
          security unlock-keychain -p "$secret" "$keychain"
          security import "$file" -k "$keychain" -P "$PASSWORD" -T /usr/bin/codesign
          security set-key-partition-list -S apple-tool:,apple: -s -k "$secret" "$keychain" >/dev/null
          security list-keychains -d user -s "$keychain" login.keychain-db
          rm "$file"

      - name: Build the packages
        env:
          FORMATS: ${{ matrix.formats }}
          MACOS_SIGNING_IDENTITY: ${{ runner.os == 'macOS' && secrets.MACOS_SIGNING_IDENTITY || '' }}
          APPLE_API_KEY_TEXT: ${{ runner.os == 'macOS' && secrets.APPLE_API_KEY_TEXT || '' }}
          APPLE_API_KEY_ID: ${{ runner.os == 'macOS' && secrets.APPLE_API_KEY_ID || '' }}
          APPLE_API_ISSUER: ${{ runner.os == 'macOS' && secrets.APPLE_API_ISSUER || '' }}
          WINDOWS_CERTIFICATE: ${{ runner.os == 'Windows' && secrets.WINDOWS_CERTIFICATE || '' }}
          WINDOWS_CERTIFICATE_PASSWORD: ${{ runner.os == 'Windows' && secrets.WINDOWS_CERTIFICATE_PASSWORD || '' }}
          WINDOWS_SIGN_WITH_PARAMS: ${{ runner.os == 'Windows' && secrets.WINDOWS_SIGN_WITH_PARAMS || '' }}
        run: |
          if [ -n "$APPLE_API_KEY_TEXT" ]; then
            export APPLE_API_KEY="$RUNNER_TEMP/key.p8"
            printf '%s\n' "$APPLE_API_KEY_TEXT" >"$APPLE_API_KEY"
          fi
          if [ -n "$WINDOWS_CERTIFICATE" ]; then
            export WINDOWS_CERTIFICATE_FILE="$RUNNER_TEMP/certificate.pfx"
            base64 --decode <<<"$WINDOWS_CERTIFICATE" >"$WINDOWS_CERTIFICATE_FILE"
          fi
          read -ra formats <<<"$FORMATS"
          npm run package -- "${formats[@]}"
          rm -f "$RUNNER_TEMP/key.p8" "$RUNNER_TEMP/certificate.pfx"

      - name: Install each package, run a scenario and open the window
        run: |
          for file in dist/quorum-lab*; do
            echo "$file"
            switches=()
            # Ubuntu allows the sandbox only for programs with an installed AppArmor profile.
            if [[ $file == *.tar.gz ]]; then switches=(--no-sandbox); fi
            node test/package/smoke.ts "$file" "${switches[@]}"
          done

      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: packages-${{ matrix.runner }}
          path: dist/quorum-lab*
          if-no-files-found: error
          compression-level: 0

      - if: failure()
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: failures on ${{ matrix.runner }}
          path: test/.results
          include-hidden-files: true
          if-no-files-found: ignore
          overwrite: true

  release:
    needs: [test, package]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          # An earlier attempt may have uploaded the files of failed tests.
          pattern: packages-*
          path: packages
          merge-multiple: true
      - name: Compute the checksums
        working-directory: packages
        run: sha256sum quorum-lab* | tee SHA256SUMS
      - name: Draft the release
        if: github.event_name == 'push'
        working-directory: packages
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          options=(--draft --verify-tag --generate-notes --title "$GITHUB_REF_NAME")
          if [[ $GITHUB_REF_NAME == *-* ]]; then options+=(--prerelease); fi
          gh release create "$GITHUB_REF_NAME" "${options[@]}" quorum-lab* SHA256SUMS
