format: quorum-lab/incident
version: 1
title: How do Raft and Multi-Paxos differ?
topic: paxos
group: Comparisons
order: 95
answer: >-
  They differ mainly in how they change leaders; under a stable leader, both need one round trip to a majority. Raft
  elects only a node whose log is at least as up to date as the logs of a majority, so entries flow only from the
  leader to the followers. Multi-Paxos lets any node lead, and the new leader first collects the values that it lacks
  from the acceptors.
conclusion: Raft picks a complete log, and Paxos completes one
sources:
  - title: 'Raft paper (extended version), §5.4.1'
  - title: 'Paxos Made Simple, §3'
  - title: 'Ongaro’s dissertation, §11.2.2'
wordings:
  - Paxos vs Raft
  - Is Raft just a variant of Paxos?
  - Can a replica with a stale log become the leader in Paxos?
  - Why does Paxos have no election restriction?
  - Is Paxos faster than Raft?
related: [longest-log, multi-paxos, gaps]
label: In Raft

scenario:
  cluster:
    nodes: 3
    profile: raft-paper
    protocol: raft
    awaitLeader: false
    options:
      # Timers are effectively off, so only the steps cause messages.
      heartbeatMs: 300000
      electionTimeoutMs: { min: 600000, max: 600000 }
      clientSessions: false
  steps:
    - campaign: n1
    - wait: n1 is leader
    - expect:
        - { that: entry 1 durable on n3, under: raft }
        - { that: ballot 101 reached on n3, under: paxos }
    - partition: { links: between n1 and n3 }
    - put: { key: x, value: red, node: n1, only: true, outcome: ok }
    - kill: n1
    - wait: n1 is down
    - campaign: n3
    - expect:
        - { that: term 2 reached on n2, under: raft }
        - { that: slot 1 applied on n3, under: paxos }
    - wait: n3 is candidate or n3 is leader
    - { campaign: n2, if: no leader }
    - wait: a leader
    - expect:
        - { that: entry 3 applied on n2, under: raft }
    - end: run
  expect:
    - noFinding: true
    - leader: n2

notes:
  - after: { wait: n1 is down }
    title: The leader crashes, and n3 lags behind
    text: x=red is committed, and n1 and n2 store it. n3 was cut off from n1, and does not have it.
    highlight: [log]
  - after: { wait: n3 is candidate or n3 is leader }
    title: n3 cannot win the election
    text: n3 asks for a vote in term 2. n2 refuses, because the log of n3 is behind its own.
    highlight: [n2, n3]
  - after: { end: run }
    title: n2 leads, and sends x=red to n3
    text: n2 won term 3 with the vote of n3. It already had every committed entry, so it had nothing to fetch.
    highlight: [n2, n3]

fix:
  label: In Multi-Paxos
  text: n3 becomes the leader although it lags behind, and gets x=red from the promise of n2.
  with:
    cluster: { protocol: paxos }
    expect:
      - noFinding: true
      - leader: n3
  notes:
    - after: { wait: n1 is down }
      title: The leader crashes, and n3 lags behind
      text: x=red is chosen, and n1 and n2 store it. n3 was cut off from n1, and does not have it.
      highlight: [log]
    - after: { end: run }
      title: n3 leads, and has fetched x=red
      text: n2 promised the higher ballot without comparing logs, and reported x=red. n3 proposed that value again.
      highlight: [n2, n3]
