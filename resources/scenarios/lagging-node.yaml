# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A lagging node starts an election
group: Elections
description: >-
  n3 has missed the entries that n1 and n2 committed. Then the leader, n1, crashes, and n3 starts an election
  first. In Raft it cannot win, because its log is too short, so n2 becomes the leader. In Paxos it wins and
  fetches the missing entries from n2. Run the scenario with each protocol and compare.

cluster:
  nodes: 3
  profile: raft-paper
  awaitLeader: false
  options:
    # Election timers are effectively off, so only the steps start elections.
    electionTimeoutMs: { min: 600000, max: 600000 }

steps:
  - campaign: n1
  - wait: n1 is leader
  - put: { key: colour, value: red, outcome: ok }
  - wait: everybody is caught up
  - partition: { isolate: n3 }
    as: cut
  - repeat:
      times: 20
      steps:
        - put: { key: colour, value: green, outcome: ok }
  - put: { key: colour, value: blue, outcome: ok }
  - wait: n2 is caught up

  - kill: n1
  - heal: cut
  - campaign: n3
  - expect:
      - { that: n3 is leader, under: paxos }
      - { noLeader: 1s, under: raft }

  # Any node without a leader now times out. In Paxos, all nodes already follow n3.
  - options: { electionTimeoutMs: { min: 1000, max: 1500 } }
  - wait: a leader
  - expect:
      - { leader: n3, under: paxos }
      - { leader: n2, under: raft }
  - get: { key: colour, value: blue }
  - put: { key: colour, value: white, outcome: ok }
  - restart: n1
  - wait: everybody is caught up
  - end: run

expect:
  - acknowledgedWritesLost: 0
  - logsIdentical: true
  - noFinding: true
