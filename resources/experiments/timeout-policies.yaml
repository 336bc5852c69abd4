# yaml-language-server: $schema=../schemas/experiment.schema.json
format: quorum-lab/experiment
version: 1
title: Timeout policies
description: >-
  Compares the standard election timeout with a shorter timeout for candidates, with binary exponential
  backoff, and with both.
  The policies are those of Howard, Schwarzkopf, Madhavapeddy and Crowcroft, "Raft Refloated: Do We Have
  Consensus?" (2015). These settings come from the authors' simulator (heidihoward/ocaml-raft,
  lib/config.ml): five nodes of which three may win, timeouts of 150 to 155 ms, a candidate timeout of 23 to
  46 ms, normally distributed delays with a mean of 5 ms and a deviation of 3 ms, and a crash at a random
  point in a heartbeat interval of 75 ms. The rest is assumed. The crashed leader stays down, whereas all five
  of their nodes vote. A node keeps its candidate timeout until it knows a leader, and doubles it after
  every failed election, whereas theirs doubles it only if a majority refused, and starts over as a follower.
  The lab's disks and links add about 1.5 ms. In the authors' data (heidihoward/ocaml-raft-data), the
  medians are 460, 166, 457 and 175 ms, and the 95th percentiles are 1,310, 281, 938 and 303 ms.

scenario:
  cluster:
    nodes: 5
    profile: raft-paper
    awaitLeader: false
    # Long timeouts during the setup, so that no other node starts an election.
    options: { electionTimeoutMs: { min: 2000, max: 4000 }, heartbeatMs: 75 }
  steps:
    - campaign: n1
    - put: { key: x, value: 1, node: n1, outcome: ok }
    - wait: everybody is caught up
    # n4 and n5 miss an entry, and n1 does not find out.
    - partition: { links: [n1>n4, n1>n5] }
      as: deaf
    - put: { key: x, value: 2, node: n1, outcome: ok }
    - partition: { links: [n4>n1, n5>n1] }
    - heal: deaf
    # Heartbeats are not delayed, so that all followers start their timers together.
    - delay:
        { on: all, by: { normal: { mean: 5ms, deviation: 3ms } }, messages: [RequestVote, RequestVoteReply] }
    - after: 500ms
      options: { electionTimeoutMs: { min: 150, max: 155 }, rules: { timeout: <policy> } }
    - { after: 150ms to 225ms, kill: n1 }
    - { wait: leader elected, within: 20s }
    - end: run

# `attempt` counts a node's elections since it last knew a leader.
grid:
  policy:
    standard: 'minMs + (maxMs - minMs) * random'
    candidate timeout: 'attempt == 0 ? minMs + (maxMs - minMs) * random : 23 + 23 * random'
    backoff: '(minMs + (maxMs - minMs) * random) * 2 ** max(attempt - 1, 0)'
    combined: 'attempt == 0 ? minMs + (maxMs - minMs) * random : (23 + 23 * random) * 2 ** (attempt - 1)'

disks: memory
trials: 1000
quantiles: [50, 95]
measures: [election, splitVotes]
names: { policy: timeout policy }
