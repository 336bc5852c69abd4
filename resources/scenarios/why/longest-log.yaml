format: quorum-lab/incident
version: 1
title: Why do voters compare last terms before log lengths?
topic: raft
group: Elections
order: 40
answer: >-
  Because a long log can be full of entries that an old leader never committed, and still lack a newer entry that is
  committed. A voter therefore compares the last entry of the candidate with its own: the later term wins, and the
  length counts only if the terms are equal. Together with the rule for commits, this ensures that every new leader
  holds all committed entries.
conclusion: A longer log can lack a committed entry
sources: [{ title: 'Raft paper (extended version), §5.4.1 and §5.4.3' }]
wordings:
  - Election restriction and Leader Completeness
  - lastLogTerm and lastLogIndex in RequestVote
  - Could we just elect the server with the most entries?
  - What does "at least as up-to-date" mean?
  - Can a candidate with a shorter log beat one with a longer log?
  - Should the node with the longest log win the election?
  - What stops a stale candidate that missed committed entries from winning?
  - How does Raft guarantee that a new leader has all committed data?
  - Which logs make a server grant or deny its vote?
  - Can a node with an outdated log be elected?
  - Should a vote compare the commit index or the last log entry?
  - Can a node with fewer entries or less data become the leader?
  - Which candidate becomes the next leader if the logs differ?
  - Can a new leader be missing committed entries?
related: [leader-dies-after-commit, old-term-commit, highest-ballot]
model:
  - Timers are off, and new leaders do not append a no-op. The final read is an entry in the log.
label: Without the term comparison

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
  bug: longest-log-wins
  patience: 3s
  steps:
    - loss: { on: between n1 and n2, messages: AppendEntries, share: 100% }
    - { loss: { on: n1>n3, messages: AppendEntries, share: 100% }, as: lost }
    - campaign: n1
    - wait: n1 is leader
    - wait: term 1 reached on n2
    - wait: term 1 reached on n3
    - put: { key: y, value: 1, node: n1, only: true, awaited: false }
    - wait: entry 1 durable on n1
    - put: { key: y, value: 2, node: n1, only: true, awaited: false }
    - wait: entry 2 durable on n1
    - campaign: n2
    - wait: n2 is leader
    - wait: term 2 reached on n1
    - put: { key: x, value: red, node: n2, outcome: ok }
    - kill: n2
    - heal: lost
    - campaign: n1
    - wait: term 3 reached on n3
    - { if: n3 votes for n1, wait: n1 is leader }
    - { if: n1 is candidate, campaign: n3 }
    - wait: a leader
    - get: { key: x, node: leader, outcome: ok }
    - end: run
  expect:
    - finding: leader-completeness
    - that: n1 is leader
    - log: { node: n3, terms: [1, 1, 3] }

notes:
  - after: { kill: n2 }
    title: n1 has the longest log
    text: n1 appended y=1 and y=2 in term 1, but they reached no other node. n2 committed x=red with n3 in term 2, and has now crashed.
    highlight: [log]
  - after: { if: n3 votes for n1 }
    title: n3 votes for the longer log
    text: n1 has two entries and n3 has one, so n1 wins term 3 without x=red.
    highlight: [n1, n3]
  - after: { end: run }
    title: The acknowledged write is lost
    text: n1 has replaced x=red on n3 with its own entries. A read of x finds nothing.
    highlight: [log]

fix:
  label: With the term comparison
  text: n3 refuses to vote for n1, wins the next election itself, and keeps the committed write.
  with:
    bug: null
    expect: [{ noFinding: true }, { that: n3 is leader }, { log: { node: n1, terms: [2, 4] } }]
  notes:
    - after: { wait: term 3 reached on n3 }
      title: n3 refuses the longer log
      text: The last entry of n1 is from term 1, but n3 has x=red from term 2. n2 is down, so n1 stays a candidate.
      highlight: [n1, n3]
    - after: { end: run }
      title: The shorter log wins
      text: n3 won term 4 with the vote of n1, and replaced the uncommitted entries of n1. A read of x returns red.
      highlight: [log]
