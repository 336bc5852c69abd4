# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A promise and a power failure (Paxos)
group: Planted bugs
description: >-
  n3 is the leader. n2 loses power while it promises n1 not to accept lower ballots. After n2 restarts, n3
  proposes a value. Look at the promise of n2 before and after the restart, and at how many leaders there are.
bug: promise-not-durable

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
  - campaign: n3
  - wait: n3 is leader
  - put: { key: x, value: 1, outcome: ok }
  - wait: slot 1 durable everywhere
  - partition: { links: between n1 and n3 }
  # n2 receives the Prepare message from n1, but nothing after it.
  - loss: { on: n1>n2, messages: [Accept, Heartbeat], share: 100% }
  # The node loses power right after its next disk write, and that write is lost.
  - powerLoss: { node: n2, kept: 0 }
  - campaign: n1
  - wait: n2 is down
  - restart: n2
  - wait: everybody is connected
  - put: { key: x, value: 2, node: n3, outcome: ok }
  - end: run

expect:
  - finding: promises-kept
