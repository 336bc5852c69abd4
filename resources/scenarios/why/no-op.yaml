format: quorum-lab/incident
version: 1
title: What is the empty entry at the start of a term for?
topic: raft
group: Commits
order: 66
answer: >-
  It lets a new leader find out which of its entries are committed. The leader may commit entries of earlier terms only
  together with an entry of its own term, so it appends a no-op at once. Without a no-op, it can neither apply the
  remaining entries nor serve reads that bypass the log until a client writes.
conclusion: The no-op commits everything before it
sources: [{ title: 'Raft paper (extended version), §5.4.2 and §8' }, { title: 'Ongaro’s dissertation, §6.4' }]
wordings:
  - no-op, noop, blank or dummy log entry after an election
  - Why does etcd write an empty entry when the leader changes?
  - Reads hang after a failover until the next write
  - commitIndex does not advance on a newly elected leader
  - How does a leader learn the latest commit index after it takes over?
  - ReadIndex needs a committed entry in the current term
  - Why can a newly elected leader not serve reads immediately?
  - Entries from the last term stay uncommitted while no client writes
  - Why commit something right after winning the election?
  - Why does a new leader append an entry that has no command?
related: [old-term-commit, leader-dies-after-commit, gaps]
model:
  - Timers are off, so n1 crashes before any heartbeat reports its commit. Heartbeats from n2 would not commit the entry either.
label: Without a no-op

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
    - partition: { links: between n1 and n3 }
    - campaign: n1
    - wait: n1 is leader
    - put: { key: x, value: red, node: n1, outcome: ok }
    - kill: n1
    - campaign: n2
    - wait: n2 is leader
    - wait: entry 1 durable on n3
    - get: { key: x, node: n2, only: true, read: read-index }
    - get: { key: x, node: n2, only: true, read: stale }
    - end: run
  expect:
    - noFinding: true
    - that: n2 is leader
    - log: { node: n2, terms: [1] }

notes:
  - after: { kill: n1 }
    title: n1 commits x=red, and crashes
    text: The client has its acknowledgement. n2 holds the entry, but has not heard that it is committed.
    highlight: [n1.log, n2.log]
  - after: { wait: entry 1 durable on n3 }
    title: n2 leads, but cannot mark x=red as committed
    text: Every node holds the entry now. It is from term 1, so the leader of term 2 may not commit it by counting replicas.
    highlight: [log]
  - after: { end: run }
    title: Both reads miss x=red
    text: A linearizable read that bypasses the log (ReadIndex) got no answer. A local read at n2 found nothing, because n2 has not applied the entry.
    highlight: [n2.log]

fix:
  label: With a no-op
  text: n2 commits a no-op of its own term, which commits the write before it, and then answers the read.
  with:
    cluster: { options: { termStartNoOp: true } }
    expect: [{ noFinding: true }, { that: entry 3 applied on n2 }, { log: { node: n2, terms: [1, 1, 2] } }]
  notes:
    - after: { kill: n1 }
      title: n1 commits x=red, and crashes
      text: n2 holds the entry after the no-op of term 1, but has not heard that it is committed.
      highlight: [n1.log, n2.log]
    - after: { end: run }
      title: The no-op of term 2 commits x=red
      text: n2 appended entry 3 when it was elected, and committed it with n3. Both reads return red.
      highlight: [n2.log]
