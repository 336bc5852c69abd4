# yaml-language-server: $schema=../../schemas/experiment.schema.json
format: quorum-lab/experiment
version: 1
title: 'Calibration: etcd writes across zones'
description: >-
  The lab cannot choose the leader of a real etcd, so every node is equally far from the others and from the
  clients. The clients write to the leader.
scenario:
  cluster:
    nodes: 3
    profile: etcd
    zones:
      nodes: { a: 1, b: 1, c: 1, office: 0 }
      roundTrips:
        a: { b: <trips.members>, c: <trips.members>, office: <trips.clients> }
        b: { c: <trips.members>, office: <trips.clients> }
        c: { office: <trips.clients> }
      clients: office
  workload: { clients: 4, perSecond: 20, sendTo: leader }
  steps:
    - after: 3s
      end: run
grid:
  trips:
    near-clients: { members: 40ms, clients: 2ms }
    far-clients: { members: 20ms, clients: 80ms }
trials: 30
quantiles: [50]
measures: [commitLatency]
traces: none
