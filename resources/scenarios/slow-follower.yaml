# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Slow follower
group: Logs
description: >-
  The link to one follower is throttled to almost nothing while the other nodes continue and compact their
  logs. When the link recovers, the entries that the follower needs are gone, so the leader sends a snapshot.
  Notice that the leader waits only for a majority.

cluster:
  nodes: 3
  profile: raft-paper
  options:
    snapshotEveryEntries: 200
    snapshotKeepEntries: 20
    # A slow link must not look like a crashed leader.
    electionTimeoutMs: { min: 2000, max: 3000 }
    preVote: true
    checkQuorum: true
    # Few messages are in flight, so the missing entries are not already queued on the link.
    maxInflightMessages: 4

workload:
  clients: 6
  perSecond: 200
  keys: 50
  valueBytes: 200

steps:
  - let: { $slow: follower }
  - rate: { on: to $slow, bytesPerSecond: 2000 }
    as: slow
  - wait: { operations: 600 }
  - snapshot: leader
  - heal: slow
  - when: snapshot installed on $slow
    workload: { clients: 0 }
  - wait: $slow is caught up
  - end: run

expect:
  - writesGoOn: { during: slow, atLeast: 500 }
  - leaderChanges: { atMost: 0 }
  - acknowledgedWritesLost: 0
  - logsIdentical: true
  - noFinding: true
