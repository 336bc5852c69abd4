format: quorum-lab/incident
version: 1
title: 'NATS: one power failure loses acknowledged writes'
date: December 2025
story: >-
  By default, NATS JetStream 2.12.1 acknowledged writes at once and flushed them to disk every two minutes. In
  Jepsen's tests, the crash of one operating system, together with a process pause or network delays, lost
  acknowledged writes.
mechanism: >-
  A follower acknowledges an entry before it is on its disk, and forgets it in a power failure. It then forms a
  majority with a node that never had the entry.
sources:
  - title: Jepsen, “NATS 2.12.1”
    url: https://jepsen.io/analyses/nats-2.12.1
established:
  - JetStream flushed writes to disk every two minutes by default, and not before it acknowledged them.
  - A crash of one node's operating system, with pauses or network delays, lost committed writes in Jepsen's tests.
model:
  - The lab's own nodes run with etcd's timers, on disks that report an fsync without performing it.
  - Two partitions replace the pauses and delays. The order of the faults is our choice.

scenario:
  cluster: { nodes: 3, profile: etcd }
  steps:
    - transfer: n1
    - put: { key: balance, value: 0, outcome: ok }
    - wait: everybody is caught up
    - lyingDisk: all
    - { partition: { isolate: n3 }, as: lag }
    - put: { key: balance, value: 100, node: n1, outcome: ok }
    # The power fails at the next disk write of n2, which the second put causes.
    - { powerLoss: { node: n2, kept: 0 }, as: power }
    - put: { key: other, value: 1, node: n1, only: true, awaited: false, patience: 1s }
    - wait: n2 is down
    - partition: { isolate: n1 }
    - heal: lag
    - heal: power
    - wait: n2 is leader or n3 is leader
    - get: { key: balance, node: n3, value: 0 }
    - end: run
  expect:
    - finding: acknowledged-never-lost
    - finding: leader-completeness
    - finding: state-machine-safety
    - finding: lease-and-read-index
    - finding: linearizability
notes:
  - after: { put: { value: 100 } }
    title: The write balance = 100 is acknowledged
    text: >-
      n3 is cut off, so n1 and n2 are the majority. Both have the entry only in memory, because they acknowledge
      it before the fsync.
    highlight: [log]
  - after: { wait: n2 is down }
    title: n2 loses power
    text: The entry had not reached the disk of n2. Only n1 still has it.
    highlight: [n2]
  - after: { wait: n2 is leader or n3 is leader }
    let: { $new: leader }
    title: $new is elected without the write
    text: Now n1 is cut off. n2 has restarted and forms a majority with n3, and neither has the entry.
    highlight: [log]
  - after: { get: { key: balance } }
    title: A client reads balance = 0
    text: The acknowledged write is lost, although only one of three nodes lost power.
    highlight: [$new]

fix:
  title: Sync before acknowledging
  price: Each write waits for an fsync.
  text: >-
    Every node writes an entry to its disk before it acknowledges it. Any majority then contains a node that
    still has each committed entry, even after a power failure. In NATS, set sync_interval to always.
  with:
    expect: [{ acknowledgedWritesLost: 0 }, { noFinding: true }]
  edits:
    - { replace: { lyingDisk: all }, with: [] }
    - replace: { get: { key: balance } }
      with: [{ get: { key: balance, node: n3, value: 100 } }]
  notes:
    - after: { wait: n2 is down }
      title: n2 loses power
      text: This time, n2 wrote balance = 100 to its disk before it acknowledged the entry.
      highlight: [n2]
    - after: { get: { key: balance } }
      title: A client reads balance = 100
      text: n2 still had the entry after its restart. It does not vote for n3, whose log is behind, so n2 won.
      highlight: [n2.log]
