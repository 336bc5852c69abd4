# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Three regions
group: Partitions
description: >-
  Five nodes run in Virginia, Ireland and Tokyo, with the measured delays between these regions. A write takes
  one round trip to the nearest majority. Watch how commit latency changes when leadership moves to Tokyo.

cluster:
  nodes: 5
  profile: etcd

workload:
  clients: 8
  perSecond: 20
  keys: 100

steps:
  - delay: { wan: { n1: virginia, n2: virginia, n3: ireland, n4: ireland, n5: tokyo } }
    as: distance
  - transfer: n1
  - expect:
      - writesGoOn: { for: 3s, atLeast: 20 }
  - transfer: n5
  - expect:
      - writesGoOn: { for: 3s, atLeast: 10 }
      - noLeaderChange: 1s
  - heal: distance
  - end: run

expect:
  - acknowledgedWritesLost: 0
  - noFinding: true
