# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Duelling proposers
group: Ballots
description: >-
  In basic Paxos, every node can propose. n1 and n2 compete for the same slot, and each preempts the other
  before a value is chosen. This livelock could last forever. Then random backoff is turned on: one proposer
  waits, the other finishes, and both writes are acknowledged. Watch the ballots in the Timeline.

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
