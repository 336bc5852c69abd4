# yaml-language-server: $schema=../../schemas/claim.schema.json
format: quorum-lab/claim
version: 1
title: etcd
says: >-
  etcd acknowledges a write once a majority has it. With an election timeout of 1,000 ms and a heartbeat every
  150 to 300 ms, it replaces a failed leader in about 1.5 s or less.
where: Real systems
how: >-
  The lab's Raft runs with etcd's timers and options. The leader of three nodes is killed at a random point
  in its heartbeat interval. Write latency is also measured with all three nodes up and with one follower
  down.
comment: >-
  etcd's default heartbeat interval is 100 ms, not 150 to 300 ms, and each election timeout is random between
  1 and 2 s. Two surviving nodes need a median of about 1.1 s, and up to 2 s even without a split vote.
system:
  id: etcd
  trials: 5
  with: { patience: 250ms }
  comment: >-
    Clients give up on a request after 250 ms, which can add that much to their wait. Otherwise a write that
    a follower forwarded to the dead leader would wait for etcd's own request timeout of 7 s.

experiments:
  crash:
    engine: process
    scenario: &crash
      cluster: { nodes: 3, profile: etcd }
      steps:
        - wait: everybody is caught up
        - after: 2 to 3 heartbeats
          kill: leader
        - workload: { clients: 4 }
        - wait: 1 operations acknowledged
        - end: run
    trials: 20
    measures: [outage, election, detection, campaign]
  documented:
    scenario: *crash
    with: { cluster: { profile: etcd-documented } }
    trials: 50
    measures: [outage, election]
  majority:
    scenario:
      cluster: { nodes: 3, profile: etcd }
      steps:
        - parallel: <follower>
        - workload: { clients: 4 }
        - wait: { operations: 200 }
        - end: run
    grid: { follower: { alive: [[wait: a leader]], dead: [[kill: follower]] } }
    trials: 10
    measures: [commitLatency]

figures:
  - text: Median time until a request succeeds
    of: crash
    measure: outage
    is: { atMost: 1500 }
  - text: Crashes after which a request succeeds within 1.5 s
    of: crash
    measure: outage
    shareWithin: { atMost: 1500 }
    is: { atLeast: 90 }
    elseOnlyWhen: one of the surviving nodes picks a timeout in the lower half of its range
  - { text: Median time to elect a new leader, of: crash, measure: election }
  - {
      text: 'Median time until a request succeeds, with the claimed heartbeat interval',
      of: documented,
      measure: outage,
    }
  - text: Write latency with one follower down
    of: majority
    measure: commitLatency
    timesThat: { follower: alive }
    is: { atMost: 1.2 }
