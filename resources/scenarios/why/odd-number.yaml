format: quorum-lab/incident
version: 1
title: Why do clusters have three or five nodes, and not four?
topic: raft
group: Majorities and cluster size
order: 15
answer: >-
  A fourth node makes the majority larger, but the cluster does not survive more failures. A majority is two of three
  nodes or three of four, so both sizes tolerate one failure. An even size is safe, but it takes five nodes to tolerate
  two failures.
conclusion: It takes five nodes to survive two failures
sources: [{ title: 'Raft paper (extended version), §2 and §5.1' }]
wordings:
  - Is an even number of servers bad or unsafe?
  - Odd cluster size, 3, 5 or 7 members
  - Why 2f+1 replicas to tolerate f failures?
  - Does adding a fourth server improve fault tolerance?
  - How many nodes should my cluster have?
  - Can I run Raft with 2, 4 or 6 machines?
  - Is 4 servers any better than 3?
  - What is the minimum or recommended cluster size?
  - How many failures can Raft tolerate?
  - Quorum size formula, n/2 + 1
  - Does a cluster still work with an even number of nodes, or after one of five fails?
related: [more-nodes, lost-majority, flexible-quorums]
model:
  - Timers are off, and so is CheckQuorum, which would make n1 step down. New leaders do not append a no-op.
label: With four nodes

scenario:
  cluster:
    nodes: 4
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
    - kill: n4
    - put: { key: x, value: red, node: n1, outcome: ok }
    - wait: entry 1 durable everywhere
    - kill: n3
    - put: { key: x, value: blue, node: n1, only: true }
    - end: run
  expect:
    - noFinding: true
    - that: entry 2 durable on n2
    - that: entry 2 not committed

notes:
  - after: { wait: entry 1 durable everywhere }
    title: Four nodes survive one failure
    text: n4 is down. The other three are a majority of four, so x=red is committed.
    highlight: [n4]
  - after: { end: run }
    title: The second failure stops all writes
    text: >-
      n3 is down too. n1 and n2 have stored x=blue, but two of four is only half, so it is not committed. Three nodes
      would also have stopped at the second failure.
    highlight: [n1, n2]

fix:
  label: With five nodes
  text: The same two nodes fail. A majority is still three, and three nodes are left, so the write is committed.
  with:
    cluster: { nodes: 5 }
    expect: [{ noFinding: true }, { that: entry 2 committed on n1 }, { acknowledged: 100% }]
  notes:
    - after: { wait: entry 1 durable everywhere }
      title: A majority of five is also three
      text: n4 is down. Four nodes store x=red, which is one more than a commit needs.
      highlight: [n4]
    - after: { end: run }
      title: Five nodes survive two failures
      text: n3 is down too. n1, n2 and n5 are a majority of five, so x=blue is committed.
      highlight: [n1, n2, n5]
