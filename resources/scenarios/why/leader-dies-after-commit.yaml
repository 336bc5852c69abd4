format: quorum-lab/incident
version: 1
title: Is a write safe if only the crashed leader knew that it was committed?
topic: raft
group: Commits
order: 62
answer: >-
  Yes. A committed entry is on a majority, and none of those nodes votes for a candidate that lacks it, so the next
  leader has the entry. That leader never deletes its own entries, and knows that they are all committed once it commits
  the first entry of its own term.
conclusion: The next leader has every committed entry
sources: [{ title: 'Raft paper (extended version), §5.4.1, §5.4.2 and §5.4.3' }]
wordings:
  - The leader replies to the client and fails before the next heartbeat
  - Followers never received the new leaderCommit
  - Can an acknowledged write be lost in a failover?
  - How does the new leader know what the old one had committed?
  - Can a server that is missing a committed entry become leader?
  - Entry committed on the leader only, then a crash, is it preserved?
  - Is committed data durable across leader changes?
  - The leader commits an entry and crashes before the followers update their commit index
  - Can a committed entry ever be lost or overwritten?
  - A majority has the entry when the leader fails, does the new leader keep it?
related: [uncommitted-entry, no-op, chosen-stays]
model:
  - Timers are off, so n1 crashes before any heartbeat reports its commit, and the steps choose each candidate.

scenario:
  cluster:
    nodes: 3
    profile: raft-paper
    awaitLeader: false
    options:
      heartbeatMs: 300000
      electionTimeoutMs: { min: 600000, max: 600000 }
      clientSessions: false
  steps:
    - campaign: n1
    - wait: entry 1 durable everywhere
    - partition: { links: between n1 and n3 }
    - put: { key: x, value: red, node: n1, outcome: ok }
    - kill: n1
    - campaign: n3
    - wait: term 2 reached on n2
    - campaign: n2
    - wait: n2 is leader
    - get: { key: x, node: n2, read: read-index, value: red }
    - wait: entry 3 committed on n3
    - end: run
  expect:
    - noFinding: true
    - that: n2 is leader
    - log: { node: n3, terms: [1, 1, 3] }

notes:
  - after: { kill: n1 }
    title: n1 commits x=red, and crashes
    text: The client has its acknowledgement. n2 holds the entry without knowing that it is committed, and n3 never received it.
    highlight: [log]
  - after: { wait: term 2 reached on n2 }
    title: n3 cannot win without x=red
    text: n3 is a candidate in term 2. n2 refuses its vote, because its own log is more up to date.
    highlight: [n2, n3]
  - after: { end: run }
    title: x=red survives on the new leader
    text: n2 won term 3, and copied the entry to n3. Its no-op is committed, so n2 now knows that x=red is committed too. A read returns red.
    highlight: [log]
