# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A read from the old leader
group: Planted bugs
description: >-
  The old leader, n1, is isolated. n2 is now the leader and has committed a write. A client reads from n1,
  which knows nothing about this. Look at which nodes n1 contacts before it answers.
bug: stale-read

cluster:
  nodes: 3
  profile: raft-paper
  awaitLeader: false
  options:
    electionTimeoutMs: { min: 600000, max: 600000 }

steps:
  - campaign: n1
  - wait: n1 is leader
  - put: { key: colour, value: red, outcome: ok }
  - get: { key: colour, read: read-index, node: n1, value: red }
  - partition: { isolate: n1 }
  - campaign: n2
  - wait: n2 is leader
  - put: { key: colour, value: blue, node: n2, outcome: ok }
  # A client that gets no timely response from n1 tries the other nodes.
  - repeat:
      times: 5
      steps:
        - get: { key: colour, read: read-index, node: n1 }
  - end: run

expect:
  - finding: lease-and-read-index
