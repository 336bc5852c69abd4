format: quorum-lab/incident
version: 1
title: Does an entry that was never committed survive a failover?
topic: raft
group: Commits
order: 60
answer: >-
  That depends on the next leader that commits an entry of its own term. If that leader holds the old entry, it commits
  both; if not, the old entry is overwritten. A client that got no reply therefore cannot know whether its write took
  effect.
conclusion: The next leader that commits decides
sources: [{ title: 'Raft paper (extended version), §5.3 and §5.4.2' }]
wordings:
  - The leader dies before it has replicated a write to a majority
  - Are uncommitted log entries discarded, rolled back or kept?
  - An old leader rejoins with extra entries in its log
  - Does a new leader delete entries that are on only a minority of servers?
  - Leader appends an entry locally and crashes, is the entry lost?
  - Entry reached only one follower before the leader failed
  - Why not apply an entry as soon as it is appended?
  - What happens to a client write if the leader crashes before it commits?
  - Can a new leader commit an uncommitted entry of the previous leader?
  - Only a minority has replicated the entry when the leader crashes
related: [leader-dies-after-commit, old-term-commit, proposer-dies]
model:
  - Timers are off, so the steps choose each candidate. Followers learn of a commit only with the next message from the leader.

scenario:
  cluster:
    nodes: 3
    profile: raft-paper
    awaitLeader: false
    options:
      heartbeatMs: 300000
      electionTimeoutMs: { min: 600000, max: 600000 }
      clientSessions: false
  patience: 3s
  steps:
    - campaign: n1
    - wait: entry 1 durable everywhere
    - { isolate: n1, as: first }
    - put: { key: x, value: red, node: n1, only: true, awaited: false }
    - wait: entry 2 durable on n1
    - kill: n1
    - { after: 5ms, restart: n1 }
    - heal: first
    - wait: everybody is connected
    - campaign: n1
    - wait: entry 3 durable everywhere
    - wait: entry 3 committed on n1

    - { isolate: n1, as: second }
    - put: { key: y, value: blue, node: n1, only: true, awaited: false }
    - wait: entry 4 durable on n1
    - kill: n1
    - { after: 5ms, restart: n1 }
    - heal: second
    - wait: everybody is connected
    - campaign: n2
    - wait: n1 truncates
    - wait: entry 4 durable everywhere
    - wait: entry 4 applied on n2
    - get: { key: x, node: n2, read: stale, value: red }
    - get: { key: y, node: n2, read: stale, value: null }
    - end: run
  expect:
    - noFinding: true
    - log: { node: n1, terms: [1, 1, 2, 3] }

notes:
  - after: { wait: entry 2 durable on n1 }
    title: Only n1 holds x=red
    text: n1 leads term 1, but is cut off, so the entry is not committed. n1 is about to crash.
    highlight: [n1.log]
  - after: { wait: entry 3 committed on n1 }
    title: n1 is elected again, and x=red survives
    text: n1 restarted and won term 2. It copied the entry to the others, and committed it together with its no-op.
    highlight: [log]
  - after: { wait: entry 4 durable on n1 }
    title: Only n1 holds y=blue
    text: n1 is cut off again with an uncommitted entry, and is about to crash again.
    highlight: [n1.log]
  - after: { end: run }
    title: n2 is elected, and overwrites the entry
    text: n1 restarted, but n2 won term 3 with the vote of n3. Its no-op has replaced entry 4 on n1. Neither write was acknowledged, but x=red took effect.
    highlight: [log]
