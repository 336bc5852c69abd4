format: quorum-lab/incident
version: 1
title: 'hashicorp/raft: a stalled leader keeps sending heartbeats'
date: April 2022
story: >-
  The storage of one node of the RobustIRC network began to hang, without any read or write error. While that
  node was the leader, the cluster applied nothing and started no election. CockroachDB, in contrast, ends a
  node whose disk has stalled for 20 s.
mechanism: >-
  The leader's disk completes no write, so nothing commits. Heartbeats do not need the disk, so no follower
  starts an election.
sources:
  - title: hashicorp/raft, issue 503
    url: https://github.com/hashicorp/raft/issues/503
  - title: CockroachDB, pull request 81075
    url: https://github.com/cockroachdb/cockroach/pull/81075
established:
  - When the leader's log store hung, the followers still heard from the leader, writes timed out, and no election began.
  - CockroachDB ends a node whose disk has stalled for 20 s.
model:
  - Three nodes that imitate hashicorp/raft, with election timeouts of 1 to 2 s. The stalled write completes after 21 s, whereas the reported stall had no end.
  - >-
    The option diskStallTimeoutMs is the lab's own, modelled on CockroachDB's limit. Here the limit is 5 s, and the
    leader steps down instead of exiting.

scenario:
  cluster: { nodes: 3, profile: consul-documented }
  workload: { clients: 2, perSecond: 20 }
  patience: 2s
  steps:
    - let: { $old: leader }
    - after: 1s
      slowDisk: { node: $old, write: 21s }
      for: 20s
      as: stall
    - after: 4s
      wait: $old is leader
    - wait: stall is over
    - wait: { operations: 10 }
    - { after: 1s, end: run }
  expect:
    - writesStop: { during: stall }
    - noLeaderChange: { during: stall }
    - noFinding: true

notes:
  - after: { as: stall }
    title: The disk of $old stalls
    text: The next write to the log of the leader, $old, hangs. The disk reports no error.
    highlight: [$old]
  - after: { wait: $old is leader }
    title: The election timeout has passed, and $old still leads
    text: >-
      $old has committed nothing for about 4 s. Its heartbeats need no disk write, so they keep resetting the
      election timers of both followers.
    highlight: [$old, $old.log]
  - after: { end: run }
    title: Writes resume only when the disk recovers
    text: The two followers were healthy and formed a majority for the whole stall, but they never started an election.
    highlight: [$old]

fix:
  title: Step down when the disk stalls
  price: A stall of the disk now costs an election.
  text: >-
    With diskStallTimeoutMs, a leader watches its own disk. When a write has taken 5 s, the leader steps down
    and stops its heartbeats, and the other nodes elect a leader. The outage is shorter, but not prevented.
  with:
    cluster: { options: { diskStallTimeoutMs: 5000 } }
    expect:
      - writesGoOn: { during: stall, atLeast: 50 }
      - leaderChanges: { atLeast: 1, during: stall }
      - acknowledgedWritesLost: 0
      - noFinding: true
  edits:
    - replace: { wait: $old is leader }
      with: [{ wait: $old is follower }, { wait: leader elected }, { after: 1s, wait: { operations: 20 } }]
  notes:
    - after: { as: stall }
      title: The disk of $old stalls
      text: As before, the next write to the log of the leader, $old, hangs.
      highlight: [$old]
    - after: { wait: $old is follower }
      title: $old steps down
      text: Its write has been pending for 5 s. It sends no more heartbeats, and starts no election while the write is pending.
      highlight: [$old]
    - after: { wait: leader elected }
      let: { $new: leader }
      title: $new is elected
      text: The two nodes with working disks form a majority, so they do not need $old.
      highlight: [$new]
    - after: { wait: { operations: 20 } }
      title: Writes have resumed
      text: $new commits writes while the disk of $old is still stalled.
      highlight: [$new, $old]
