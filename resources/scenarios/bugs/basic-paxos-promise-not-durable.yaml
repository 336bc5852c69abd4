# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A promise and a power failure (Basic Paxos)
group: Planted bugs
description: >-
  n2 promises a ballot to n1, but the reply is delayed. n2 loses power while it promises a higher ballot to
  n3. After n2 restarts, the first reply arrives and n1 proposes. Look at what n2 has promised, and at what it
  accepts.
bug: promise-not-durable

cluster:
  nodes: 3
  profile: raft-paper
  protocol: basic-paxos
  options:
    electionTimeoutMs: { min: 600000, max: 600000 }
    heartbeatMs: 100
    clientSessions: false

steps:
  - partition: { links: between n1 and n3 }
  # Otherwise the proposal from n3 would reach n2 before the older one.
  - loss: { on: n3>n2, messages: Accept, share: 100% }
  - hold: { on: n2>n1, messages: Promise }
  - put: { key: x, value: 1, node: n1, awaited: false }
  # By the time n1 retransmits, the promise is on disk. Then retransmission is turned off.
  - wait: 2 messages held on n1
  - options: { heartbeatMs: 300000 }

  # The node loses power right after its next disk write, and that write is lost.
  - powerLoss: { node: n2, kept: 0 }
  - put: { key: x, value: 3, node: n3, awaited: false }
  - wait: n2 is down
  - restart: n2
  - wait: everybody is connected
  - release: { on: n1 }
  - wait: slot 1 durable on n2
  - end: run

expect:
  - finding: promises-kept
