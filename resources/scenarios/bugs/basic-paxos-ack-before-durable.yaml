# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A write and a power failure (Basic Paxos)
group: Planted bugs
description: >-
  n3 is isolated. n2 loses power while it accepts a value from n1. Look at the reply that n1 receives from n2,
  and at what n1 reports to its client.
bug: ack-before-durable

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
  - partition: { isolate: n3 }
  - hold: { on: n1>n2, messages: Accept }
  - put: { key: x, value: 1, node: n1, awaited: false }
  - wait: 1 message held on n2
  # The node loses power right after its next disk write, and that write is lost.
  - powerLoss: { node: n2, kept: 0 }
  - release: { on: n2 }
  - wait: n2 is down
  # n1 answers this read only after it has processed the reply from n2.
  - get: { key: x, read: stale, node: n1 }
  - end: run

expect:
  - finding: learned-was-chosen
