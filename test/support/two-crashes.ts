/** A small scenario for the tests and the benchmark of the editor. */
export const TWO_CRASHES = `format: quorum-lab/scenario
version: 1
title: Two crashes in a row
cluster: { nodes: 5, profile: etcd }
workload: { clients: 4, perSecond: 20 }

steps:
  - { after: 2s, kill: leader }
  - wait: leader elected
  - { after: 2s, kill: leader }
  - wait: leader elected
  - { after: 3s, restart: all }
  - { after: 1s, end: run }
expect:
  - acknowledgedWritesLost: 0
`;
