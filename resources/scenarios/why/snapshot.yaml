format: quorum-lab/incident
version: 1
title: How does a follower catch up if the entries it needs are gone?
topic: raft
group: Log replication
order: 80
answer: >-
  The leader sends it a snapshot. Each node compacts its log on its own, by saving its state and discarding the entries
  that it has applied. A leader uses InstallSnapshot only when it has discarded the next entry that a follower needs, and
  continues with ordinary entries afterwards.
conclusion: A snapshot replaces discarded entries
sources: [{ title: 'Raft paper (extended version), §7' }]
wordings:
  - What triggers the InstallSnapshot RPC?
  - Log compaction and a lagging or slow replica
  - nextIndex is before the start of the leader's log
  - A server comes back after a long downtime
  - Why does Raft need snapshots? Does the log grow forever?
  - The leader has already discarded the entries that a follower needs
  - When can old log entries be deleted?
  - How is the size of the log limited, so that it does not fill the disk?
  - How is the log compacted or truncated when it grows large?
  - A follower is too far behind the leader
related: [next-and-match-index, lost-disk]
model:
  - Here n1 takes a snapshot on request, and keeps none of the entries that it covers. By default, the lab keeps 5,000.
  - Timers are off, so a write instead of a heartbeat reveals that n3 is behind.

scenario:
  cluster:
    nodes: 3
    profile: raft-paper
    awaitLeader: false
    options:
      heartbeatMs: 300000
      electionTimeoutMs: { min: 600000, max: 600000 }
      clientSessions: false
      snapshotKeepEntries: 0
  steps:
    - kill: { node: n3, at: append-after-reply }
    - campaign: n1
    - wait: n3 is down
    - wait: n1 is leader
    - put: { key: x, value: red, node: n1, outcome: ok }
    - put: { key: x, value: blue, node: n1, outcome: ok }
    - snapshot: n1
    - wait: n3 needs a snapshot
    - restart: n3
    - wait: everybody is connected
    - put: { key: y, value: green, node: n1, outcome: ok }
    - wait: entry 4 durable everywhere
    - wait: entry 3 applied on n3
    - get: { key: x, node: n3, read: stale, value: blue }
    - end: run
  expect:
    - noFinding: true
    - snapshotsInstalled: { atLeast: 1, atMost: 1 }

notes:
  - after: { put: { value: blue } }
    title: n3 misses two writes
    text: n3 crashed after it stored entry 1, the no-op. n1 has committed x=red and x=blue with n2.
    highlight: [log]
  - after: { wait: everybody is connected }
    title: n1 has discarded what n3 needs
    text: n1 has replaced entries 1 to 3 with a snapshot. n3 is back and needs entry 2, which n1 can no longer send.
    highlight: [n1.log, n3.log]
  - after: { end: run }
    title: n3 installs the snapshot
    text: n3 rejected y=green because it lacked entries 2 and 3, so n1 sent its snapshot and then that entry again. A read at n3 returns blue, although n3 never received that write as an entry.
    highlight: [n1.log, n3.log]
