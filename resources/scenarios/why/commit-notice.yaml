format: quorum-lab/incident
version: 1
title: How does a follower learn that an entry is committed?
topic: raft
group: Commits
order: 63
answer: >-
  From the leader's next AppendEntries: each one, even a heartbeat, carries the leader's commit index as
  leaderCommit. The follower raises its own commitIndex to that value, but only as far as this message confirms
  that the two logs match. It then applies entries in order until lastApplied reaches commitIndex, usually after
  the client has its reply.
conclusion: The next AppendEntries carries the commit index
sources:
  [{ title: 'Raft paper (extended version), §5.3 and Figure 2' }, { title: 'Ongaro’s dissertation, §3.5' }]
wordings:
  - When does a follower apply an entry to its state machine?
  - What is leaderCommit for?
  - Difference between commitIndex and lastApplied
  - Is there a separate commit message or second round?
  - Follower commit index is always one behind the leader
  - FSM apply is not called on followers until the next heartbeat
  - Write succeeded but a read on the replica does not see it yet
  - Does the leader wait for followers to apply before it responds to the client?
  - Appended vs committed vs applied
  - How does the leader notify the other servers of a commit?
  - Why min(leaderCommit, index of last new entry)?
  - Entry is replicated but not executed on the follower
  - How do followers know that a majority has stored an entry?
  - When is an entry applied, and when does the client get its reply?
related: [commit-index, leader-dies-after-commit, learner]
model:
  - Heartbeats are off until the last step turns them on, so that the delay is visible. New leaders append no no-op.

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
    # If a first heartbeat were still unanswered, that follower would get the entry late, together with its commit.
    - { after: 200ms, put: { key: x, value: red, node: n1, outcome: ok } }
    - wait: entry 1 durable everywhere
    - get: { key: x, node: n2, read: stale, value: null }
    - put: { key: y, value: blue, node: n1, outcome: ok }
    - wait: entry 2 durable everywhere
    - wait: entry 1 applied everywhere
    - get: { key: x, node: n2, read: stale, value: red }
    - options: { heartbeatMs: 1000 }
    - { wait: entry 2 applied everywhere, within: 10s }
    - end: run
  expect:
    - noFinding: true
    - that: entry 2 applied everywhere

notes:
  - after: { get: { value: null } }
    title: Only n1 knows that x=red is committed
    text: n1 has answered the client. The followers store the entry but have not applied it, so the local state of n2 has no x.
    highlight: [log]
  - after: { get: { value: red } }
    title: The next message carries the commit index
    text: The AppendEntries with y=blue carried leaderCommit 1, so the followers applied x=red. They do not know yet that y=blue is committed.
    highlight: [n2.log, n3.log]
  - after: { end: run }
    title: A heartbeat does the same
    text: No further write arrived, but a heartbeat carried leaderCommit 2. Every node has now applied both entries.
    highlight: [log]
