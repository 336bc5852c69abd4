format: quorum-lab/scenario
version: 1
title: Duplicates during a Paxos catch-up
description: >-
  n3 lacks seven slots and fetches one at a time. If every copy of a Chosen message caused another Learn, the number
  of messages would grow fourfold with each slot.
cluster:
  nodes: 3
  protocol: paxos
  awaitLeader: false
  options: { electionTimeoutMs: { min: 600000, max: 600000 }, heartbeatMs: 100, maxEntriesPerMessage: 1 }
steps:
  - campaign: n1
  - wait: n1 is leader
  - isolate: n3
  - repeat: { times: 7, steps: [{ put: { key: x, value: 1, node: n1 } }] }
  - duplicate: { on: of n3, share: 100% }
  - heal: n3
  - wait: entry 7 applied on n3
  - after: 50ms
    end: run
expect:
  - noFinding: true
