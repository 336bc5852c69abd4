# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A promise for an earlier ballot (Basic Paxos)
group: Planted bugs
description: >-
  n1 asks n2 for a promise, but the reply is delayed. Meanwhile n2 and n3 choose a value. n1 is preempted and
  sends a new Prepare, which is lost. Then the old reply arrives. Look at what n1 proposes, and at which
  promise it relies on.
bug: stale-promise

cluster:
  nodes: 3
  profile: raft-paper
  protocol: basic-paxos
  options:
    heartbeatMs: 100
    clientSessions: false

steps:
  - hold: { on: n2>n1, messages: Promise }
  - loss: { on: n1>n3, messages: Prepare, share: 100% }
  - loss: { on: [n2>n1, n3>n1], messages: [Accept, Chosen, Heartbeat, Reject], share: 100% }
    as: deaf
  - put: { key: x, value: 1, node: n1, awaited: false }
  - wait: 1 message held on n1
  - loss: { on: n1>n2, messages: Prepare, share: 100% }

  - put: { key: x, value: 3, node: n3, outcome: ok }
  - wait: ballot 201 reached on n1
  - release: { on: n1 }
  # Messages arrive in order, so once this step is done n1 has processed the released message.
  - get: { key: x, read: stale, node: n1 }
  - end: run

expect:
  - finding: safe-value
