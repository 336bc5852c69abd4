format: quorum-lab/incident
version: 1
title: What happens when a client sends a write to a follower?
topic: raft
group: Clients and reads
order: 45
answer: >-
  The follower rejects the write and, if it knows the leader from an AppendEntries, tells the client to try
  there. Only the leader adds new entries to the log, so one node decides their order. An implementation may
  instead let the follower forward the request to the leader.
conclusion: Every write goes through the leader
sources: [{ title: 'Raft paper (extended version), §5.1 and §8' }, { title: 'Ongaro’s dissertation, §6.2' }]
wordings:
  - ErrNotLeader, node is not the leader
  - NotLeaderException when I call apply on a replica
  - How does a client find or discover the current leader?
  - Do followers forward, proxy or redirect requests?
  - Can I write to any node in the cluster?
  - Load balancer sends my put to a non-leader
  - Can a follower accept proposals or append client commands?
  - Do all writes have to go to the master?
  - Leader hint or leader address in the error response
  - What is leaderId in AppendEntries used for?
  - Client connected to the wrong server
  - Must every request go through the leader?
related: [local-reads, unknown-outcome, commit-notice]
model:
  - Timers are off, and new leaders append no no-op. The lab's followers redirect writes, and never forward them.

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
    - put: { key: x, value: red, node: n2, only: true, outcome: fail }
    - put: { key: x, value: blue, node: n2, outcome: ok }
    - wait: entry 1 durable everywhere
    - end: run
  expect:
    - noFinding: true
    - log: { node: n1, terms: [1] }
    - log: { node: n2, terms: [1] }

notes:
  - after: { put: { value: red } }
    title: n2 rejects a write
    text: n2 replies that n1 is the leader. This client tries no other node, so its write fails and every log stays empty.
    highlight: [n2]
  - after: { end: run }
    title: The next client follows the redirect
    text: n2 rejected x=blue too, but this client sent it again to n1, which committed it. n2 received the entry from n1.
    highlight: [n1, n2]
