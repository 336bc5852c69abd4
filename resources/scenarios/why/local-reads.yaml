format: quorum-lab/incident
version: 1
title: Why must a leader contact a majority before it serves a read?
topic: raft
group: Clients and reads
order: 70
answer: >-
  Because it may have been replaced without knowing it, and the new leader may have committed newer writes. Before it
  answers, it exchanges a round of heartbeats with a majority, which proves that it was still the leader when the read
  arrived; a follower can be behind too, so it must first ask the leader how far to apply. A lease can replace that
  round, but only if clock drift is bounded.
conclusion: A replaced leader can return old data
sources: [{ title: 'Raft paper (extended version), §8' }, { title: 'Ongaro’s dissertation, §6.4' }]
wordings:
  - Stale read from a deposed or partitioned leader
  - ReadIndex and linearizable read-only queries
  - Do gets have to go through the log?
  - Is it safe to serve a read from the leader's local state machine?
  - Why does a read need a quorum or a heartbeat round?
  - Can a client see an old value after a newer write was acknowledged?
  - What is ReadIndex for?
  - Can followers serve reads?
  - Why not answer a read straight from memory?
  - Are Raft reads strongly consistent?
  - Can a client read from any node, or only from the leader?
  - A read from a follower returns old data
related: [two-leaders, check-quorum, no-op]
model:
  - Timers are off, so a step starts each election. New leaders do not append a no-op.
  - Without the check, the leader relies on the last round of heartbeats that a majority answered, however old it is.
label: Without a leadership check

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
  bug: stale-read
  patience: 2s
  steps:
    - campaign: n1
    - wait: n1 is leader
    - put: { key: x, value: red, node: n1, outcome: ok }
    - wait: entry 1 durable everywhere
    - isolate: n1
    - campaign: n2
    - wait: n2 is leader
    - put: { key: x, value: blue, node: n2, outcome: ok }
    - get: { key: x, node: n2, only: true, read: read-index, value: blue }
    - get: { key: x, node: n1, only: true, read: read-index }
    - end: run
  expect:
    - finding: lease-and-read-index
    - that: two leaders

notes:
  - after: { isolate: n1 }
    title: n1 is cut off
    text: n1 leads term 1 and has committed x=red. From now on, only clients can reach it.
    highlight: [n1]
  - after: { put: { value: blue } }
    title: n2 commits x=blue
    text: n2 leads term 2, and the client has its acknowledgement. n1 has not heard of term 2, and still acts as a leader.
    highlight: [n1, n2]
  - after: { end: run }
    title: n1 returns the old value
    text: A read at n2 has returned blue. n1 then answers the same read with red, without asking any other node.
    highlight: [n1.log, n2.log]

fix:
  label: With a leadership check
  text: No majority answers the heartbeats of n1, so n1 does not answer the read.
  with: { bug: null, expect: [{ noFinding: true }, { that: two leaders }] }
  notes:
    - after: { put: { value: blue } }
      title: n2 commits x=blue
      text: n2 leads term 2. n1 is cut off with x=red, and still acts as the leader of term 1.
      highlight: [n1, n2]
    - after: { end: run }
      title: n1 does not answer
      text: n3 confirmed that n2 leads, so a read at n2 returned blue. n1 sent heartbeats for its read too, but got no reply, so its client timed out.
      highlight: [n1, n2]
