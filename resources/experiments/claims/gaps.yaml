# yaml-language-server: $schema=../../schemas/claim.schema.json
format: quorum-lab/claim
version: 1
title: Gaps in the log
says: >-
  A Paxos log can have gaps, which complicates recovery. A Raft log never has any.
where: Raft and Paxos compared
how: >-
  Eight clients write while 10% of all messages are lost, many are reordered, and the leader is killed. The
  experiment counts how often a node stores an entry without having the previous one, and how much the next
  leader has to recover. At the end, all logs must be identical.
comment: >-
  Gaps are a design choice: Paxos has none if a node accepts a slot only when it has all earlier slots
  (acceptInOrder). Entries after a gap are never applied, so clients never see one.

experiments:
  loss:
    scenario:
      cluster: { nodes: 5, profile: raft-paper, protocol: <protocol.runs>, options: <protocol.options> }
      workload: { clients: 8 }
      steps:
        - loss: { on: all, share: 10% }
        - reorder: { on: all, share: 20%, by: 5ms }
        - wait: { operations: 150 }
        - kill: leader
        - wait: leader elected
        - wait: { operations: 150 }
        - heal: all
        - wait: everybody is caught up
        - end: run
      expect: [{ logsIdentical: true }]
    grid:
      protocol:
        raft: { runs: raft, options: {} }
        paxos: { runs: paxos, options: {} }
        paxos in order: { runs: paxos, options: { acceptInOrder: true } }
    trials: 5
    measures: [logGaps, lostWrites, slotsRecovered, noOps, bytesPerLeaderChange]

figures:
  - text: 'Paxos: minimum number of log gaps'
    at: { protocol: paxos }
    measure: logGaps
    take: min
    is: { atLeast: 1 }
  - text: 'Raft: maximum number of log gaps'
    at: { protocol: raft }
    measure: logGaps
    take: max
    is: 0
  - text: 'Paxos with in-order accepts: maximum number of log gaps'
    at: { protocol: paxos in order }
    measure: logGaps
    take: max
    is: 0
  - { text: Maximum number of acknowledged writes lost, measure: lostWrites, take: max, is: 0 }
  - { text: Median number of slots that new leaders recovered, measure: slotsRecovered }
  - { text: Median number of no-op entries, measure: noOps }
  - { text: Median bytes sent per leader change, measure: bytesPerLeaderChange }
