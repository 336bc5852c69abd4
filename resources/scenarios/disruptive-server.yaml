# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Disruptive server, without PreVote
group: Elections
description: >-
  A follower is isolated for three seconds and starts one election after another. When it rejoins, its higher
  term forces a healthy leader to step down. The scenario with PreVote shows how to prevent this.

cluster:
  nodes: 3
  profile: raft-paper
  options:
    electionTimeoutMs: { min: 600, max: 1200 }
    heartbeatMs: 100
    preVote: false

workload:
  clients: 2
  perSecond: 20

steps:
  - let: { $away: follower }
  - partition: { isolate: $away }
    for: 3s
    as: cut
  - when: leader elected
    after: 1s
    end: run

expect:
  - leaderChanges: { atLeast: 1 }
  - writesGoOn: { during: cut, atLeast: 20 }
  - acknowledgedWritesLost: 0
  - noFinding: true
