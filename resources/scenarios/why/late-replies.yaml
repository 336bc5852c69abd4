format: quorum-lab/incident
version: 1
title: What does a node do with a reply that arrives late?
topic: raft
group: Log replication
order: 55
answer: >-
  The node ignores a reply to a request that it sent in an earlier term. An old vote says nothing about the current
  election, and an old acknowledgement may be about entries that have been replaced, so counting either could elect a
  second leader or commit an entry that no majority has. Within one term, a late reply counts only for the entries that
  its own request covered, and never lowers matchIndex.
conclusion: A reply counts only in the term of its request
sources: [{ title: 'Raft paper (extended version), Figure 2, §5.1 and §5.2' }]
wordings:
  - A delayed RequestVote response arrives after the candidate has started a new election
  - Should I count a vote that was granted in a previous term?
  - Stale AppendEntries response from an old term
  - The term changed while the RPC was in flight, do I drop the reply?
  - Updating matchIndex from a stale or late response
  - How does the leader handle reordered or out-of-order RPC responses?
  - Why compare currentTerm with the term of the original request?
related: [keep-matching-entries, next-and-match-index, lost-messages]
model:
  - Timers are off, so a step starts each election. New leaders do not append a no-op.
  - The run shows a late vote, and no late acknowledgement.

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
  steps:
    - partition: { links: between n1 and n3 }
    - { hold: { on: n2>n1 }, as: late }
    - campaign: n1
    - wait: 1 message held on n1
    - loss: { on: n1>n2, messages: RequestVote, share: 100% }
    - campaign: n1
    - wait: term 2 reached on n1

    # n3 has not heard of term 1, so it needs two elections to reach term 2.
    - campaign: n3
    - wait: term 1 reached on n3
    - campaign: n3
    - wait: n3 is leader
    - put: { key: x, value: red, node: n3, only: true, outcome: ok }
    - heal: late
    # Leaves time for n1 to process the vote.
    - { after: 100ms, end: run }
  expect:
    - noFinding: true
    - that: n1 is candidate
    - that: term 2 reached on n1
    - that: n2 votes for n3
    - that: n3 is leader

notes:
  - after: { wait: 1 message held on n1 }
    title: The vote of n2 is delayed
    text: n2 has voted for n1 in term 1, but its reply has not arrived. n1 and n3 cannot reach each other.
    highlight: [n1, n2]
  - after: { wait: n3 is leader }
    title: n3 wins term 2
    text: n1 has started an election for term 2, but its request was lost. n2 gave its vote in term 2 to n3.
    highlight: [n2, n3]
  - after: { end: run }
    title: n1 ignores the late vote
    text: >-
      The vote is for term 1, and n1 is a candidate in term 2. If n1 had counted it, n1 would have two of three votes,
      and term 2 would have two leaders.
    highlight: [n1]
