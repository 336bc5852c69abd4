format: quorum-lab/incident
version: 1
title: Can the surviving nodes continue without a majority?
topic: raft
group: Majorities and cluster size
order: 10
answer: >-
  No. A majority is counted over all nodes of the cluster, whether they are up or down, because a node cannot tell a
  crashed node from one that is cut off and still working. Without a majority, the cluster commits nothing and elects no
  leader until enough nodes are back.
conclusion: One of three is not a majority
sources: [{ title: 'Raft paper (extended version), §2, §5.2 and §5.3' }]
wordings:
  - Does the quorum shrink when nodes go down?
  - Do dead or failed servers still count towards the majority?
  - Two of three replicas crashed, and the cluster accepts no writes
  - Quorum loss, cluster unavailable
  - Can the last node alive keep working alone?
  - Most of the machines are offline, and only a minority is left
  - Is the quorum half of the total cluster size plus one?
  - Three of five servers are down, so can the remaining two elect a leader or serve requests?
  - Half or more of the cluster crashed, is it still available?
  - Can the remaining nodes keep working after most have failed?
  - There is no leader when too few nodes are running
  - How many nodes must be up for the cluster to elect a leader and commit?
related: [odd-number, two-leaders, flexible-quorums]
model:
  - Timers are off, and so is CheckQuorum, which would make n1 step down. New leaders do not append a no-op.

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
    - wait: n3 is caught up
    - kill: n3
    - put: { key: x, value: red, node: n1, outcome: ok }
    - wait: entry 1 committed on n1
    - kill: n2
    - put: { key: x, value: blue, node: n1, only: true, outcome: unknown }
    - end: run
  expect:
    - noFinding: true
    - log: { node: n1, terms: [1, 1] }
    - that: entry 2 not committed

notes:
  - after: { wait: entry 1 committed on n1 }
    title: Two of three nodes can commit
    text: n3 is down. n1 and n2 are still a majority, so x=red is committed.
    highlight: [n1, n2]
  - after: { end: run }
    title: n1 alone cannot commit
    text: >-
      n2 is down too. n1 is the only running node, but a majority is still two of three. x=blue stays uncommitted, and its
      client gets no reply.
    highlight: [n1]
