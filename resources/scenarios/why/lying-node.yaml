format: quorum-lab/incident
version: 1
title: Can Raft tolerate a node that gives false answers?
topic: raft
group: Disks and faulty nodes
order: 90
answer: >-
  No. Raft assumes that nodes fail only by stopping, and it believes every reply. Two majorities may share just one
  node, so an acknowledged write can be lost if that node falsely claims to have stored it. To tolerate nodes that lie,
  you need a Byzantine fault-tolerant protocol.
conclusion: One false reply can lose a write
sources: [{ title: 'Raft paper (extended version), §2' }]
wordings:
  - Byzantine fault tolerance, BFT, PBFT
  - Is Raft safe with a malicious, hacked or buggy server?
  - Which failure model does Raft assume? Crash faults, fail-stop
  - A lying follower or a dishonest replica
  - The disk ignores fsync
  - Can I run Raft between parties that do not trust each other?
  - Corrupted or forged messages
  - Can a compromised leader send different entries to each follower?
  - A node cheats in the election with a fake term or log
related: [persist-entries, lost-disk, acceptor-disk]
model:
  - The lab has no malicious nodes. n2 runs correct code on a disk that only pretends to sync, which makes its replies false.
  - Timers are off, so the steps start the elections.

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
    - partition: { links: between n1 and n3 }
    - lyingDisk: n2
    - put: { key: x, value: red, node: n1, outcome: ok }
    # n2 loses power during its next disk write. The first election of n3 causes one.
    - powerLoss: { node: n2, kept: 0 }
    - campaign: n3
    - wait: n2 is down
    - restart: n2
    - wait: everybody is connected
    - campaign: n3
    - wait: n3 is leader
    - get: { key: x, node: n3, read: read-index, value: null }
    - wait: entry 2 committed on n2
    - end: run
  expect:
    - finding: acknowledged-never-lost
    - finding: any
    - that: entry 2 committed on n1
    - log: { node: n2, terms: [1, 3] }

notes:
  - after: { put: { value: red } }
    title: n2 claims to have stored x=red
    text: n2 has the entry only in memory, because its disk only pretends to sync. n1 believes the reply, commits, and answers the client. n3 is cut off from n1.
    highlight: [n2]
  - after: { wait: everybody is connected }
    title: n2 no longer has the entry
    text: n2 has lost power and restarted, so only n1 holds x=red. n3 has started an election, but got no reply.
    highlight: [n1.log, n2.log]
  - after: { end: run }
    title: The acknowledged write is lost
    text: n2 voted for n3, which leads term 3 without x=red. A read of x finds nothing, although n1 and n3 followed every rule.
    highlight: [log]
