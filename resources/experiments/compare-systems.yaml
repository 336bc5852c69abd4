# yaml-language-server: $schema=../schemas/experiment.schema.json
format: quorum-lab/experiment
version: 1
title: Systems compared
description: >-
  Measures how long clients wait during a failover, using the timers of six systems. The leader of three
  nodes is killed at a random point in its heartbeat interval. A configuration such as
  etcd-documented replaces the system's real defaults with commonly claimed values, which do not come from
  the vendor's documentation. By default, all trials run the lab's own Raft with those
  timers and options. There are no writes before the crash, because every entry resets the election timer just
  as a heartbeat does.

scenario:
  cluster: { nodes: 3, profile: <system> }
  steps:
    - wait: everybody is caught up
    - after: 2 to 3 heartbeats
      kill: leader
    - workload: { clients: 4 }
    - wait: 1 operations acknowledged
      within: 5m
    - end: run

grid:
  system:
    - raft-paper
    - raft-paper-documented
    - etcd
    - etcd-documented
    - cockroachdb
    - cockroachdb-documented
    - tikv
    - tikv-documented
    - consul
    - consul-documented
    - influxdb
    - influxdb-documented

trials: 100
measures: [outage, election, detection, campaign, firstCommit, splitVotes]
