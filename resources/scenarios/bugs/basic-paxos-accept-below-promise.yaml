# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A delayed proposal (Basic Paxos)
group: Planted bugs
description: >-
  n1 proposes a value, but its message to n3 is delayed. Meanwhile n3 promises n2 not to accept lower ballots,
  and the two choose a different value. Then the message arrives. Look at how n3 replies.
bug: accept-below-promise

cluster:
  nodes: 3
  profile: raft-paper
  protocol: basic-paxos
  options:
    # Timers are effectively off, so only the steps cause messages and nothing is retransmitted.
    heartbeatMs: 300000
    electionTimeoutMs: { min: 600000, max: 600000 }
    clientSessions: false

steps:
  - partition: { links: between n1 and n2 }
  - loss: { on: n2>n3, messages: Chosen, share: 100% }
  - hold: { on: n1>n3, messages: Accept }
  - put: { key: x, value: 1, node: n1, awaited: false }
  - wait: 1 message held on n3

  - put: { key: x, value: 2, node: n2, outcome: ok }
  - release: { on: n3 }
  # Messages arrive in order, so once this step is done n3 has processed the released message.
  - put: { key: y, value: 2, node: n2, outcome: ok }
  - wait: slot 2 durable on n3
  - end: run

expect:
  - finding: promises-kept
