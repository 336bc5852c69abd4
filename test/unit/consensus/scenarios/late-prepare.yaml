format: quorum-lab/scenario
version: 1
title: A late Prepare for a chosen slot in basic Paxos
description: >-
  n5 learns slot 2 beyond a gap, and must not promise a lower ballot there. Otherwise, n1 would store the value under
  a ballot below the one that first proposed it, and could not read its own disk again.
cluster:
  nodes: 5
  protocol: basic-paxos
steps:
  # n5 receives nothing, so it misses slot 1.
  - hold: { on: to n5 }
    as: deaf
  - put: { key: y, value: first, node: n1, only: true, outcome: ok }
  - wait: 50ms
  - release: { on: n5, how: drop }
  # n1 prepares slot 2, and only n3 promises.
  - partition: { links: [n1>n2, n1>n4, n2>n1, n4>n1] }
  - put: { key: x, value: red, node: n1, only: true, awaited: false }
  - wait: 20ms
  - partition: { links: [n1>n3, n3>n1] }
  # n2, n3 and n4 choose x = blue for slot 2, in a higher ballot.
  - put: { key: x, value: blue, node: n2, only: true, outcome: ok }
  - wait: 20ms
  # n5 learns that blue is chosen, and then answers n1's Prepare.
  - release: { on: n5, from: n2, messages: [Chosen], count: 1 }
  - release: { on: n5, from: n1, messages: [Prepare], count: 1 }
  - wait: 50ms
  - kill: n1
  - restart: n1
  - heal: all
  - expect: [{ that: entry 2 applied on n1 }]
    within: 5s
  - end: run
expect:
  - noFinding: true
