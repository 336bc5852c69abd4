format: quorum-lab/profile
version: 1
title: etcd
description: >-
  The defaults of etcd 3.6 and 3.7: a heartbeat every 100 ms, election timeouts of 1 to 2 s, PreVote,
  CheckQuorum, ReadIndex reads, up to 512 messages of at most 1 MiB in flight, and a snapshot every 10,000
  entries with 5,000 entries retained. A node sends nothing while it writes to its disk, and a leader that is
  stopped transfers its leadership first. Versions 3.2 to 3.5 took a snapshot every 100,000 entries. Up to 3.4,
  PreVote was off by default.
protocol: raft
shipped:
  source: etcd-io/etcd, server/embed/config.go, server/etcdserver/raft.go and server.go; CHANGELOG-3.5.md; pull request 15408
  options:
    electionTimeoutMs: { min: 1000, max: 2000 }
    heartbeatMs: 100
    preVote: true
    checkQuorum: true
    reads: read-index
    maxEntriesPerMessage: 10000
    maxBytesPerMessage: 1048576
    maxInflightMessages: 512
    snapshotEveryEntries: 10000
    snapshotKeepEntries: 5000
documented:
  source: >-
    A common claim, not etcd's documentation, gives an election timeout of 1,000 ms and a heartbeat interval
    of 150 to 300 ms. This profile uses the midpoint of that interval and randomizes the timeout up to twice
    its value, as etcd does
  options:
    electionTimeoutMs: { min: 1000, max: 2000 }
    heartbeatMs: 225
behaviour:
  source: etcd-io/raft, raft.go; etcd-io/etcd, server/etcdserver/raft.go and server.go
  options:
    electionTimer: ticks
    blockingDisk: true
    # Traced on the write-ahead log of etcd 3.4.23.
    syncsPerAppend: 1
    syncsPerVote: 1
    advanceOnRestart: true
    transferOnStop: true
