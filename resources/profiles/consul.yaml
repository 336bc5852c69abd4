format: quorum-lab/profile
version: 1
title: Consul
description: >-
  Consul 1.20 and later, which has hashicorp/raft 1.7, with its default of five times the timers that it recommends for production: timeouts drawn
  from 5 to 10 s, PreVote, a lease of 2.5 s, two messages of at most 64 entries in flight, a snapshot every 16,384 entries with 10,240 kept.
  Heartbeats come every 500 to 1000 ms, of which this is the middle. Its leader steps down when the lease is over, the lab's after the shortest
  timeout. Before 1.20 there was no PreVote.
protocol: raft
shipped:
  source: >-
    hashicorp/raft, config.go, util.go, replication.go and net_transport.go; hashicorp/consul, agent/consul/config.go and pull request 21758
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
documented:
  source: >-
    The notes on Paxos and Raft that this lab puts to the test, on Consul: an election timeout of 1000 ms, a snapshot every 16,384 entries, strong reads at the leader. That is what it
    recommends for production. Timeouts are drawn up to twice as long and heartbeats come every 100 to 200 ms, as its Raft does
  options:
    electionTimeoutMs: { min: 1000, max: 2000 }
    heartbeatMs: 150
    checkQuorum: true
    reads: lease
    snapshotEveryEntries: 16384
