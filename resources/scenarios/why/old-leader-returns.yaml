format: quorum-lab/incident
version: 1
title: How does an old leader find out that it was replaced?
topic: raft
group: Partitions and old leaders
order: 37
answer: >-
  The old leader sees a higher term in a request or a reply, adopts that term, and becomes a follower. The term
  is a counter that every election increases and that every message between nodes carries, so a node can reject
  requests from an old leader without using a clock. The new leader then overwrites any entries of the old
  leader that conflict with its own log.
conclusion: A higher term makes a leader step down
sources: [{ title: 'Raft paper (extended version), §5.1 and §5.3' }, { title: 'Ongaro’s dissertation, §3.3' }]
wordings:
  - What are terms for?
  - What is a term in Raft, and why is the term number needed?
  - Is currentTerm a logical clock, epoch or generation number?
  - Previous leader comes back online after a new one was elected
  - Ex-leader reconnects and still thinks it is the leader
  - Received a message with a higher term, stepping down
  - Peer has newer term, leader became follower
  - Does the original master get its leadership back when it rejoins?
  - Who tells a stale leader to step down once the network recovers?
  - AppendEntries rejected because of an old term
  - Zombie leader wakes up, what happens to the writes it accepted?
  - Log truncated on the former leader after the partition healed
  - What does the old leader do once the partition heals?
  - When does a leader revert to follower?
  - What does a leader do when it sees a term higher than its own?
related: [two-leaders, persist-term, uncommitted-entry]
model:
  - A step starts each election. CheckQuorum, which would make n1 step down earlier, is off. New leaders append no no-op.

scenario:
  cluster:
    nodes: 3
    profile: raft-paper
    awaitLeader: false
    options:
      heartbeatMs: 1500
      electionTimeoutMs: { min: 600000, max: 600000 }
      termStartNoOp: false
      clientSessions: false
  patience: 2s
  steps:
    - campaign: n1
    - wait: n1 is leader
    - wait: everybody is caught up
    - { partition: { links: between n1 and n2 }, as: far }
    - { partition: { links: between n1 and n3 }, as: near }
    - put: { key: x, value: red, node: n1, only: true, outcome: unknown }
    - campaign: n2
    - wait: n2 is leader
    - put: { key: x, value: blue, node: n2, only: true, outcome: ok }
    - heal: near
    - wait: n1 is follower
    - heal: far
    - wait: n1 truncates
    - wait: entry 1 applied everywhere
    - get: { key: x, node: n1, read: stale, value: blue }
    - end: run
  expect:
    - noFinding: true
    - that: n1 is follower
    - log: { node: n1, terms: [2] }

notes:
  - after: { put: { value: blue } }
    title: n1 does not know that it was replaced
    text: n1 is cut off, and still leads term 1 with x=red uncommitted. n2 has won term 2 and committed x=blue at the same index.
    highlight: [n1, n2]
  - after: { wait: n1 is follower }
    title: n1 sees term 2 and steps down
    text: >-
      n1 can reach n3 again, and sent it an AppendEntries of term 1. n3 rejected the request and replied with
      term 2, so n1 is now a follower.
    highlight: [n1, n3]
  - after: { end: run }
    title: The new leader overwrites the entry
    text: n2 can reach n1 again, and has replaced the uncommitted entry of n1 with x=blue. The old write was never acknowledged, so no guarantee is broken.
    highlight: [n1.log]
