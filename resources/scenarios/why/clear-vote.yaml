format: quorum-lab/incident
version: 1
title: When is votedFor cleared?
topic: raft
group: Elections
order: 27
answer: >-
  Only when the node moves to a higher term, because votedFor is its one vote in the current term. A node that sees a
  higher term in any message clears votedFor, and a node that starts an election sets it to itself. A heartbeat, a
  restart or a return to follower within the same term must not clear it, or the node could vote twice in that term.
conclusion: Only a new term gives a node a new vote
sources: [{ title: 'Raft paper (extended version), Figure 2 and §5.2' }]
wordings:
  - When should I reset votedFor to null?
  - Does AppendEntries from the elected leader reset votedFor?
  - Should a candidate that steps down to follower forget its vote?
  - A follower has already voted, and gets a RequestVote with a higher term
  - Can a server change its vote, or vote again in the next election?
  - What does "votedFor is null or candidateId" mean in a new term?
  - Nodes never grant a vote again after the first election
related: [persist-vote, random-timeouts, late-replies]
model:
  - Timers are off, so a step starts each election. New leaders do not append a no-op.

scenario:
  cluster:
    nodes: 3
    profile: raft-paper
    awaitLeader: false
    options:
      heartbeatMs: 300000
      electionTimeoutMs: { min: 600000, max: 600000 }
      termStartNoOp: false
      clientSessions: false
  steps:
    - partition: { links: between n1 and n3 }
    - { hold: { on: n3>n2 }, as: request }
    - campaign: n3
    - wait: 1 message held on n2
    - { hold: { on: n2>n1, messages: AppendEntriesReply }, as: heartbeat }
    - campaign: n1
    # The held reply shows that n2 has processed a heartbeat.
    - wait: 1 message held on n1
    - heal: heartbeat

    - { hold: { on: n2>n3 }, as: reply }
    - heal: request
    - wait: 1 message held on n3
    - heal: reply
    - { after: 100ms, expect: [{ that: n2 votes for n1 }, { that: n1 is leader }, { that: n3 is candidate }] }

    - campaign: n3
    - wait: n3 is leader
    - put: { key: x, value: red, node: n3, only: true, outcome: ok }
    - end: run
  expect:
    - noFinding: true
    - that: n2 votes for n3
    - log: { node: n2, terms: [2] }

notes:
  - after: { wait: 1 message held on n1 }
    title: n2 votes for n1, and keeps that vote
    text: >-
      n1 and n3 cannot reach each other, and both started an election for term 1. n1 has won, and its heartbeat has not
      cleared the vote of n2. The request from n3 is delayed.
    highlight: [n2]
  - after: { wait: 1 message held on n3 }
    title: n2 denies a second vote in term 1
    text: The log of n3 is good enough, but n2 has voted for n1. A second vote would make n3 another leader of term 1.
    highlight: [n2, n3]
  - after: { end: run }
    title: Term 2 clears the vote
    text: n3 started another election. n2 saw the higher term, cleared votedFor, and voted for n3, which has committed x=red.
    highlight: [n2, n3]
