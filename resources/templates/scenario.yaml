format: quorum-lab/scenario
version: 1
title: New scenario
cluster: { nodes: 5, profile: etcd }
workload: { perSecond: 20 }

# Each step waits for the previous one.
steps:
  - { after: 2s, kill: leader }
  - wait: leader elected
  - { after: 2s, restart: killed }

expect:
  - acknowledgedWritesLost: 0
