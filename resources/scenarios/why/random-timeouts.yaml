format: quorum-lab/incident
version: 1
title: Why does each node pick a random election timeout?
topic: raft
group: Elections
order: 20
answer: >-
  Random timeouts break ties. Nodes with equal timeouts can become candidates together, vote for themselves, and repeat
  that split vote in every term. With random timeouts, one node usually times out first and collects the votes before
  another one starts.
conclusion: Equal timeouts repeat a split vote
sources: [{ title: 'Raft paper (extended version), §5.2 and §9.3' }]
wordings:
  - What is a split vote, and how is it resolved?
  - What if two candidates start an election at the same time?
  - Can all servers use the same fixed timeout?
  - Election tie, no candidate gets a majority
  - Why is the timeout a range, such as 150 to 300 ms?
  - Randomization or jitter of the election timer
  - Can a leader election go on forever?
  - An election ends without a winner
  - Several followers time out together and each votes for itself
  - Candidates get an equal number of votes, how is the tie broken?
  - How does leader election work?
  - When does a follower become a candidate, and then the leader?
related: [short-timeout, livelock, reset-timer]
model:
  - >-
    The timeouts are much longer than those of the paper, and vote requests take 150 ms. On a faster network, small
    differences in timing would end the tie sooner. New leaders do not append a no-op.
label: Without random timeouts

scenario:
  cluster:
    nodes: 3
    profile: raft-paper
    awaitLeader: false
    options:
      heartbeatMs: 750
      electionTimeoutMs: { min: 1500, max: 1500 }
      termStartNoOp: false
      clientSessions: false
  patience: 2s
  steps:
    # On real processes, a timer can start an election before the first step.
    - { campaign: n1, if: no leader, refused: allowed }
    - wait: a leader
    - transfer: n1
    # Much longer than the difference between the followers' timers, even on a busy machine.
    - delay: { on: between n2 and n3, messages: RequestVote, by: 150ms }
    - put: { key: x, value: red, node: n1, outcome: ok }
    - wait: entry 1 committed everywhere
    - kill: n1
    - wait: leader elected or term 6 reached
    - wait: 500ms
    - put: { key: x, value: blue, node: n2 }
    - end: run
  expect:
    - noFinding: true
    - that: n2 is candidate
    - that: n3 is candidate
    - termsWithoutLeader: { atLeast: 4 }

notes:
  - after: { kill: n1 }
    title: The leader crashes
    text: n2 and n3 last heard from n1 at the same time, and both wait exactly 1.5 s.
    highlight: [timer]
  - after: { wait: 500ms }
    title: Every election is a split vote
    text: >-
      n2 and n3 time out together in every term. Each has voted for itself before the other's request arrives, so neither
      gets a second vote.
    highlight: [n2, n3]
  - after: { end: run }
    title: There is still no leader
    text: Two of three nodes are up and connected, but a client's write has failed.
    highlight: [n2, n3]

fix:
  label: With random timeouts
  text: Each node waits between 1.5 and 6 s. A tie is now rare, and the next term is likely to resolve it.
  with:
    cluster: { options: { electionTimeoutMs: { min: 1500, max: 6000 } } }
    expect: [{ noFinding: true }, { that: a leader }, { that: entry 2 committed }]
  notes:
    - after: { kill: n1 }
      title: The leader crashes
      text: n2 and n3 last heard from n1 at the same time, but each has picked its own timeout.
      highlight: [timer]
    - after: { end: run }
      title: One node times out first, and wins
      text: The winner's request arrived before the other node timed out, so that node voted for it. x=blue is committed.
      highlight: [n2, n3]
