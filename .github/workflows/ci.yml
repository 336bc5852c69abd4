name: Tests

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      runner:
        type: string
        default: ubuntu-24.04
      full:
        description: Runs .ci/full instead of .ci/run.
        type: boolean
        default: false

permissions:
  contents: read

concurrency:
  group: tests-${{ github.workflow }}-${{ github.ref }}-${{ inputs.runner }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  linux:
    runs-on: ${{ inputs.runner || 'ubuntu-24.04' }}
    timeout-minutes: ${{ inputs.full && 150 || 60 }}
    container:
      # Ubuntu ships Chromium only as a snap, which cannot run in a container.
      image: node:26-bookworm
      # Chromium renders into shared memory, and a container gets only 64 MB by default.
      options: --init --shm-size=1g
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/cache@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          path: |
            ~/.npm
            ~/.cache/electron
          key: downloads-${{ runner.arch }}-${{ hashFiles('package-lock.json') }}
      - uses: actions/cache@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          path: .cache/checks
          key: checks-${{ github.job }}-${{ runner.os }}-${{ runner.arch }}-${{ hashFiles('package-lock.json') }}-${{ github.sha }}
          restore-keys: checks-${{ github.job }}-${{ runner.os }}-${{ runner.arch }}-${{ hashFiles('package-lock.json') }}-
      - if: ${{ !inputs.full }}
        run: .ci/run
      - if: inputs.full
        run: .ci/full
      - if: failure()
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: failures in Debian on ${{ runner.arch }}
          path: test/.results
          include-hidden-files: true
          if-no-files-found: ignore
          overwrite: true

  portable:
    # These tests have run on every push, and a release repeats them in its own packaging jobs.
    if: ${{ !inputs.full }}
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, macos-15, windows-2025]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    env:
      QUORUM_LAB_MAY_SKIP: platform
      # A path that does not exist: if Electron cannot start, the window test must fail instead of using the runner's Chrome.
      CHROMIUM_EXEC_PATH: none
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
          cache: npm
      - uses: actions/cache@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          path: .cache/checks
          key: checks-${{ github.job }}-${{ runner.os }}-${{ runner.arch }}-${{ hashFiles('package-lock.json') }}-${{ github.sha }}
          restore-keys: checks-${{ github.job }}-${{ runner.os }}-${{ runner.arch }}-${{ hashFiles('package-lock.json') }}-
      - run: npm ci
      - run: npx install-electron
      - run: npm test -- --suites short,long
      - if: failure()
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: failures on ${{ matrix.runner }}
          path: test/.results
          include-hidden-files: true
          if-no-files-found: ignore
          overwrite: true
