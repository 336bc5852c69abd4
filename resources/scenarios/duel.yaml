# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Two proposers outbid each other
group: Ballots
description: >-
  In basic Paxos every node proposes. n1 and n2 want the same slot at the same time, and each outbids the other before its value is chosen. That could
  go on for ever. Then they are told to wait after a defeat: one waits, the other finishes, and both writes are acknowledged. Look at the Timeline.

cluster:
  nodes: 3
  protocol: basic-paxos
  profile: raft-paper
  options:
    # A preempted proposer retries immediately.
    backOffMs: 0

# Allows for a busy machine.
patience: 20s

steps:
  # The links are slow enough to keep the two proposers in lockstep.
  - delay: { on: all, by: 10ms }
  # A busy machine could stall one proposer long enough for the other to finish, so hold all Accept messages
  # until backoff is on.
  - hold: { on: all, messages: Accept }
    as: door
  - parallel:
      - - put: { key: colour, value: red, node: n1, outcome: ok }
      - - put: { key: colour, value: green, node: n2, outcome: ok }
      - - wait: ballot 401 reached
        - options: { backOffMs: 50 }
        - heal: door
  - wait: everybody is caught up
  - end: run

expect:
  - ballotsOutbid: { atLeast: 5 }
  - acknowledgedWritesLost: 0
  - logsIdentical: true
  - noFinding: true
