format: quorum-lab/incident
version: 1
title: Which messages restart the election timer?
topic: raft
group: Elections
order: 25
answer: >-
  Only two kinds do: a message from the current leader, and a RequestVote that the node grants. A RequestVote that the
  node denies does not count, even if it has a higher term. Otherwise, a candidate whose log is too old to win could
  keep the nodes that can win from ever starting an election.
conclusion: A denied vote does not restart the timer
sources: [{ title: 'Raft paper (extended version), Figure 2 and §5.2' }]
wordings:
  - Does a rejected RequestVote reset the election timeout?
  - Should I reset the timeout on every RPC that a server receives?
  - Does stepping down to a higher term restart the timer?
  - Reset the election deadline when granting a vote
  - Terms keep rising but no leader is elected
  - An outdated candidate starves the up-to-date replica
  - Does a heartbeat from a stale leader reset the timer?
related: [random-timeouts, longest-log, pre-vote]
model:
  - >-
    The clock of n3 runs three times as fast, so n3 always times out first. With equal clocks, the mistake usually only
    delays the election. New leaders do not append a no-op.
label: Without the timer rule

scenario: bugs/denied-vote-resets-timer
with:
  expect: [{ finding: liveness }, { that: no leader }, { that: n2 is follower }]

notes:
  - after: { kill: n1 }
    title: The leader crashes
    text: n2 has x=red and n3 does not, so only n2 can win an election.
    highlight: [n2, n3]
  - after: { wait: term 2 reached on n2 }
    title: n2 denies its vote, but restarts its timer
    text: n3 has a fast clock, and has timed out first. Its log is behind, so it cannot get the vote of n2.
    highlight: [n2]
  - after: { end: run }
    title: The terms rise, and no node wins
    text: Each request from n3 restarts the timer of n2 before it expires, so n2 never starts an election.
    highlight: [n2, n3]

fix:
  label: With the timer rule
  text: The timer of n2 keeps running while it denies n3, so n2 starts an election and wins.
  with:
    bug: null
    expect: [{ noFinding: true }, { that: n2 is leader }, { logsIdentical: true }]
  notes:
    - after: { wait: term 2 reached on n2 }
      title: n2 denies its vote, and its timer keeps running
      text: n1 is down, and n3 has timed out first. n3 lacks x=red, so it cannot get the vote of n2.
      highlight: [n2]
    - after: { end: run }
      title: n2 times out and wins
      text: n3 has voted for n2. The new leader has sent it x=red, and has committed y=blue for a waiting client.
      highlight: [n2, n3]
