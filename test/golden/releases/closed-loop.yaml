format: quorum-lab/experiment
version: 1
title: A closed loop
scenario:
  cluster: { nodes: 3, profile: raft-paper }
  workload: { clients: 1 }
  steps: [{ after: 100ms, end: run }]
trials: 2
quantiles: [50]
measures: [commitLatency, commitLatencyP99, throughput, unavailable]
traces: none
