format: quorum-lab/experiment
version: 1
title: Failover
scenario: leader-crash
with:
  cluster: { nodes: <nodes>, profile: nomad }
  workload: { clients: 1, perSecond: 5 }
  expect: []
grid: { nodes: [3, 5] }
trials: 4
quantiles: [50]
measures: [election]
