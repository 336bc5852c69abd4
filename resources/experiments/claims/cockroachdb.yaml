# yaml-language-server: $schema=../../schemas/claim.schema.json
format: quorum-lab/claim
version: 1
title: CockroachDB
says: >-
  A write waits for two of three replicas. Followers notice a failed leader after 150 ms without a heartbeat,
  and replace it in 300 to 500 ms.
where: Real systems
how: >-
  The lab's Raft runs with CockroachDB's real default timers and with the claimed ones. The leader of
  three nodes is killed at a random point in its heartbeat interval. Write latency is also measured with and
  without a 100 ms delay on every message of the slowest node.
comment: >-
  By default, CockroachDB uses a 500 ms tick and an election timeout of 2 to 4 s. The claimed numbers would
  hold with timers about ten times shorter.

experiments:
  crash:
    scenario:
      cluster: { nodes: 3, profile: <timers> }
      steps:
        - wait: everybody is caught up
        - after: 2 to 3 heartbeats
          kill: leader
        - workload: { clients: 4 }
        - wait: 1 operations acknowledged
        - end: run
    grid: { timers: { shipped: cockroachdb, documented: cockroachdb-documented } }
    trials: 50
    measures: [election, detection, outage]
  slowest:
    scenario:
      cluster: { nodes: 3, profile: cockroachdb, awaitLeader: false }
      steps:
        - campaign: n1
        - delay: { on: of n3, by: <replica> }
        - workload: { clients: 4 }
        - wait: { operations: 200 }
        - end: run
    grid: { replica: { well: 0ms, slow: 100ms } }
    trials: 10
    measures: [commitLatency]

figures:
  - text: Median time to elect a new leader
    of: crash
    at: { timers: shipped }
    measure: election
    is: { atMost: 500 }
  - {
      text: 'Median time to elect a new leader, with the claimed timers',
      of: crash,
      at: { timers: documented },
      measure: election,
    }
  - { text: Median time to detect the failure, of: crash, measure: detection }
  - text: Write latency with a slow follower
    of: slowest
    measure: commitLatency
    timesThat: { replica: well }
    is: { atMost: 1.2 }
