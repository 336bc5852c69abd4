format: quorum-lab/incident
version: 1
title: Why is it safe for a node to forget its commit index?
topic: raft
group: Disks and faulty nodes
order: 68
answer: >-
  Because the cluster can rebuild it: a committed entry stays in the logs of a majority, and commitIndex only records
  how many entries a node knows to be committed. Even if every node restarts with commitIndex 0, the next leader
  commits an entry of its own term, which covers all earlier entries, and reports the new index to its followers. A
  node whose state machine was only in memory then applies those entries again.
conclusion: The logs are enough to rebuild commitIndex
sources: [{ title: 'Ongaro’s dissertation, §3.8' }, { title: 'Raft paper (extended version), Figure 2' }]
wordings:
  - commitIndex and lastApplied are volatile state
  - Do I need to save the commit index to disk or stable storage?
  - commitIndex is reset to 0 after a reboot
  - How is the state machine recovered after a restart? Log replay
  - Can the commit index go backwards?
  - The whole cluster restarts at the same time
  - Are entries applied again when a node restarts?
  - Is it a bug if the commit index decreases after recovery?
  - What does a restarted node know about which entries are committed?
related: [persist-entries, no-op, learner]
model:
  - >-
    In Figure 2, commitIndex always restarts at 0. The lab stores its state machine with the index of the last applied
    entry, and a node restarts from that index. Here every node crashes before it has applied any entry.
  - Timers are off, and new leaders do not append a no-op, so a second write takes its place.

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
    - campaign: n1
    - wait: n1 is leader
    - kill: { node: n1, at: commit-before-apply }
    - put: { key: x, value: red, node: n1, only: true }
    - wait: entry 1 durable on n2
    - wait: entry 1 durable on n3
    - wait: n1 is down
    - kill: n2
    - kill: n3
    - restart: all
    - wait: everybody is connected
    - get: { key: x, node: n1, read: stale, value: null }
    - campaign: n2
    - wait: n2 is leader
    - put: { key: y, value: blue, node: n2, outcome: ok }
    - get: { key: x, node: n2, read: read-index, value: red }
    - wait: entry 2 applied everywhere
    - end: run
  expect:
    - noFinding: true
    - that: entry 2 committed everywhere

notes:
  - after: { kill: n3 }
    title: x=red is committed, and every node crashes
    text: All three logs hold the entry. Only n1 knew of the commit, and it crashed before it applied the entry or answered the client.
    highlight: [log]
  - after: { get: { read: stale } }
    title: Every commit index is 0
    text: The nodes have restarted with x=red in their logs, but none knows that it is committed. A local read of x at n1 finds nothing.
    highlight: [log]
  - after: { end: run }
    title: The next commit restores the index
    text: n2 won term 2 and committed y=blue, which covers x=red too. Every node has applied both entries, and a read of x returns red.
    highlight: [log]
