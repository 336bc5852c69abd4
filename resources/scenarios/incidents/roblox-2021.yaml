format: quorum-lab/incident
version: 1
title: 'Roblox: a slow leader'
date: October 2021
story: >-
  Roblox was down for 73 hours, from 28 to 31 October 2021. The outage had two causes in Consul: contention in
  a new streaming feature, and leaders that were slow to write their Raft log. This entry shows only the
  second cause. BoltDB wrote a 7.8 MB list of free pages for each append of at most 16 kB, and the operators
  kept the slow nodes from staying leader.
mechanism: >-
  Every write waits for the leader's disk, but in Consul, unlike in etcd, heartbeats do not. The followers see a healthy leader, so they
  never replace it, and every client waits.
sources:
  - title: Roblox, “Roblox Return to Service”, January 2022 (a third-party copy)
    url: https://blog.haydz6.com/2022/01/roblox-return-to-service-10-28-10-31-2021
established:
  - Contention in the streaming feature raised the median latency of a write from under 300 ms to 2 s.
  - Some leaders were also slow, because BoltDB wrote a 7.8 MB list of free pages for each append of at most 16 kB.
  - The operators kept the slow nodes from staying leader.
model:
  - >-
    Five nodes with Consul's default timers, of which one has a disk that takes 2 s for each write (two syncs of 1 s). Roblox
    reported writes of 2 to 3 s on the slow leaders, and the scenario models this as disk latency. A
    client waits longer than 2 s, because its write queues behind others.
  - The lab has neither the streaming feature nor BoltDB.
  - One leadership transfer represents the operators' workaround.

scenario:
  cluster: { nodes: 5, profile: consul, options: { syncsPerAppend: 2 } }
  # Each write keeps a client busy for up to 12 s, so fewer clients could not sustain this load.
  workload: { clients: 60, perSecond: 5 }
  steps:
    - let: { $slow: leader }
    - after: 1s
      slowDisk: { node: $slow, write: 1s }
      for: 30s
      as: slow
    - after: 5s
      wait: { operations: 1 }
    - wait: slow is over
    - end: run
  expect:
    - writeLatency: { p50: { atLeast: 2s }, during: slow }
    - noLeaderChange: { during: slow }
    - noFinding: true

notes:
  - after: { as: slow }
    title: The disk of $slow becomes slow
    text: >-
      Each fsync of the leader, $slow, now takes 1 s, and a write to its log needs two. The leader writes an entry
      before it sends the entry.
    highlight: [$slow]
  - after: { wait: { operations: 1 } }
    title: Clients wait for seconds, but heartbeats are on time
    text: >-
      Each write waits for the disk of $slow. Heartbeats need no disk write, so they keep resetting the election
      timers of the followers.
    highlight: [$slow]
  - after: { wait: slow is over }
    title: $slow was never replaced
    text: >-
      For 30 s the median write took at least 2 s, although four nodes had fast disks. Raft replaces a silent
      leader, not a slow one.
    highlight: [$slow]

fix:
  title: Transfer leadership to a fast node
  price: An operator must notice the slow leader, and writes pause during the transfer.
  text: >-
    An operator moves leadership away from the slow node. A slow follower delays nothing, because the other
    nodes form a majority without it. This is a workaround: the disk is no faster.
  with:
    expect:
      - writeLatency: { p50: { atMost: 300ms }, during: slow }
      - leaderChanges: { atLeast: 1, during: slow }
      - acknowledgedWritesLost: 0
      - noFinding: true
  edits:
    - { after: { wait: { operations: 1 } }, insert: [{ transfer: follower }] }
  notes:
    - after: { as: slow }
      title: The disk of $slow becomes slow
      text: As before, each fsync of the leader, $slow, takes 1 s, and a write to its log needs two.
      highlight: [$slow]
    - after: { transfer: follower }
      let: { $new: leader }
      title: An operator has made $new the leader
      text: $new can commit with any two fast followers, so it does not wait for $slow.
      highlight: [$new, $slow]
    - after: { wait: slow is over }
      title: Writes were fast again
      text: >-
        For about 10 s, until the transfer, writes took seconds, as before. Afterwards they took milliseconds,
        although the disk of $slow was still slow.
      highlight: [$new]
