format: quorum-lab/incident
version: 1
title: Why does a follower delete entries only if they conflict?
topic: raft
group: Log replication
order: 54
answer: >-
  Because an AppendEntries message can arrive late or twice, after the follower has stored and acknowledged later
  entries. The leader may already have committed those entries because of that reply. A follower therefore truncates its
  log only where an entry has the same index as a new one, but a different term.
conclusion: An old message must not shorten the log
sources: [{ title: 'Raft paper (extended version), Figure 2 and §5.5' }]
wordings:
  - Can I just drop everything after prevLogIndex and append the new entries?
  - Duplicate, delayed or out-of-order AppendEntries RPC
  - When is log truncation safe?
  - A stale RPC removed entries that the follower had acknowledged
  - If an existing entry conflicts with a new one
  - Is AppendEntries idempotent?
  - Reordered or late AppendEntries shortens the follower's log
  - Should an empty heartbeat truncate the tail of the log?
  - Follower receives entries that it already has
related: [late-replies, log-check, persist-entries, uncommitted-entry]
model:
  - Timers are off. Even without the rule, the follower keeps the entries that it knows to be committed.
label: Without the conflict check

scenario:
  cluster:
    nodes: 3
    profile: raft-paper
    awaitLeader: false
    options:
      heartbeatMs: 300000
      electionTimeoutMs: { min: 600000, max: 600000 }
      clientSessions: false
  bug: append-truncates-match
  steps:
    - partition: { links: between n1 and n3 }
    - campaign: n1
    - wait: entry 1 committed on n1
    - { hold: { on: n1>n2 }, as: requests }
    - put: { key: x, value: red, node: n1, awaited: false }
    - wait: 1 message held on n2
    - put: { key: y, value: blue, node: n1, awaited: false }
    - wait: 2 messages held on n2
    - release: { on: n2, count: 1, how: twice }
    - wait: entry 2 durable on n2
    - release: { on: n2, count: 1, newest: true }
    - wait: entry 3 applied on n1

    # The held reply shows that n2 has processed the duplicate.
    - { hold: { on: n2>n1 }, as: replies }
    - heal: requests
    - wait: 1 message held on n1
    - heal: replies

    - kill: n1
    - campaign: n2
    - wait: n2 is leader
    - get: { key: y, node: n2, read: read-index, outcome: ok }
    - end: run
  expect:
    - finding: acknowledged-never-lost
    - finding: any
    - log: { node: n2, terms: [1, 1, 2] }

notes:
  - after: { wait: entry 3 applied on n1 }
    title: n1 commits x=red and y=blue
    text: n2 has acknowledged both entries, and n3 is cut off from n1. A duplicate of the message with x=red is still on its way to n2.
    highlight: [n1.log, n2.log]
  - after: { wait: 1 message held on n1 }
    title: The duplicate removes y=blue from n2
    text: n2 truncated its log after entry 1, and appended x=red again. Only n1 still holds the committed y=blue.
    highlight: [n2.log]
  - after: { end: run }
    title: The acknowledged write is lost
    text: n1 crashed, and n2 leads term 2. Its no-op has taken the place of y=blue, so a read of y finds nothing.
    highlight: [log]

fix:
  label: With the conflict check
  text: The duplicate matches the log of n2, so n2 changes nothing, and the write survives.
  with: { bug: null, expect: [{ noFinding: true }, { log: { node: n2, terms: [1, 1, 1, 2] } }] }
  notes:
    - after: { wait: 1 message held on n1 }
      title: The duplicate changes nothing
      text: n2 has received x=red a second time. Its log has that entry with the same term, so it keeps y=blue too.
      highlight: [n2.log]
    - after: { end: run }
      title: y=blue survives
      text: n1 crashed, and n2 leads term 2 with both writes. A read of y returns blue.
      highlight: [log]
