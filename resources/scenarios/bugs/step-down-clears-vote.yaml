# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A delayed vote request
group: Planted bugs
description: >-
  n1 and n2 start an election in the same term, and each votes for itself. n1 wins, and n2 follows it. Only
  then does the vote request from n1 arrive at n2. Look at how n2 replies.
bug: step-down-clears-vote

cluster:
  nodes: 3
  profile: raft-paper
  awaitLeader: false
  options:
    electionTimeoutMs: { min: 600000, max: 600000 }
    # If the leader had already written an entry, n2 would reject the request because its log position is out
    # of date.
    termStartNoOp: false
    clientSessions: false

steps:
  - hold: { on: all, messages: RequestVote }
    as: ballots
  - campaign: n1
  - campaign: n2
  - wait: 1 message held on n2
  - wait: 2 messages held on n3

  # n3 votes for n1, and n2 learns that n1 is the leader.
  - release: { on: n3, from: n1 }
  - wait: n1 is leader
  - wait: n2 is follower

  - release: { on: n2 }
  # Messages arrive in order, so once this step is done n2 has processed the released message.
  - put: { key: x, value: 1, outcome: ok }
  - wait: entry 1 durable on n2
  - end: run

expect:
  - finding: vote-durability
