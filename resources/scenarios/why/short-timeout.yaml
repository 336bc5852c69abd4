format: quorum-lab/incident
version: 1
title: Why must the election timeout be much longer than a round trip?
topic: raft
group: Elections
order: 22
answer: >-
  With a timeout that is too short, followers can give up on a healthy leader, and candidates start a new election
  before their votes arrive. The terms then keep rising and nothing is committed, although no committed data is lost.
  The paper recommends a timeout of about ten times the round trip or more, including the disk write.
conclusion: No election finishes in time
sources: [{ title: 'Raft paper (extended version), §5.6 and §9.3' }]
wordings:
  - How small can the election timeout be?
  - Timeout set too low or too aggressive for the network latency
  - Constant re-elections, the leader keeps changing
  - Leader flapping or election storm on a slow network
  - The term keeps increasing, and no leader is elected
  - broadcastTime and electionTimeout
  - Does a bad timeout break safety or only liveness?
  - False failure detection, a healthy leader is suspected
  - Heartbeats arrive late and cause spurious elections
  - What is the timing requirement of Raft?
  - High latency between distant regions or data centers causes elections
related: [random-timeouts, pre-vote, livelock]
model:
  - The links are far slower than in a real network, and the timers are scaled to match. New leaders do not append a no-op.
label: With a short timeout

scenario:
  cluster:
    nodes: 3
    profile: raft-paper
    awaitLeader: false
    options:
      heartbeatMs: 300
      electionTimeoutMs: { min: 700, max: 900 }
      termStartNoOp: false
      clientSessions: false
  patience: 4s
  steps:
    # On real processes, a timer can start an election before the first step.
    - { campaign: n1, if: no leader, refused: allowed }
    - wait: a leader
    - transfer: n1
    - wait: everybody is caught up
    - delay: { on: all, by: 1200ms }
    - put: { key: x, value: red, node: n1, only: true, awaited: false }
    - wait: a node campaigns or entry 1 durable on n2
    - wait: no leader or entry 1 committed
    - { after: 2s, end: run }
  expect:
    - noFinding: true
    - that: no leader
    - that: entry 1 not committed
    - termsWithoutLeader: { atLeast: 3 }

notes:
  - after: { wait: a node campaigns or entry 1 durable on n2 }
    title: A follower gives up on a healthy leader
    text: >-
      Messages now take 1.2 s, but the timeout is at most 0.9 s. n1 has sent x=red, and a follower starts an election
      before that message arrives.
    highlight: [n2, n3]
  - after: { wait: no leader or entry 1 committed }
    title: n1 steps down
    text: n1 has seen a higher term. n2 and n3 are no longer in term 1, so they have rejected x=red.
    highlight: [n1]
  - after: { end: run }
    title: The terms rise, and no node wins
    text: A vote needs 2.4 s to come back, and by then the candidate has started another term. x=red is not committed.
    highlight: [term]

fix:
  label: With a long timeout
  text: The links are just as slow, but the nodes wait at least 24 s. n1 stays the leader, and commits the write.
  with:
    cluster: { options: { heartbeatMs: 10000, electionTimeoutMs: { min: 24000, max: 48000 } } }
    expect: [{ noFinding: true }, { that: n1 is leader }, { that: entry 1 committed on n1 }]
  notes:
    - after: { wait: a node campaigns or entry 1 durable on n2 }
      title: The followers keep waiting
      text: x=red reaches n2 after 1.2 s, long before any timeout.
      highlight: [n2, n3]
    - after: { end: run }
      title: The write is slow, but it commits
      text: n1 still leads term 1, and has committed x=red after one round trip.
      highlight: [n1]
