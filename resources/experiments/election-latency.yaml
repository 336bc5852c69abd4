# yaml-language-server: $schema=../schemas/experiment.schema.json
format: quorum-lab/experiment
version: 1
title: Election latency
description: >-
  Measures how long five nodes take to elect a new leader after a crash, for up to ten election timeout
  ranges with a heartbeat interval of half the minimum timeout, and overlays the published curves.
  It reproduces the setup of §9.4 of Ongaro's dissertation. The
  leader is killed at a random point in its heartbeat interval, heartbeats reach all followers at the same
  time, and two of the four followers have logs that are too short to win. The broadcast time of about 15 ms
  is injected: a vote request takes up to 4 ms, a reply takes 8 to 12 ms, and the simulated disks and links
  add about 1.5 ms. For the range 150-150, these delays are the only source of randomness.

scenario:
  cluster:
    nodes: 5
    profile: raft-paper
    awaitLeader: false
    # Long timeouts during the setup, so that no other node starts an election.
    options: { electionTimeoutMs: { min: 2000, max: 4000 }, heartbeatMs: 100 }
  steps:
    - campaign: n1
    # Warm-up: every eligible node has been leader and has voted once, because real processes are slower the
    # first time.
    - repeat: { times: 2, steps: [{ transfer: n2 }, { transfer: n3 }, { transfer: n1 }] }
    - put: { key: x, value: 1, node: n1, outcome: ok }
    - wait: everybody is caught up
    # n4 and n5 miss an entry, and n1 does not find out.
    - partition: { links: [n1>n4, n1>n5] }
      as: deaf
    - put: { key: x, value: 2, node: n1, outcome: ok }
    - partition: { links: [n4>n1, n5>n1] }
    - heal: deaf
    - delay: { on: all, by: { uniform: { min: 0ms, max: 4ms } }, messages: RequestVote }
    - delay: { on: all, by: { uniform: { min: 8ms, max: 12ms } }, messages: RequestVoteReply }
    # Kill the leader two to three heartbeats after changing the timers. On real processes, the shortest
    # timeouts would soon depose it anyway.
    - after: 500ms
      parallel:
        - - options: <range.timers>
        - - after: <range.crash>
            kill: n1
    # Virtual time in the simulation. Almost all elections without a random timeout hit this limit.
    - wait: leader elected
      within: 20s
    - end: run

grid:
  range:
    150-150: { timers: { electionTimeoutMs: { min: 150, max: 150 }, heartbeatMs: 75 }, crash: 150ms to 225ms }
    150-151: { timers: { electionTimeoutMs: { min: 150, max: 151 }, heartbeatMs: 75 }, crash: 150ms to 225ms }
    150-155: { timers: { electionTimeoutMs: { min: 150, max: 155 }, heartbeatMs: 75 }, crash: 150ms to 225ms }
    150-175: { timers: { electionTimeoutMs: { min: 150, max: 175 }, heartbeatMs: 75 }, crash: 150ms to 225ms }
    150-200: { timers: { electionTimeoutMs: { min: 150, max: 200 }, heartbeatMs: 75 }, crash: 150ms to 225ms }
    150-300: { timers: { electionTimeoutMs: { min: 150, max: 300 }, heartbeatMs: 75 }, crash: 150ms to 225ms }
    100-200: { timers: { electionTimeoutMs: { min: 100, max: 200 }, heartbeatMs: 50 }, crash: 100ms to 150ms }
    50-100: { timers: { electionTimeoutMs: { min: 50, max: 100 }, heartbeatMs: 25 }, crash: 50ms to 75ms }
    25-50: { timers: { electionTimeoutMs: { min: 25, max: 50 }, heartbeatMs: 12.5 }, crash: 25ms to 37.5ms }
    12-24: { timers: { electionTimeoutMs: { min: 12, max: 24 }, heartbeatMs: 6 }, crash: 12ms to 18ms }

# All delays are injected. Real disk latency would add to them and, with the shortest timeouts, is as long as
# the timeout itself.
disks: memory
# Too slow to run on real processes.
onlySimulated: { range: [150-150] }
trials: 1000
measures: [election, detection, campaign, splitVotes, termsWithoutLeader]
published: { curves: election-latency, by: range }
# A request takes 2 ms on average, and the candidate's disk and the link add 1 ms.
closedForm: { servers: 5, alive: 4, latencyMs: 3, timeoutMs: <range.timers.electionTimeoutMs> }
