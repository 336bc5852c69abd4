# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Commit on a majority
description: >-
  Clients read and write on five nodes. Two nodes are killed, including the leader. Then a third node is cut
  off for a while, so that no majority remains.

stage:
  section: Raft §5.3
  hint: >-
    Append each client request to the log, and answer it only when its entry is committed and applied. Compare
    the value of a cas when you apply it. An entry is committed when a majority of all nodes, including those
    that are down, has stored it. A node that is not the leader can forward the request or answer with error
    11.

cluster: { system: program, nodes: 5, firstNode: n0, profile: workshop, awaitLeader: false }
workload: { clients: 0, perSecond: 100, keys: 2, readRatio: 0.5 }
patience: 5s

steps:
  - { wait: a leader, within: 30s, otherwise: No node became leader within 30 s. }
  - workload: { clients: 10 }
  - wait: 5 writes acknowledged
    within: 30s
    otherwise: >-
      The nodes elected a leader, but acknowledged fewer than five writes within 30 s.
  - workload: { clients: 0 }
  - { put: { key: x, value: 1, node: leader, outcome: ok }, within: 30s }
  - { cas: { key: x, from: 1, to: 1, node: leader, outcome: ok }, within: 30s }
  # Both cas operations are in the log before either is committed, and only one may succeed.
  - loss: { on: all, share: 100%, messages: AppendEntriesReply }
    as: replies
  - cas: { key: x, from: 1, to: 2, node: leader, awaited: false }
  - cas: { key: x, from: 1, to: 3, node: leader, awaited: false }
  - { wait: leader has an uncommitted entry, within: 15s }
  - heal: replies
  - { get: { key: x, node: leader, outcome: ok }, within: 30s }
  - kill: follower
  - kill: leader
  - wait: a leader
    within: 60s
    otherwise: >-
      Two of five nodes were killed, and the other three elected no leader within 60 s.
  - workload: { clients: 10 }
  - wait: 3 writes acknowledged
    within: 30s
    otherwise: >-
      Two of five nodes were killed, and the new leader acknowledged fewer than three writes within 30 s.
  - workload: { clients: 0 }
  - let: { $leader: leader, $follower: other }
  - { partition: { isolate: $follower }, as: cut }
  - put: { key: y, value: 1, node: $leader, only: true, patience: 500ms, outcome: not ok }
    otherwise: >-
      $leader acknowledged a write that could reach only two of the five nodes. Answer a client only after a
      majority has stored its entry.
  # A node that no longer leads refuses the write, which proves nothing.
  - { wait: $leader has an uncommitted entry, within: 15s }
  - heal: cut
  - workload: { clients: 10 }
  - wait: 3 writes acknowledged
    within: 60s
    otherwise: >-
      $follower was cut off for a short time. In the 60 s after it returned, the cluster acknowledged fewer than
      three writes.
  - end: run

expect:
  - noFinding: true
