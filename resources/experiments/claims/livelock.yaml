# yaml-language-server: $schema=../../schemas/claim.schema.json
format: quorum-lab/claim
version: 1
title: Liveness
says: >-
  Paxos needs an elected leader to be sure of progress. Progress is simpler in Raft, which has a leader by
  design.
where: Raft and Paxos compared
how: >-
  Two basic Paxos nodes, 10 ms apart, propose at the same time and have one second to choose a value, with
  and without random backoff. In a second experiment the leader of five nodes is killed, with random
  election timeouts of 150 to 300 ms and with a fixed timeout of 150 ms.
comment: >-
  Basic Paxos needs random backoff for the same reason that Raft needs random election timeouts. Paxos elects
  a leader even when all timeouts are equal, because the higher of two ballots wins.

experiments:
  duel:
    scenario:
      cluster: { nodes: 3, profile: raft-paper, protocol: basic-paxos, options: { backOffMs: <pause> } }
      steps:
        - delay: { on: all, by: 10ms }
        - parallel:
            - - put: { key: x, value: 1, node: n1, awaited: false }
            - - put: { key: x, value: 2, node: n2, awaited: false }
        - after: 1s
          end: run
    grid: { pause: { none: 0, random: 50 } }
    trials: 50
    measures: [outage]
  split-votes:
    scenario:
      cluster: { nodes: 5, profile: raft-paper, protocol: <protocol> }
      steps:
        - delay: { on: all, by: { uniform: { min: 1ms, max: 5ms } } }
        - options: <timeouts>
        - after: 2 to 3 heartbeats
          kill: leader
        - wait: leader elected
          within: 10s
        - end: run
    grid:
      protocol: [raft, paxos]
      timeouts:
        random: { electionTimeoutMs: { min: 150, max: 300 } }
        equal: { electionTimeoutMs: { min: 150, max: 150 } }
    trials: 50
    measures: [election, splitVotes]

figures:
  - text: Duels with a value chosen within one second, with random backoff
    of: duel
    at: { pause: random }
    measure: outage
    shareWithin: { atMost: 1000 }
    is: { atLeast: 99 }
  - text: Duels with a value chosen within one second, without backoff
    of: duel
    at: { pause: none }
    measure: outage
    shareWithin: { atMost: 1000 }
    is: { atMost: 50 }
  - text: Elections completed within one second, with random timeouts
    of: split-votes
    at: { timeouts: random }
    measure: election
    shareWithin: { atMost: 1000 }
    is: { atLeast: 99 }
  - text: Elections completed within one second, with equal timeouts
    of: split-votes
    at: { timeouts: equal }
    measure: election
    shareWithin: { atMost: 1000 }
  - {
      text: Mean number of terms or ballots with a split vote,
      of: split-votes,
      measure: splitVotes,
      take: mean,
    }
