format: quorum-lab/experiment
version: 1
title: New experiment
description: Kills the leader and measures the failover.

# The scenario runs once per trial. The grid sets <nodes> and <loss>.
scenario:
  cluster: { nodes: <nodes>, profile: etcd }
  workload: { perSecond: 20 }
  steps:
    - loss: { on: all, share: <loss> }
    - { after: 1s to 2s, kill: leader }
    - wait: leader elected
    - wait: 2 operations acknowledged
    # Optional. Without it, each trial runs a few seconds longer.
    - end: run

grid:
  nodes: [3, 5, 7]
  # Message loss. 0% means no fault.
  loss: [0%, 10%]
trials: 100
quantiles: [50, 90]
measures: [outage, election]
