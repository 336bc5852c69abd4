# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Refuse a candidate with an old log
description: >-
  One follower misses some committed writes, and a client reads from it. Then the leader is cut off, and only
  the lagging node can ask for votes. Finally the other node leads and must bring it up to date.

stage:
  section: Raft §5.3, §5.4.1
  hint: >-
    Grant a vote only if the candidate's log is at least as up to date as yours. Compare the terms of the last
    entries first, and the last indexes only if those terms are equal. A higher current term does not make a
    log more recent. A follower refuses entries that would leave a gap, and the leader then retries from an
    earlier index.

cluster: { system: program, nodes: 3, firstNode: n0, profile: workshop, awaitLeader: false }
workload: { clients: 0, perSecond: 50, keys: 2 }
patience: 5s

steps:
  - { wait: a leader, within: 30s, otherwise: No node became leader within 30 s. }
  - { put: { key: x, value: 1, node: leader, outcome: ok }, within: 30s }
  - wait: entry 1 appended everywhere
    within: 30s
    otherwise: A write was acknowledged, but not every follower confirmed its entry within 30 s.
  - let: { $old: leader, $slow: other, $good: other }
  - hold: { on: $slow>$good, messages: [RequestVote, PreVote] }
    as: requests
  - hold: { on: $slow>$old, messages: [RequestVote, PreVote] }
  - loss: { on: to $slow, share: 100%, messages: [AppendEntries, RequestVote, PreVote] }
    as: deaf
  - { put: { key: x, value: 2, node: leader, outcome: ok }, within: 30s }
  - { put: { key: x, value: 3, node: leader, outcome: ok }, within: 30s }
  - get: { key: x, node: $slow, only: true, awaited: false }
  # After three elections, the term of $slow is higher than any in which the other nodes have voted.
  - wait: 6 messages held or $slow is leader
    within: 30s
    otherwise: >-
      $slow heard from no leader, but sent too few vote requests within 30 s. A node starts a new election after
      every election timeout.
  - { wait: $slow is follower or $slow is candidate, within: 1s }
  - loss: { on: between $old and $good, share: 100% }
  - heal: requests
  # Some nodes ignore candidates shortly after a heartbeat, so $slow asks twice more.
  - release: { on: $old, how: drop }
  - wait: 2 messages held or $slow is leader
    within: 30s
    otherwise: >-
      $slow heard from no leader, but sent too few vote requests within 30 s. A node starts a new election after
      every election timeout.
  - partition: { isolate: $old }
  - heal: deaf
  - wait: $good is leader or $slow is leader
    within: 60s
    otherwise: $good and $slow could reach each other, but elected no leader within 60 s.
  - { wait: $good is leader, within: 15s }
  - workload: { clients: 3 }
  - wait: 2 writes acknowledged
    within: 30s
    otherwise: >-
      $good became leader and needs $slow, which missed some entries, for a majority. They acknowledged fewer
      than two writes within 30 s.
  - end: run

expect:
  - noFinding: true
