# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A write and a power failure
group: Planted bugs
description: >-
  n2 loses power while it writes an entry from n1. Then n1 crashes too, and n2 and n3 continue. Look at when
  n2 acknowledges the entry, and whether it still has the entry afterwards.
bug: ack-before-durable

cluster:
  nodes: 3
  profile: raft-paper
  awaitLeader: false
  options:
    electionTimeoutMs: { min: 600000, max: 600000 }
    # With no initial no-op, the write is the first entry under every protocol.
    termStartNoOp: false
    clientSessions: false

steps:
  - partition: { isolate: n3 }
    as: cut
  - campaign: n1
  - wait: n1 is leader
  # The node loses power right after its next disk write, and that write is lost.
  - powerLoss: { node: n2, kept: 0 }
  - put: { key: x, value: 1, node: n1, awaited: false }
  - wait: n2 is down
  # n1 answers this read only after it has processed the reply from n2.
  - get: { key: x, read: stale, node: n1 }

  - kill: n1
  - heal: cut
  - restart: n2
  - wait: everybody is connected
  - campaign: n2
  - wait: n2 is leader
  - get: { key: x, node: n2 }
  - end: run

expect:
  - { finding: committed-is-durable, under: raft }
  - { finding: learned-was-chosen, under: paxos }
