# yaml-language-server: $schema=../schemas/experiment.schema.json
format: quorum-lab/experiment
version: 1
title: Raft and Paxos
description: >-
  Compares the cost of a command and of a failover, using the same steps, timers and seeds. One client writes,
  and no messages are lost. With a stable leader, Raft and Paxos cost the same. In the variant "paxos,
  everybody learns", every acceptor notifies every other node of each value that it accepts, which gives the
  O(N²) message count found in textbooks.

scenario:
  cluster: { nodes: <nodes>, profile: raft-paper, protocol: <protocol.runs>, options: <protocol.options> }
  steps:
    - workload: { clients: 1 }
    - wait: 100 operations acknowledged
    - after: 0 to 1 heartbeats
      kill: <protocol.lost>
    - wait: 2 operations acknowledged
    - workload: { clients: 0 }
    - after: 2 heartbeats
      end: run

grid:
  # Five nodes come first, because the window initially shows the first configurations: all protocols on five
  # nodes.
  nodes: [5, 3, 7, 9]
  protocol:
    raft: { runs: raft, lost: leader, options: {} }
    paxos: { runs: paxos, lost: leader, options: {} }
    # Basic Paxos has no leader, so n1 handles the client's commands.
    basic-paxos: { runs: basic-paxos, lost: n1, options: {} }
    paxos, everybody learns: { runs: paxos, lost: leader, options: { learning: everybody } }

trials: 20
quantiles: [50, 90]
measures:
  - messagesPerCommand
  - bytesPerCommand
  - commitRoundTrips
  - syncsPerDecision
  - outage
  - messagesPerLeaderChange
  - bytesPerLeaderChange
  - electedBehind
  - slotsRecovered
  - noOps
  - proposers
  - ballotsPerDecision
