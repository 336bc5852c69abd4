# The scenario `leader-crash` with clients at full speed.
format: quorum-lab/scenario
version: 1
title: Leader crash at full speed
cluster: { nodes: 5, profile: raft-paper }
workload: { clients: 8 }
steps:
  - { after: 2s, kill: leader }
  - { after: 2s, restart: killed }
  - { after: 2s, end: run }
expect: [{ newLeaderWithin: 2s }, { acknowledgedWritesLost: 0 }]
