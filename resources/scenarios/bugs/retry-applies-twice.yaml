# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A lost reply
group: Planted bugs
description: >-
  A client changes a counter from 1 to 2. n1 commits the operation and crashes before it replies, so the
  client retries. Look at what happens to the operation the second time, and at the response that the client
  gets.
bug: retry-applies-twice

cluster:
  nodes: 3
  profile: raft-paper
  awaitLeader: false
  options:
    electionTimeoutMs: { min: 600000, max: 600000 }
    # With no initial no-op, the write is the first entry under every protocol.
    termStartNoOp: false

steps:
  - campaign: n1
  - wait: n1 is leader
  - put: { key: counter, value: 1, outcome: ok }
  # n1 replies only when the entry is on its own disk. The followers apply it long before that.
  - slowDisk: { node: n1, write: 10s }
  - cas: { key: counter, from: 1, to: 2, awaited: false }
  - wait: entry 2 applied on n2
  - wait: entry 2 applied on n3
  - kill: n1
  - campaign: n2
  - wait: n2 is leader
  # Entry 3 is the retried operation.
  - wait: entry 3 applied on n2
  - end: run

expect:
  - finding: exactly-once
