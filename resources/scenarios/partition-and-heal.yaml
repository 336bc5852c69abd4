# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Minority and majority partition
group: Partitions
description: >-
  Five nodes are partitioned into groups of two and three, with the leader in the minority. The minority can
  no longer commit, while the majority elects a new leader and continues. When the partition heals, watch the
  old leader truncate its uncommitted entries.

cluster:
  nodes: 5
  profile: raft-paper
  options:
    electionTimeoutMs: { min: 600, max: 1200 }
    heartbeatMs: 100

workload:
  clients: 8
  perSecond: 50
  keys: 100
  valueBytes: 64

steps:
  - after: 1s
    let: { $old: leader, $companion: follower }
  - partition: { groups: [[$old, $companion], [rest]] }
    as: cut
  # The old leader cannot commit this write.
  - put: { key: split, value: minority, node: $old, awaited: false }
  - when: leader elected
    after: 1s
    expect:
      - that: $old is leader
      - writesGoOn: { for: 1s, atLeast: 20 }
  - heal: cut
  - when: $old truncates
    wait: everybody is caught up
  - after: 1s
    end: run

expect:
  - writesGoOn: { during: cut, atLeast: 20 }
  - acknowledgedWritesLost: 0
  - logsIdentical: true
  - noFinding: true
