# yaml-language-server: $schema=../../schemas/claim.schema.json
format: quorum-lab/claim
version: 1
title: TiKV
says: >-
  TiKV keeps three or more replicas, and a large cluster works across ten or more regions.
where: Real systems
how: >-
  The lab's Raft runs with TiKV's timers and three nodes in Virginia, Ireland and Tokyo, using the measured
  delays between these regions. Write latency is measured with the leader in each region and the client next
  to the leader. A second experiment uses eight nodes in eight regions.
onlyWhen: ten regions behave like eight, the largest number measured
comment: >-
  The lab measures three and eight regions, not ten, because its clusters have at most nine nodes. A cluster
  can span these regions, but every write costs a round trip to the nearest majority.

experiments:
  regions:
    scenario:
      cluster: { nodes: 3, profile: tikv, awaitLeader: false }
      steps:
        - delay: { wan: { n1: virginia, n2: ireland, n3: tokyo } }
        - campaign: <leader>
        - wait: <leader> is leader
        - workload: { clients: 8 }
        - wait: { operations: 300 }
        - end: run
      expect: [{ noLeaderChange: 1s }]
    grid: { leader: { virginia: n1, ireland: n2, tokyo: n3 } }
    trials: 5
    measures: [commitLatency, commitLatencyP99]
  eight:
    scenario:
      cluster: { nodes: 8, profile: tikv, awaitLeader: false }
      steps:
        - delay:
            wan:
              {
                n1: virginia,
                n2: ireland,
                n3: tokyo,
                n4: oregon,
                n5: frankfurt,
                n6: singapore,
                n7: sydney,
                n8: sao-paulo,
              }
        - campaign: n1
        - wait: n1 is leader
        - workload: { clients: 8 }
        - wait: { operations: 300 }
        - end: run
      expect: [{ noLeaderChange: 1s }]
    trials: 5
    measures: [commitLatency]

figures:
  - text: Median write latency
    of: regions
    measure: commitLatency
    is: { atMost: 250 }
  - text: Write latency with eight regions and the leader in Virginia
    of: eight
    measure: commitLatency
    is: { atMost: 250 }
