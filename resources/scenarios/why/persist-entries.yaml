format: quorum-lab/incident
version: 1
title: Why must an entry be on disk before the follower acknowledges it?
topic: raft
group: Disks and faulty nodes
order: 56
answer: >-
  Because the leader counts each acknowledgement as a copy that survives a crash, and commits the entry once a majority
  has a copy. If the follower then loses its copy, the nodes that lack the entry can elect a leader, and an acknowledged
  write is lost. The follower therefore syncs its log to disk before it replies.
conclusion: Only a copy on disk counts
sources: [{ title: 'Ongaro’s dissertation, §3.8' }, { title: 'Raft paper (extended version), Figure 2' }]
wordings:
  - Do I have to fsync the log before replying to AppendEntries?
  - Why must log entries be persisted to stable storage?
  - Can the write-ahead log (WAL) be flushed asynchronously?
  - Is replication in memory enough for durability?
  - Committed data lost after a power failure
  - Is it safe to turn off fsync?
related: [persist-vote, commit-index, acceptor-disk]
model:
  - Timers are off, and new leaders do not append a no-op. The final read is an entry in the log.
label: Without the entry on disk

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
  bug: ack-before-durable
  patience: 2s
  steps:
    - partition: { links: between n1 and n3 }
    - campaign: n1
    - wait: n1 is leader
    # n2 loses power during its next disk write, and that write is lost.
    - powerLoss: { node: n2, kept: 0 }
    - put: { key: x, value: red, node: n1, only: true }
    - wait: n2 is down
    - kill: n1
    - restart: n2
    - wait: everybody is connected
    - campaign: n2
    - wait: n2 is leader
    - get: { key: x, node: n2, value: null }
    - end: run
  expect:
    - finding: committed-is-durable
    - finding: acknowledged-never-lost
    - log: { node: n2, terms: [2] }

notes:
  - after: { wait: n2 is down }
    title: n2 replies, and loses power
    text: >-
      n2 acknowledged x=red before the entry reached its disk. n1 counted two copies, committed it and answered the
      client. Now that n2 is down, n1 can commit nothing more.
    highlight: [n1, n2]
  - after: { wait: everybody is connected }
    title: n2 restarts without the entry
    text: n1 has crashed with the only copy of x=red. n2 and n3 are a majority, and their logs are empty.
    highlight: [log]
  - after: { end: run }
    title: The acknowledged write is lost
    text: n2 leads term 2, and a read of x finds nothing.
    highlight: [log]

fix:
  label: With the entry on disk
  text: n2 loses power before it replies, so the write is never committed or acknowledged.
  with:
    bug: null
    expect: [{ noFinding: true }, { log: { node: n2, terms: [2] } }]
  notes:
    - after: { wait: n2 is down }
      title: n2 loses power before it replies
      text: The reply was waiting for the disk. n1 counts only its own copy of x=red, so it does not commit, and the client times out.
      highlight: [n1, n2]
    - after: { end: run }
      title: No acknowledged write is lost
      text: n1 crashed, and n2 leads term 2. A read of x finds nothing, which is correct because x=red was never committed.
      highlight: [log]
