format: quorum-lab/experiment
version: 1
title: Throughput
scenario:
  cluster: { nodes: 3, profile: raft-paper }
  workload: { clients: 2, perSecond: 20 }
  steps: [{ after: 2s, end: run }]
trials: 4
quantiles: [50]
measures: [throughput]
traces: none
