# yaml-language-server: $schema=../../schemas/claim.schema.json
format: quorum-lab/claim
version: 1
title: Split into two and three
says: 'Minority (2 nodes): cannot achieve quorum, no writes. Majority (3 nodes): forms new leader, continues. When partition heals: minority merges state from majority.'
where: 'Failure Scenarios, Scenario 2: Network partition'
how: >-
  Five servers are parted, the leader among the two. A write to the old leader must not succeed; on the other side a new leader must be elected and
  writes go on; after healing the old leader must drop what it could not commit, and all logs must be the same.
comment: The minority merges nothing. What it could not commit is thrown away, and it takes over the majority's log.

experiments:
  split:
    scenario:
      # Each write is attempted only once, so the write to the minority is not retried on the majority.
      cluster: { nodes: 5, profile: raft-paper, options: { clientSessions: false } }
      steps:
        # Enough clients that some reach the majority. A client that contacts the minority gets no response.
        - workload: { clients: 16 }
        - wait: 20 operations acknowledged
        - let: { $old: leader, $companion: follower }
        - partition: { groups: [[$old, $companion], [rest]] }
          as: cut
        - put: { key: split, value: minority, node: $old, outcome: unknown }
        - expect:
            - that: $old is leader
            - writesGoOn: { for: 1s, atLeast: 20 }
        - heal: cut
        - when: $old truncates
          wait: everybody is caught up
        - end: run
      expect:
        - logsIdentical: true
    trials: 20
    measures: [lostWrites]

figures:
  - text: Acknowledged writes lost, most
    measure: lostWrites
    take: max
    is: 0
