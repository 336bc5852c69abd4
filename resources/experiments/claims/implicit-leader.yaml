# yaml-language-server: $schema=../../schemas/claim.schema.json
format: quorum-lab/claim
version: 1
title: Which nodes can propose and lead
says: >-
  In Paxos, every node may propose values. In Raft, only the one leader of a term may.
where: Raft and Paxos compared
how: >-
  Five clients write to five nodes, and the experiment counts the nodes whose proposals were chosen. In a
  second experiment the leader fails, and a node that missed the latest entries starts an election.
comment: >-
  In practice, Paxos also has one leader per ballot. The real difference is which node can win. In Paxos a
  lagging node can become the leader, and first fetches what it is missing. In Raft it loses the election.

experiments:
  proposing:
    scenario:
      cluster: { nodes: 5, profile: raft-paper, protocol: <protocol> }
      steps:
        - workload: { clients: 5 }
        - wait: 100 operations acknowledged
        - end: run
    grid: { protocol: [raft, paxos, basic-paxos] }
    trials: 5
    measures: [proposers, redirections, ballotsPerDecision]
  lagging:
    scenario: lagging-node
    with: { cluster: { protocol: <protocol> } }
    grid: { protocol: [raft, paxos] }
    trials: 5
    measures: [electedBehind, bytesPerLeaderChange, lostWrites]

figures:
  - text: 'Paxos: nodes that proposed, out of five'
    at: { protocol: paxos }
    measure: proposers
    is: 5
    elseOnlyWhen: there is no stable leader, as in basic Paxos
  - text: 'Basic Paxos: nodes that proposed, out of five'
    at: { protocol: basic-paxos }
    measure: proposers
    is: 5
  - text: 'Raft: nodes that proposed, out of five'
    at: { protocol: raft }
    measure: proposers
    is: 1
  - text: 'Raft: maximum number of entries that a new leader was missing'
    of: lagging
    at: { protocol: raft }
    measure: electedBehind
    take: max
    is: 0
  - text: 'Paxos: minimum number of slots that a new leader was missing'
    of: lagging
    at: { protocol: paxos }
    measure: electedBehind
    take: min
    is: { atLeast: 1 }
  - { text: Maximum number of acknowledged writes lost, of: lagging, measure: lostWrites, take: max, is: 0 }
  - { text: Ballots or terms per committed entry, measure: ballotsPerDecision }
  - { text: Requests redirected to the leader, measure: redirections }
  - { text: Bytes sent per leader change, of: lagging, measure: bytesPerLeaderChange }
