# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Lost reply and retry
group: Clients
description: >-
  The leader applies a client's write and crashes before it replies. The client retries on the next leader
  with the same sequence number, and the state machine does not apply the write twice (Raft dissertation
  §6.3). Look for the entry that was skipped as a duplicate.

cluster:
  nodes: 3
  profile: raft-paper

# Allows for a busy machine.
patience: 20s

steps:
  - put: { key: counter, value: 1, outcome: ok }
  - kill: { node: leader, at: answer-before-send }
    as: dying
  - cas: { key: counter, from: 1, to: 2, outcome: ok }
  - get: { key: counter, value: 2, answer: current }
  - cas: { key: counter, from: 1, to: 3, outcome: fail }
  - restart: killed
  - wait: everybody is caught up
  - end: run

expect:
  - leaderChanges: { atLeast: 1 }
  - acknowledgedWritesLost: 0
  - logsIdentical: true
  - noFinding: true
