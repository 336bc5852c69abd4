# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Figure 7 of the Raft paper
group: Logs
description: >-
  Starts from the seven logs of Figure 7. Look at the logs before the last election: n1 is the leader at the top of the figure, and n2 to n7 are (a) to (f). Then n1 is elected, and all other
  logs converge to its log.

cluster:
  logs:
    n1: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6]
    n2: [1, 1, 1, 4, 4, 5, 5, 6, 6]
    n3: [1, 1, 1, 4]
    n4: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]
    n5: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7]
    n6: [1, 1, 1, 4, 4, 4, 4]
    n7: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]

steps:
  # The leader at the top of the figure is elected.
  - after: 1s
    campaign: n1
  - wait: n1 is leader
  - put: { key: n, value: 8, node: n1, outcome: ok }
  - wait: entry 11 committed everywhere
  - expect:
      - log: { node: n3, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8] }
      - log: { node: n7, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8] }
  - end: run

expect:
  - logsIdentical: true
  - acknowledgedWritesLost: 0
  - noFinding: true
