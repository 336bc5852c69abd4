# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A promise for an earlier ballot (Paxos)
group: Planted bugs
description: >-
  n1 asks for promises, but the reply from n2 is delayed. Meanwhile n2 and n3 choose a value. n1 sends a new
  Prepare, which reaches no node, and then the old reply arrives. Look at which promises n1 counts for its
  second ballot.
bug: stale-promise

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
  - partition: { links: between n1 and n3 }
  - hold: { on: n2>n1, messages: Promise }
  - campaign: n1
  - wait: 1 message held on n1

  - campaign: n3
  - wait: n3 is leader
  - put: { key: x, value: 3, node: n3, outcome: ok }

  - hold: { on: n1>n2, messages: Prepare }
  - campaign: n1
  - wait: 1 message held on n2
  - release: { on: n1 }
  # If n1 is not the leader, it redirects the client to n3.
  - put: { key: x, value: 1, node: n1, outcome: ok }
  - end: run

expect:
  - finding: safe-value
