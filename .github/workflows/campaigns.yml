# Runs the campaigns every week. CONTRIBUTING.md names those that are left out, and says why.
name: Campaigns

on:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: campaigns

jobs:
  campaign:
    name: ${{ matrix.campaign }}
    strategy:
      fail-fast: false
      matrix:
        campaign:
          - exhaustive
          - coverage
          - kills
          - scenarios
          - incidents --engines simulation,process,etcd
          - rules
          - why
          - soak
          - simulation
          - mutants
          - groups
          - relations
          - drafts
          - outages
          - pairs
          - slowdowns
          - loads
          - questions clauses
          - elections
          - paxos
          - explanations
          - fates
          - waterfalls
          - rewrites
          - misspellings
          - twins
          - exercises
          - stages
          - servers etcd
          - causes etcd
          - verdicts chance
          - verdicts planner
          - verdicts etcd
          - remedies
          - systems etcd
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    container:
      # The same container as in ci.yml.
      image: node:26-bookworm
      options: --init --shm-size=1g
    env:
      CAMPAIGN: ${{ matrix.campaign }}
      # `exhaustive` includes the tests of Consul and Nomad, which are not installed.
      QUORUM_LAB_MAY_SKIP: ${{ matrix.campaign == 'exhaustive' && 'anything' || 'nothing' }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: .ci/setup
      - shell: bash
        run: |
          read -ra words <<< "$CAMPAIGN"
          npm run campaign -- "${words[@]}"
      - if: failure()
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: results of ${{ matrix.campaign }}
          path: test/.results
          include-hidden-files: true
          if-no-files-found: ignore
