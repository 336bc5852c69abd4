# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A delayed proposal (Paxos)
group: Planted bugs
description: >-
  n1 proposes a value, but its message to n3 is delayed. Meanwhile n3 promises n2 not to accept lower ballots,
  and the two choose a different value. Then the message arrives. Look at how n3 replies, and at which value
  each leader considers chosen.
bug: accept-below-promise

cluster:
  nodes: 3
  profile: raft-paper
  protocol: paxos
  awaitLeader: false
  options:
    electionTimeoutMs: { min: 600000, max: 600000 }
    # Timers are effectively off, so only the steps cause messages.
    heartbeatMs: 300000
    clientSessions: false

steps:
  - partition: { links: between n1 and n2 }
  - campaign: n1
  - wait: n1 is leader
  - hold: { on: n1>n3, messages: Accept }
  - put: { key: x, value: 1, node: n1, awaited: false }
  - wait: 1 message held on n3

  - campaign: n2
  - wait: n2 is leader
  - put: { key: x, value: 2, node: n2, outcome: ok }

  - release: { on: n3 }
  # Messages arrive in order, so once this step is done n3 has processed the released message.
  - put: { key: y, value: 2, node: n2, outcome: ok }
  - wait: slot 2 durable on n3
  - end: run

expect:
  - finding: promises-kept
