# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A crash while applying
group: Planted bugs
description: >-
  n2 crashes while it stores the result of applying an entry. It restarts, becomes the leader, and serves a
  read of that key. Look at the applied index that it reports, and at the value that it returns.
bug: applied-not-atomic

cluster:
  nodes: 3
  profile: raft-paper
  awaitLeader: false
  options:
    electionTimeoutMs: { min: 600000, max: 600000 }
    # With no initial no-op, the write is the first entry to apply.
    termStartNoOp: false
    clientSessions: false

engines: [process]

steps:
  - kill: { node: n2, at: apply-in-write }
  - campaign: n1
  - wait: n1 is leader
  - put: { key: x, value: 1, outcome: ok }
  - wait: n2 is down
  - restart: n2
  - wait: everybody is connected
  - campaign: n2
  - wait: n2 is leader
  - get: { key: x, node: n2 }
  - end: run

expect:
  - finding: lease-and-read-index
