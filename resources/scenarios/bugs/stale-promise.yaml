# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: An answer to an earlier question (Paxos)
group: Planted bugs
description: >-
  n1 asks for promises. The answer of n2 takes its time; meanwhile n2 and n3 decide a value. n1 asks again, nobody hears it, and the old answer
  arrives. Look at whose promises n1 has for its second ballot.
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
