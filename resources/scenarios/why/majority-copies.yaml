format: quorum-lab/incident
version: 1
title: Why must an entry be copied to a majority before it is committed?
topic: raft
group: Commits
order: 58
answer: >-
  Because the next leader needs the votes of a majority, and any two majorities share a node. That node has the entry, and
  refuses its vote to a candidate whose log is behind its own, so every later leader has the entry too. With fewer copies, the
  nodes that lack the entry can elect a leader without it.
conclusion: An entry on a minority can be lost
sources: [{ title: 'Raft paper (extended version), §5.3 and §5.4' }]
wordings:
  - Why does the leader replicate to a majority before it answers the client?
  - Why can't the leader commit on its own?
  - Is one copy of a write enough?
  - Why wait for the followers before acknowledging a write?
  - Asynchronous replication loses acknowledged writes in a failover
  - Why must the nodes that store an entry overlap with the voters?
related: [longest-log, old-term-commit, odd-number]
model:
  - Timers are off, and new leaders do not append a no-op.
label: With one copy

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
      rules: { copiesNeeded: '1' }
  patience: 2s
  steps:
    - campaign: n1
    - wait: n1 is leader
    - wait: term 1 reached on n2
    - wait: term 1 reached on n3
    - loss: { on: [n1>n2, n1>n3], messages: AppendEntries, share: 100% }
    - put: { key: x, value: red, node: n1, only: true }
    - kill: n1
    - campaign: n2
    - wait: n2 is leader
    - put: { key: y, value: 1, node: n2, outcome: ok }
    - end: run
  expect:
    - finding: acknowledged-never-lost
    - log: { node: n2, terms: [2] }

notes:
  - after: { put: { value: red } }
    title: n1 commits x=red alone
    text: The messages to n2 and n3 are lost. n1 counts its own copy as enough, and acknowledges the write.
    highlight: [n1.log]
  - after: { wait: n2 is leader }
    title: The nodes without the entry elect a leader
    text: n1 has crashed. n2 and n3 are a majority, and neither has x=red, so n3 has no reason to refuse its vote.
    highlight: [n2, n3]
  - after: { end: run }
    title: The acknowledged write is lost
    text: n2 has committed y=1 at index 1, where n1 committed x=red.
    highlight: [log]

fix:
  label: With a majority
  text: n1 does not acknowledge an entry that only it has, so no acknowledged write is lost.
  with:
    cluster: { options: { rules: null } }
    expect: [{ noFinding: true }, { log: { node: n2, terms: [2] } }]
  notes:
    - after: { put: { value: red } }
      title: n1 waits for a second copy
      text: The messages to n2 and n3 are lost. One copy is not a majority, so x=red stays uncommitted and its client gets no reply.
      highlight: [n1.log]
    - after: { end: run }
      title: Only an unacknowledged write is gone
      text: >-
        n1 crashed, and n2 was elected without x=red. Its client was never told that the write succeeded. Had n2 or n3 stored the
        entry, no node without it could have won.
      highlight: [log]
