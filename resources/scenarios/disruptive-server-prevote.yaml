# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Disruptive server, with PreVote
group: Elections
description: >-
  A follower is isolated for three seconds and times out repeatedly. With PreVote, it first asks whether it
  could win, so its term does not increase and it rejoins without disrupting the leader.

cluster:
  nodes: 3
  profile: raft-paper
  options:
    electionTimeoutMs: { min: 600, max: 1200 }
    heartbeatMs: 100
    preVote: true

workload:
  clients: 2
  perSecond: 20

steps:
  - let: { $away: follower }
  - partition: { isolate: $away }
    for: 3s
    as: cut
  - when: cut is over
    expect:
      - noLeaderChange: 2s
  - wait: $away is caught up
  - end: run

expect:
  - leaderChanges: { atMost: 0 }
  - writesGoOn: { during: cut, atLeast: 20 }
  - acknowledgedWritesLost: 0
  - noFinding: true
