# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A request that comes late
group: Planted bugs
description: >-
  n1 and n2 stand for election in the same term, each with its own vote. n1 wins, n2 follows it; only then does n1's request for a vote
  arrive at n2. Look at what n2 answers.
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
