format: quorum-lab/incident
version: 1
title: Can a partition leave a cluster with two leaders?
topic: raft
group: Partitions and old leaders
order: 35
answer: >-
  Yes, but in different terms, and only the newer leader can commit new writes. The old leader may not know that it was
  replaced, but a majority has moved to the higher term and would reject its entries. The old leader steps down as soon
  as it sees that term.
conclusion: Only the leader with a majority commits
sources: [{ title: 'Raft paper (extended version), §5.1, §5.2 and §5.3' }]
wordings:
  - How does Raft prevent split brain?
  - Two servers both think that they are the leader
  - What happens to a leader on the minority side of a network split?
  - Can a stale or deposed leader still accept writes?
  - Multiple leaders at once, in different terms
  - Old leader is isolated and a new one is elected
  - How does Raft handle a network partition?
  - Cluster splits into 2 and 3 nodes, which side keeps working?
  - At most one leader per term, Election Safety
  - Writes sent to the minority partition
  - Each side of a partition has a leader, which one is valid?
  - Can there be more than one leader at the same time?
related: [local-reads, check-quorum, persist-vote]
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
  patience: 2s
  steps:
    - campaign: n1
    - wait: n1 is leader
    - wait: everybody is caught up
    - isolate: n1
    - campaign: n2
    - wait: n2 is leader
    - put: { key: x, value: blue, node: n2, only: true, outcome: ok }
    - wait: entry 1 committed on n2
    - get: { key: x, node: n2, only: true, read: read-index, value: blue }
    - put: { key: x, value: red, node: n1, only: true, outcome: unknown }
    - end: run
  expect:
    - noFinding: true
    - that: two leaders
    - log: { node: n1, terms: [1] }
    - log: { node: n2, terms: [2] }

notes:
  - after: { wait: n2 is leader }
    title: n1 and n2 are both leaders
    text: n1 is cut off, and still leads term 1. n2 has won term 2 with the vote of n3.
    highlight: [n1, n2]
  - after: { wait: entry 1 committed on n2 }
    title: The new leader commits
    text: n2 and n3 are a majority, so x=blue is committed.
    highlight: [n2, n3]
  - after: { end: run }
    title: The old leader cannot commit
    text: >-
      n1 has appended x=red, but no other node stores it, so its client gets no reply. When the partition heals, x=blue
      will replace x=red.
    highlight: [n1]
