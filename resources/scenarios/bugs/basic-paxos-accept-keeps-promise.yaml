# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: An acceptor that missed Prepare (Basic Paxos)
group: Planted bugs
description: >-
  n3 accepts a proposal from n2 without having received its Prepare message. Then an older, delayed proposal
  from n1 arrives at n3. Look at how n3 replies.
bug: accept-keeps-promise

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
  - loss: { on: n1>n2, messages: Accept, share: 100% }
  - hold: { on: n1>n3, messages: Accept }
  - put: { key: x, value: 1, node: n1, awaited: false }
  - wait: 1 message held on n3
  # n1 is about to be preempted. Its retry must reach only n2.
  - loss: { on: n1>n3, messages: Prepare, share: 100% }

  # n1 promises and reports its value to n2. n2 proposes that value again, and its own in the next slot.
  - loss: { on: n2>n3, messages: [Prepare, Chosen], share: 100% }
  - put: { key: x, value: 2, node: n2, outcome: ok }
  - wait: slot 1 durable on n3

  - release: { on: n3 }
  # Messages arrive in order, so once this step is done n3 has processed the released message.
  - put: { key: y, value: 2, node: n2, outcome: ok }
  - wait: slot 3 durable on n3
  - end: run

expect:
  - finding: promises-kept
