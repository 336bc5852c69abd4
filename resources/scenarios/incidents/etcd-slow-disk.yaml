format: quorum-lab/incident
version: 1
title: 'etcd: a slow disk causes an election'
story: >-
  Users of etcd have reported several times that a cluster holds elections when the leader's disk is slow.
  According to etcd's FAQ, this behaviour is intended.
mechanism: >-
  The leader sends no heartbeats while it waits for its disk. One fsync takes longer than the election timeout,
  so the followers start an election, although the network and all processes are healthy.
sources:
  - title: The etcd FAQ, on losing the leader to disk latency
    url: https://etcd.io/docs/v3.6/faq/
  - title: etcd issue 7617; see also 7312 and 11828
    url: https://github.com/etcd-io/etcd/issues/7617
established:
  - It is intended that a leader with a slow disk loses its leadership.
  - Issues 7312 and 7617 report elections on clusters with slow disks.
model:
  - The cluster has three nodes with etcd's default timers, and the leader's disk stalls once for 2.7 seconds.
  - The length of the stall comes from issue 11828, whose report mentions no election. That cluster already had the 5-second election timeout of our fix.
realSystems: [etcd]

scenario:
  cluster: { nodes: 3, profile: etcd }
  # With few clients, all of them may block on a real etcd's database before one of them writes to its log.
  workload: { clients: 20, perSecond: 100 }
  steps:
    - { after: 1s, let: { $old: leader } }
    - { slowDisk: { node: $old, write: 2700ms }, for: 2700ms, as: stall }
    - wait: leader elected
    - wait: stall is over
    - { after: 1s, expect: [{ commitWithin: 5s }] }
    - end: run
  expect:
    - leaderChanges: { atLeast: 1 }
    - acknowledgedWritesLost: 0
    - noFinding: true
notes:
  - after: { as: stall }
    title: The disk of $old stalls
    text: >-
      The next fsync of the leader, $old, takes 2.7 seconds. It sends no heartbeats in that time, and the
      election timeout of its followers is 1 to 2 seconds.
    highlight: [$old, timer]
  - after: { wait: leader elected }
    let: { $new: leader }
    title: $new wins an election
    text: >-
      The followers cannot distinguish a leader that waits for its disk from one that has crashed. An election
      timer expired, and $new is the leader of a higher term.
    highlight: [$new]
  - after: { end: run }
    title: One slow fsync has caused an election
    text: The disk is fast again, and the cluster commits writes. No acknowledged write was lost.
    view: timeline

fix:
  title: Raise the election timeout
  text: >-
    An election timeout of 5 seconds outlasts the stall, so the leader stays. This has a price: clients wait for
    the whole stall, and a real crash takes longer to detect. Only a faster disk removes the cause.
  with:
    cluster: { options: { electionTimeoutMs: { min: 5000, max: 10000 } } }
    expect:
      - leaderChanges: { atMost: 0 }
      - acknowledgedWritesLost: 0
      - noFinding: true
  edits:
    - { replace: { wait: leader elected }, with: [] }
  notes:
    - after: { as: stall }
      title: The disk of $old stalls
      text: The heartbeats stop for 2.7 seconds again, but the followers now wait for at least 5 seconds.
      highlight: [$old, timer]
    - after: { end: run }
      title: $old is still the leader
      text: >-
        The fsync finished before an election timer expired. There was no new election, but the clients had to wait
        for the disk.
      view: timeline
