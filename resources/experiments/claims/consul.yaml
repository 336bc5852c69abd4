# yaml-language-server: $schema=../../schemas/claim.schema.json
format: quorum-lab/claim
version: 1
title: Consul
says: >-
  Consul has an election timeout of 1,000 ms, and saves a snapshot after every 16,384 entries so that servers
  recover faster. A read from the leader is strongly consistent, and a read from another server is eventually
  consistent.
where: Real systems
how: >-
  The lab's Raft runs with Consul's real default timers and options, and with the claimed ones. One
  experiment kills the leader of three nodes. Another writes 17,000 entries while a follower is down, counts
  the snapshots, and measures how long the follower takes to catch up from one. A third reads locally from
  every node while other clients write.
comment: >-
  By default, Consul multiplies its timers by five, so the election timeout is 5 s. It is 1 s with the
  multiplier of 1 that Consul recommends for production, but an election takes much longer than that: a follower
  checks for its leader only once per timeout, and refuses votes until it has noticed the loss itself. With a
  multiplier of 1, the median is about 2.7 s. The PreVote of Consul 1.20 and later shortens it to 1.8 s in this
  experiment, and to 2.0 s if the leader has led for a few seconds.
system: { id: consul, trials: 5 }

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
    grid: { timers: { shipped: consul, documented: consul-documented } }
    trials: 50
    measures: [election, outage]
  snapshots:
    engine: process
    scenario:
      engines: [process]
      cluster: { nodes: 3, profile: consul }
      workload: { clients: 128, valueBytes: 16 }
      steps:
        - let: { $late: follower }
        - kill: $late
        - wait: { operations: 17000 }
          within: 3m
        - workload: { clients: 0 }
        - restart: $late
        - wait: $late is caught up
        - end: run
    trials: 2
    measures: [entriesPerSnapshot, snapshots, catchUp]
  reads:
    scenario:
      cluster: { nodes: 3, profile: consul }
      workload: { clients: 8 }
      steps:
        - wait: 20 operations acknowledged
        - put: { key: colour, value: red, outcome: ok }
        - get: { key: colour, node: leader, answer: current }
        - repeat:
            times: 50
            steps:
              - get: { key: colour, read: stale, node: n1, outcome: ok }
              - get: { key: colour, read: stale, node: n2, outcome: ok }
              - get: { key: colour, read: stale, node: n3, outcome: ok }
        - end: run
    trials: 20
    measures: [staleness]

figures:
  - text: Median time to elect a new leader
    of: crash
    at: { timers: shipped }
    measure: election
    is: { atMost: 2000 }
  - {
      text: 'Median time to elect a new leader, with a timeout of 1 to 2 s',
      of: crash,
      at: { timers: documented },
      measure: election,
    }
  - text: Entries between two snapshots
    of: snapshots
    measure: entriesPerSnapshot
    is: { atLeast: 16384, atMost: 17000 }
  - {
      text: Time for a node that missed all entries to catch up from a snapshot,
      of: snapshots,
      measure: catchUp,
    }
  - { text: 'Age of the stalest read, median of all trials', of: reads, measure: staleness }
  - { text: 'Age of the stalest read, worst trial', of: reads, measure: staleness, take: max }
