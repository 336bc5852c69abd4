format: quorum-lab/experiment
version: 1
title: Crashes
scenario:
  title: A crash
  description: The leader is killed.
  cluster: { nodes: <nodes>, profile: raft-paper }
  steps:
    - { after: 100ms, kill: leader }
    - { wait: leader elected }
    - { end: run }
grid: { nodes: [3, 5] }
engine: simulation
trials: 4
quantiles: [50]
measures: [election, splitVotes]
