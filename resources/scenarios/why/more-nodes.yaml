format: quorum-lab/incident
version: 1
title: Why do more nodes not make a cluster faster?
topic: raft
group: Majorities and cluster size
order: 17
answer: >-
  Because the nodes copy the work instead of sharing it: every write goes through one leader, and every node stores it.
  With more nodes, the leader sends more messages per write and waits for a larger majority, so write throughput usually
  falls. Add nodes to tolerate more failures; to scale writes, split the data into shards that each have their own Raft
  group.
conclusion: More nodes add copies, and not capacity
sources: [{ title: 'Raft paper (extended version), §5.3' }]
wordings:
  - Does adding servers increase write throughput or performance?
  - Does Raft scale horizontally?
  - Why does write latency rise with the number of replicas?
  - Is the single leader a bottleneck for scalability?
  - Why not run a large cluster with dozens or hundreds of voters?
  - What does a bigger cluster cost in latency and messages?
related: [odd-number, follower-request, flexible-quorums]
model:
  - Timers are off, and new leaders do not append a no-op. The run counts messages and replies, and does not measure throughput.
label: With five nodes

scenario:
  cluster:
    nodes: 5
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
    - put: { key: x, value: red, node: n1, only: true, outcome: ok }
    - wait: entry 1 durable everywhere
    # Leaves time for the last replies, so that only those for the next write are held.
    - { after: 100ms, hold: { on: to n1, messages: AppendEntriesReply } }
    - put: { key: y, value: blue, node: n1, only: true, awaited: false }
    - wait: entry 2 durable everywhere
    - { after: 100ms, release: { on: n1, from: n2 } }
    - { after: 100ms, end: run }
  expect:
    - noFinding: true
    - that: entry 2 durable everywhere
    - that: 3 messages held on n1
    - that: entry 2 not committed

notes:
  - after: { wait: entry 2 durable everywhere }
    title: Five nodes each store every write
    text: n1 has sent y=blue four times, once to each follower. No node has less work than in a smaller cluster.
    highlight: [log]
  - after: { end: run }
    title: One reply is not enough
    text: n2 has replied, and the other three replies are still in flight. A majority is three, so n1 must wait for another one.
    highlight: [n1]

fix:
  label: With three nodes
  text: The leader sends half as many messages, and the first reply commits the write.
  with:
    cluster: { nodes: 3 }
    expect: [{ noFinding: true }, { that: 1 message held on n1 }, { that: entry 2 committed on n1 }]
  notes:
    - after: { wait: entry 2 durable everywhere }
      title: Three nodes each store every write
      text: n1 has sent y=blue twice, once to each follower.
      highlight: [log]
    - after: { end: run }
      title: The first reply commits the write
      text: n1 and n2 are a majority of three, so y=blue is committed while the reply from n3 is still in flight.
      highlight: [n1]
