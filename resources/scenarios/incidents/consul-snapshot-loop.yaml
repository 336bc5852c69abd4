format: quorum-lab/incident
version: 1
title: 'Consul: the snapshot loop'
date: 2019 and 2021
story: >-
  A Consul server that falls too far behind receives a snapshot from the leader. An issue of January 2021
  describes how this fails with a large snapshot and many writes: the server needs one snapshot after another,
  and never catches up. Consul takes a snapshot about every 16,000 entries, and then keeps about 10,000 in its
  log.
mechanism: >-
  While the follower restores a snapshot, the leader compacts the entries that follow that snapshot. The
  follower then needs another snapshot.
sources:
  - title: Consul, issue 9609
    url: https://github.com/hashicorp/consul/issues/9609
  - title: Consul, pull request 6186
    url: https://github.com/hashicorp/consul/pull/6186
established:
  - Consul takes a snapshot about every 16,000 entries, and then keeps about 10,000 entries in its log.
  - Catching up relies on sending and restoring a snapshot in less time than the cluster needs to write that many entries.
  - The remedy is to keep more entries, with raft_trailing_logs.
model:
  - >-
    The numbers are scaled down. The leader takes a snapshot every 16 entries and keeps 10, and clients write 20
    entries per second.
  - The snapshot is small, and the fault slow-restore makes each restore take 3 s.
  - The option snapshotKeepEntries represents raft_trailing_logs, and the lab changes it without a restart.

scenario:
  cluster:
    nodes: 3
    profile: consul
    options: { snapshotEveryEntries: 16, snapshotKeepEntries: 10 }
  workload: { clients: 10, perSecond: 20 }
  steps:
    - let: { $leader: leader, $late: follower }
    - slowRestore: { node: $late, by: 3s }
    - kill: $late
    - wait: { operations: 60 }
    - restart: $late
    - wait: snapshot installed on $late
    - after: 2500ms
      wait: $late needs a snapshot
    - after: 15s
      end: run
  expect:
    - snapshotsInstalled: { atLeast: 5 }
    - that: $late needs a snapshot
    - noFinding: true

notes:
  - after: { restart: $late }
    title: $late restarts and is far behind
    text: The leader, $leader, has already compacted the entries that $late lacks, so it must send a snapshot.
    highlight: [$late, $leader.log]
  - after: { wait: snapshot installed on $late }
    title: $late begins to restore the snapshot
    text: The restore takes 3 s. Meanwhile, the other two nodes keep committing writes and taking snapshots.
    highlight: [$late]
  - after: { wait: $late needs a snapshot }
    title: The snapshot is already too old
    text: $leader keeps only 10 entries behind its latest snapshot, and has compacted the entries that $late needs next.
    highlight: [$late.log, $leader.log]
  - after: { end: run }
    title: $late is still restoring snapshots
    text: >-
      $late has installed at least five snapshots, and each was too old when its restore ended. Clients are served,
      but the cluster depends on both other nodes.
    highlight: [$late]

fix:
  title: Keep more entries in the log
  price: The longer log needs more disk space.
  text: >-
    The leader keeps more entries than the clients write during one restore. The follower needs one more
    snapshot, because compacted entries do not come back, and then catches up from the log.
  with:
    expect:
      - snapshotsInstalled: { atLeast: 1, atMost: 3 }
      - logsIdentical: true
      - noFinding: true
  edits:
    - after: { wait: $late needs a snapshot }
      insert:
        - { after: 100ms, options: { snapshotKeepEntries: 1000 } }
        - wait: { caughtUp: $late }
        - wait: $late is caught up
    - { replace: { end: run }, with: [{ after: 11s, end: run }] }
  notes:
    - after: { wait: $late needs a snapshot }
      title: The first snapshot is too old
      text: As before, $leader has compacted the entries that $late needs after its restore.
      highlight: [$late.log, $leader.log]
    - after: { options: { snapshotKeepEntries: 1000 } }
      title: An operator makes the nodes keep 1,000 entries
      text: Clients write about 60 entries during a restore, so the log of $leader will still continue from the next snapshot.
      highlight: [$leader.log]
    - after: { wait: { caughtUp: $late } }
      title: $late has restored a snapshot that is recent enough
      text: >-
        This restore was just as slow, so $late is behind again. But this time, $leader still has the entries that
        follow the snapshot.
      highlight: [$late.log]
    - after: { wait: $late is caught up }
      title: $late has caught up from the log
      text: $leader has sent the missing entries, and no further snapshot. The loop has ended.
      highlight: [$late.log, $leader.log]
