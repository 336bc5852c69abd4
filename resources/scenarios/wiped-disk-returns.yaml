# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A wiped node returns under its old name
group: Real systems
description: >-
  One follower is isolated while the other two nodes acknowledge writes. Then the leader crashes, and the
  second follower restarts with an empty disk under its old name. It has forgotten the writes, so it votes for
  the follower that never had them, and a real etcd loses them all. Raft assumes that a node keeps its disk:
  a wiped node must be removed and added again. With the system "lab", the wiped node refuses to start, and
  the cluster waits for the old leader and loses nothing.

cluster:
  nodes: 3
  profile: raft-paper
  system: etcd
  options:
    electionTimeoutMs: { min: 1000, max: 2000 }

# The simulation does not model the loss of a disk.
engines: [process]

# With this many keys, a write almost never overwrites another, so every lost write leaves a missing key.
workload: { clients: 3, perSecond: 50, keys: 1000000, valueBytes: 16 }

steps:
  # etcd 3.5 agrees on a cluster version in its first seconds. A new member refuses to join until then.
  - { after: 6s, system: etcd, say: etcd has agreed on its cluster version }
  - wait: everybody is caught up
  - let: { $old: leader, $wiped: follower }
  - partition: { groups: [[$old, $wiped], [rest]] }
    as: cut
  - put: { key: balance, value: 100, node: $old, outcome: ok }
  - wait: 50 operations acknowledged
  - kill: $old
  - wipedDisk: $wiped
  - heal: cut
  - restart: $wiped
    refused: allowed
  # Without the wiped node there is no quorum, so the lab's cluster has to wait for the old leader.
  - { system: lab, expect: [{ nodeDown: { node: $wiped } }, { noLeader: 3s }] }
  - { system: lab, restart: $old }
  - wait: a leader
  - wait: 20 operations acknowledged
  - get: { key: balance, node: leader }
  - end: run

expect:
  - { finding: acknowledged-never-lost, system: [etcd, consul, nomad] }
  - { finding: linearizability, system: [etcd, consul, nomad] }
  - { finding: leader-completeness, system: [etcd, consul, nomad] }
  - { finding: state-machine-safety, system: [etcd, consul, nomad] }
  - { acknowledgedWritesLost: 0, system: lab }
  - { noFinding: true, system: lab }
