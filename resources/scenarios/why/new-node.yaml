format: quorum-lab/incident
version: 1
title: Why does a new node catch up as a learner before it may vote?
topic: raft
group: Membership changes
order: 85
answer: >-
  Because a new voter counts at once and can make the majority larger, but it cannot acknowledge new entries
  until it has caught up. If a majority needs that node, nothing is committed during that time. A learner, or
  non-voting member, receives the log without counting towards any majority, so the cluster keeps committing.
conclusion: A voter that lags can block commits
sources: [{ title: 'Ongaro’s dissertation, §4.2.1' }, { title: 'Raft paper (extended version), §6' }]
wordings:
  - What is a non-voting member or learner node for in Raft?
  - AddVoter vs AddNonvoter
  - Cluster became unavailable after member add
  - Writes hang while the new node is syncing
  - How does a fresh server with an empty log join a running cluster?
  - When is it safe to promote a learner to voter?
  - Do learners, observers or non-voters count towards the quorum?
  - Added a peer that is unreachable and lost quorum
  - Why not add the new replica as a full member right away?
  - Staging or catch-up phase when scaling up
  - Can only promote a learner which is in sync with the leader
  - How do I add a new node to an existing cluster?
related: [joint-consensus, snapshot, removed-leader]
model:
  - >-
    Held messages represent the time that a long log takes to copy. The run promotes n4 too early on purpose. Timers are
    off, and new leaders append no no-op.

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
    - put: { key: x, value: red, node: n1, outcome: ok }
    - add: { node: n4, as: learner, start: false }
    - hold: { on: to n4 }
    - restart: n4
    - { after: 1ms, wait: n4 is connected }
    - kill: n3
    - put: { key: x, value: blue, node: n1, outcome: ok }
    - { promote: n4, awaited: false }
    - wait: entry 4 durable on n2
    - put: { key: x, value: green, node: n1, only: true, outcome: unknown }
    - end: run
  expect:
    - noFinding: true
    - that: entry 3 committed on n1
    - that: entry 5 durable on n2
    - that: entry 4 not committed
    - log: { node: n4, terms: [] }

notes:
  - after: { put: { value: blue } }
    title: A learner that lags does no harm
    text: n4 has joined as a learner, and its log is still empty. n3 is down, but n1 and n2 are two of three voters, and commit x=blue.
    highlight: [n1, n2, n4]
  - after: { end: run }
    title: A voter that lags blocks writes
    text: >-
      Entry 4 makes n4 a voter too early, so n1 now needs three of four voters. n4 has not received that entry,
      so it cannot help to commit. x=green waits until n4 catches up or n3 returns.
    highlight: [n1.log, n4]
