format: quorum-lab/scenario
version: 1
title: Two nodes send different snapshots at the same time
description: >-
  n1 and n2 both send their snapshots to n3. If each chunk of one made n3 discard the other, n3 would never catch up.
cluster:
  nodes: 3
  protocol: basic-paxos
  zones: { nodes: { a: 3 }, within: 10ms, clients: a }
  options: { snapshotEveryEntries: 0, snapshotKeepEntries: 0, snapshotChunkBytes: 8 }
steps:
  - isolate: n3
  - put: { key: a, value: 1, node: n1, outcome: ok }
  - put: { key: b, value: 2, node: n1, outcome: ok }
  - wait: entry 2 applied on n1
  - snapshot: n1
  - put: { key: c, value: 3, node: n1, outcome: ok }
  - wait: entry 3 applied on n2
  - snapshot: n2
  - wait: 100ms
  # n3's Prepare for slot 1 makes both peers send their snapshots. The hold makes both transfers start together.
  - hold: { on: to n3, messages: InstallSnapshot }
  - heal: n3
  - put: { key: d, value: 4, node: n3, only: true, awaited: false }
  - after: 300ms
    heal: all
  - expect: [{ that: entry 3 applied on n3 }]
    within: 5s
  - end: run
expect:
  - noFinding: true
