format: quorum-lab/experiment
version: 1
title: A rate across a delay
scenario:
  cluster: { nodes: 3, profile: etcd }
  workload: { perSecond: 100 }
  steps: [{ delay: { on: all, by: 100ms } }, { after: 2s, end: run }]
trials: 2
quantiles: [50]
measures: [commitLatency]
traces: none
