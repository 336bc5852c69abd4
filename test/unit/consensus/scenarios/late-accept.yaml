format: quorum-lab/scenario
version: 1
title: A late Accept for a chosen slot in basic Paxos
description: >-
  n5 learns that slot 2 is chosen while it still lacks slot 1. A late Accept with a lower ballot must not replace the
  value in slot 2.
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
  # n1 proposes x = red for slot 2, but only n1 accepts it.
  - hold: { on: [n1>n2, n1>n3, n1>n4], messages: Accept }
  - put: { key: x, value: red, node: n1, only: true, awaited: false }
  - wait: slot 2 accepted on n1
  - partition: { links: [n1>n2, n1>n3, n1>n4, n2>n1] }
  # n2, n3 and n4 choose x = blue for slot 2.
  - put: { key: x, value: blue, node: n2, only: true, outcome: ok }
  - wait: 50ms
  # n5 learns that blue is chosen, and then receives n1's Accept.
  - release: { on: n5, from: n2, messages: [Chosen], count: 1 }
  - release: { on: n5, from: n1, messages: [Accept], count: 1 }
  - wait: 50ms
  - release: { on: n5, how: drop }
  - heal: deaf
  - wait: entry 2 applied on n5
  - get: { key: x, node: n5, only: true }
  - end: run
expect:
  - noFinding: true
