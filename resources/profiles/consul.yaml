format: quorum-lab/profile
version: 1
title: Consul
description: >-
  The defaults of Consul 1.20 and later (hashicorp/raft 1.7), whose timers are five times those recommended
  for production: election timeouts of 5 to 10 s, PreVote, a 2.5 s lease, up to two messages of at most 64
  entries in flight, and a snapshot every 16,384 entries with 10,240 entries retained. Consul sends heartbeats
  every 500 to 1,000 ms; this profile uses the midpoint. A follower checks for its leader only once per
  election timeout, and refuses votes until it has noticed the loss itself. A new server uses the WAL log store, which
  syncs once per append. Versions before 1.20 had no PreVote and used BoltDB, which syncs twice. An upgraded
  server keeps BoltDB; to model one, set syncsPerAppend to 2.
protocol: raft
shipped:
  source: >-
    hashicorp/raft, config.go, util.go, replication.go and net_transport.go; hashicorp/consul, agent/consul/config.go and server.go, and pull request 21758
  options:
    electionTimeoutMs: { min: 5000, max: 10000 }
    heartbeatMs: 750
    preVote: true
    checkQuorum: true
    reads: lease
    # Makes the lease half the minimum election timeout: (1 - 1/3) / (1 + 1/3).
    clockDriftBound: 0.33333
    maxEntriesPerMessage: 64
    maxInflightMessages: 2
    snapshotEveryEntries: 16384
    snapshotKeepEntries: 10240
    # The WAL log store, according to Consul's documentation. It was not traced.
    syncsPerAppend: 1
documented:
  source: >-
    A common claim gives Consul an election timeout of 1,000 ms, a snapshot every 16,384 entries, and strongly
    consistent reads at the leader, which matches Consul's recommendation for production. As in
    hashicorp/raft, this profile randomizes the timeout up to twice that value, and heartbeats are 100 to 200
    ms apart
  options:
    electionTimeoutMs: { min: 1000, max: 2000 }
    heartbeatMs: 150
    checkQuorum: true
    reads: lease
    snapshotEveryEntries: 16384
    # Traced on Consul 1.7.3 with the BoltDB log store.
    syncsPerAppend: 2
behaviour:
  source: hashicorp/raft, raft.go, replication.go, net_transport.go and config.go
  options:
    electionTimer: polling
    stickyUntilTimeout: true
    stepDownAfter: 0.5
    heartbeatsBypassDisk: true
    overlapPersistence: false
    # Traced on Consul 1.7.3. The WAL log store also keeps the term and the vote in BoltDB (hashicorp/raft-wal, metadb).
    syncsPerVote: 6
