# yaml-language-server: $schema=../../schemas/claim.schema.json
format: quorum-lab/claim
version: 1
title: Failures that a cluster tolerates
says: >-
  A cluster of N nodes survives up to f = ⌊(N-1)/2⌋ failed nodes.
where: Failures
how: >-
  Nodes are killed one after another while a client writes. Writes must continue after each of the first f
  kills, and stop after one more. When all nodes are back, writes must resume and the log must contain every
  acknowledged write.
comment: >-
  The claim is about crashes, which are not Byzantine failures: a crashed node is silent, whereas a
  Byzantine node may lie. Raft and Paxos tolerate ⌊(N-1)/2⌋ crashes and no Byzantine failures. Tolerating f
  Byzantine nodes takes a different protocol and 3f + 1 nodes. Paxos also allows flexible quorums: if more
  nodes must promise, fewer need to accept (see the quorums option).

experiments:
  failures:
    scenario:
      cluster: { nodes: <servers.nodes>, profile: raft-paper, protocol: <protocol> }
      workload: { clients: 1 }
      steps:
        - wait: 20 operations acknowledged
        - repeat:
            times: <servers.tolerated>
            steps:
              - kill: random
              - expect: [{ commitWithin: 10s }]
        - kill: random
        - expect: [{ writesStop: 1s }]
        - heal: all
        - expect: [{ commitWithin: 10s }]
        - wait: everybody is caught up
        - end: run
    grid:
      protocol: [raft, paxos, basic-paxos]
      servers:
        3: { nodes: 3, tolerated: 1 }
        5: { nodes: 5, tolerated: 2 }
        7: { nodes: 7, tolerated: 3 }
        9: { nodes: 9, tolerated: 4 }
    trials: 3
    measures: [toleratedFailures, lostWrites]

figures:
  - text: Nodes down while writes continued, maximum
    measure: toleratedFailures
    take: max
    is: <servers.tolerated>
  - text: Nodes down while writes continued, minimum
    measure: toleratedFailures
    take: min
    is: <servers.tolerated>
  - text: Maximum number of acknowledged writes lost
    measure: lostWrites
    take: max
    is: 0
