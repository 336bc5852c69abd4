format: quorum-lab/experiment
version: 1
title: New experiment
description: Measures a failover in clusters of three sizes.

# The scenario runs once per trial. <nodes> comes from the grid.
scenario:
  cluster: { nodes: <nodes>, profile: etcd }
  workload: { clients: 1, perSecond: 20 }
  steps:
    - { after: 1s to 2s, kill: leader }
    - wait: leader elected
    - wait: 2 operations acknowledged
    - end: run

grid:
  nodes: [3, 5, 7]
trials: 100
quantiles: [50, 90]
measures: [outage]
