# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A proposal that comes late (Basic Paxos)
group: Planted bugs
description: >-
  n1 proposes a value, and its message takes its time to n3. Meanwhile n3 promises n2 to accept nothing older, and the two decide another value.
  Then the message arrives. Look at what n3 answers.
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
