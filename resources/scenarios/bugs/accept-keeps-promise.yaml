# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: An acceptor that missed Prepare (Paxos)
group: Planted bugs
description: >-
  n3 misses the Prepare message of n2, but accepts the proposal that follows. Then an older proposal from n1
  arrives at n3. Look at how n3 replies, and at the ballot in which it finally holds the value.
bug: accept-keeps-promise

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
  - campaign: n1
  - wait: n1 is leader
  - wait: ballot 101 reached on n2
  - wait: ballot 101 reached on n3
  - loss: { on: n1>n2, messages: Accept, share: 100% }
  - hold: { on: n1>n3, messages: Accept }
  - put: { key: x, value: 1, node: n1, awaited: false }
  - wait: 1 message held on n3

  # n1 promises and reports its value to n2, which proposes it again.
  - loss: { on: n2>n3, messages: Prepare, share: 100% }
  - campaign: n2
  - wait: n2 is leader
  - wait: slot 1 chosen on n2

  - release: { on: n3 }
  # Messages arrive in order, so once this step is done n3 has processed the released message.
  - put: { key: y, value: 1, node: n2, outcome: ok }
  - wait: slot 2 durable on n3
  - end: run

expect:
  - finding: promises-kept
