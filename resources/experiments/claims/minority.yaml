# yaml-language-server: $schema=../../schemas/claim.schema.json
format: quorum-lab/claim
version: 1
title: A minority partition
says: >-
  If five nodes are partitioned into two and three, the two cannot write, and the three elect a leader and
  keep working. After the partition, the two catch up with the three.
where: Failures
how: >-
  Five nodes are partitioned into groups of two and three, with the leader in the minority. A write to the
  old leader must not succeed. The majority must elect a new leader and keep committing writes. After the
  partition heals, the old leader must discard its uncommitted entries, and all logs must be identical.
comment: >-
  The minority does not merge anything. It discards its uncommitted entries and copies the majority's log.

experiments:
  split:
    scenario:
      # Each write is attempted only once, so the write to the minority is not retried on the majority.
      cluster: { nodes: 5, profile: raft-paper, options: { clientSessions: false } }
      steps:
        # Enough clients that some reach the majority. A client that contacts the minority gets no response.
        - workload: { clients: 16, perSecond: 200 }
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
  - text: Maximum number of acknowledged writes lost
    measure: lostWrites
    take: max
    is: 0
