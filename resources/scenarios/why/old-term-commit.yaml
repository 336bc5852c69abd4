format: quorum-lab/incident
version: 1
title: Why is a majority not enough to commit an entry of an old term?
topic: raft
group: Commits
order: 64
answer: >-
  Because a node that lacks the entry can still be elected and overwrite it, if the last entry of that node has a later
  term. A leader therefore counts replicas only for entries of its current term. Committing one of those commits all
  earlier entries too.
conclusion: An old entry on a majority can still be overwritten
sources: [{ title: 'Raft paper (extended version), §5.4.2 and Figure 8' }]
wordings:
  - Figure 8 explained
  - Why does the commit rule require log[N].term == currentTerm?
  - Counting replicas for an entry from an earlier or prior term
  - Can an entry that is replicated on most servers be overwritten?
  - When may a new leader advance commitIndex over inherited entries?
  - Entries of older terms are only committed indirectly
  - Stored on a quorum and still rolled back later
  - Is majority replication sufficient for a commit?
  - Section 5.4.2, the commit restriction
related: [no-op, uncommitted-entry, same-ballot]
model:
  - Figure 8 has five nodes and more crashes. This run has three nodes, and loses AppendEntries messages instead.
  - Timers are off, and new leaders do not append a no-op.
label: Without the current-term rule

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
  bug: commit-old-term
  patience: 3s
  steps:
    - loss: { on: [n1>n3, n3>n1], messages: AppendEntries, share: 100% }
    - { loss: { on: n1>n2, messages: AppendEntries, share: 100% }, as: from-n1 }
    - { loss: { on: n3>n2, messages: AppendEntries, share: 100% }, as: from-n3 }
    - campaign: n1
    - wait: n1 is leader
    - wait: term 1 reached on n2
    - wait: term 1 reached on n3
    - put: { key: x, value: red, node: n1, only: true, awaited: false }
    - wait: entry 1 durable on n1
    - campaign: n3
    - wait: n3 is leader
    - wait: term 2 reached on n1
    - put: { key: x, value: blue, node: n3, only: true, awaited: false }
    - wait: entry 1 durable on n3

    # Holding the replies of n2 lets both runs wait until n1 has them.
    - heal: from-n1
    - { hold: { on: n2>n1, messages: AppendEntriesReply }, as: replies }
    - campaign: n1
    - wait: n1 is leader
    - wait: term 3 reached on n3
    - { when: 1 message held on n1, release: { on: n1 } }
    - wait: entry 1 durable on n2
    - { when: 1 message held on n1, heal: replies }
    - { after: 2ms, get: { key: x, node: n1, read: stale } }

    - kill: n1
    - heal: from-n3
    - campaign: n3
    - wait: n3 is leader
    - put: { key: y, value: 1, node: n3, outcome: ok }
    - end: run
  expect:
    - finding: leader-completeness
    - finding: state-machine-safety
    - log: { node: n2, terms: [2, 4] }

notes:
  - after: { wait: entry 1 durable on n3 }
    title: Two leaders have written entry 1
    text: n1 appended x=red in term 1, and n3 appended x=blue in term 2. Neither entry has reached another node.
    highlight: [log]
  - after: { get: { node: n1 } }
    title: n1 commits its old entry
    text: n1 leads term 3, and has copied x=red to n2. It counts two of three replicas and commits, so a local read at n1 returns red.
    highlight: [n1.log, n2.log]
  - after: { end: run }
    title: n3 overwrites a committed entry
    text: n1 crashed. n2 voted for n3, because x=blue has a later term than x=red, and n3 committed y=1 in term 4. Entry 1 is now committed as x=red on n1 and as x=blue on n3.
    highlight: [log]

fix:
  label: With the current-term rule
  text: n1 does not commit its entry of term 1, so n3 overwrites nothing that was committed.
  with:
    bug: null
    expect: [{ noFinding: true }, { log: { node: n2, terms: [2, 4] } }]
  notes:
    - after: { get: { node: n1 } }
      title: n1 does not commit its old entry
      text: n1 leads term 3, and has copied x=red to n2. The entry is from term 1, so it stays uncommitted, and a local read at n1 finds nothing.
      highlight: [n1.log, n2.log]
    - after: { end: run }
      title: n3 overwrites an uncommitted entry
      text: n1 crashed. n3 won term 4 and committed y=1. x=blue has replaced x=red on n2, which is safe because x=red was never committed.
      highlight: [log]
