# yaml-language-server: $schema=../schemas/exercise.schema.json
format: quorum-lab/exercise
version: 1
title: One range of a thousand
group: Reads, snapshots and members
order: 121
minutes: 10
summary: Take one key range of a database in three regions, move its leader, and remove its regions.
goal: Each range has its own leader and its own quorum, so a failure stops only some of the ranges.
misconception: A database with many ranges is available as long as most of its nodes are up.
source: CockroachDB manual, Replication Layer; the scenario two-nodes-lost-in-many-ranges

setup:
  cluster:
    nodes: 3
    profile: workshop
    awaitLeader: false
    zones:
      nodes: { virginia: [n1], ireland: [n2], tokyo: [n3] }
      roundTrips:
        virginia: { ireland: 76ms, tokyo: 153ms }
        ireland: { tokyo: 218ms }
      clients: virginia
  workload: { clients: 4, perSecond: 10 }
  patience: 5m
  steps:
    - wait: a leader
    - transfer: n3

tools: [transfer, kill, restart]

questions:
  - id: regions
    ask: >-
      A database has nine nodes and 1,000 key ranges. You see one range, which has a replica on n1, n2 and n3.
      The other six nodes stay up. How many of these three must be down before writes to this range stop?
    choices:
      - { say: One }
      - { say: Two, when: nobody is answered, while: 2 nodes are down, for: 5s }
      - { say: Three }

objectives:
  - id: near
    text: The clients are in Virginia and the leader is in Tokyo. Transfer leadership to the node in Virginia.
    moments:
      - { did: { transfer: n1 } }
      - { when: n1 is leader }
      - { when: 10 operations acknowledged, while: n1 is leader }
  - id: one-lost
    text: Kill the leader, and watch whether writes resume.
    moments:
      - { did: { kill: leader } }
      - { when: 1 node is down }
      - { when: leader elected, while: 1 node is down }
      - { when: 10 operations acknowledged, while: 1 node is down }
  - id: two-lost
    text: Kill a second node, which leaves seven of the nine up. Watch whether this range still responds.
    moments:
      - { did: kill }
      - { when: 2 nodes are down }
      - { when: nobody is answered, while: 2 nodes are down, for: 6s }

hints:
  - The label above each node is its region. A write travels from the client to the leader, and then to a follower.
  - After you kill the leader, wait until writes have resumed before you kill another node.
  - Transfer leadership to n1. Kill n1 and wait for a new leader. Then kill n2 and wait ten seconds.

explain: |
  CockroachDB and TiKV run one Raft group for each key range. With the leader in Tokyo, a write needed two
  round trips to Virginia. With the leader in Virginia, it needed one round trip to Ireland. When a node fails,
  only the ranges that it led hold an election. A range stops when two of its own three replicas are down,
  however many other nodes are up. The scenario “Two nodes lost in many ranges” shows all 1,000 ranges.

quiz:
  ask: >-
    Each of three regions has three nodes, and every range has one replica in each region. The ranges are spread
    evenly over the nodes. One node in Virginia and one in Ireland fail. Which ranges lose their quorum?
  choices:
    - say: None of the ranges
      why: Seven nodes are a majority of the cluster, but each range counts only its own three replicas.
    - say: About one range in nine
      right: true
      why: A third of the ranges use the failed node in Virginia, and a third of those also use the one in Ireland.
    - say: About five ranges in nine
      why: That many ranges lose at least one replica. A range with two replicas left still has a quorum.
    - say: All of the ranges
      why: Most ranges keep their replicas in Virginia and Ireland on nodes that are still up.

solution:
  - transfer: n1
  - wait: 15 operations acknowledged
  - kill: n1
  - wait: leader elected
  - wait: 15 operations acknowledged
  - kill: n2
  - { after: 10s, say: The range has lost its quorum }

decoys:
  - name: Leadership goes to Ireland
    unmet: [near, one-lost, two-lost]
    steps:
      - transfer: n2
      - wait: 15 operations acknowledged
      - kill: n2
      - { after: 10s, say: The leader was never in Virginia }
  - name: Only followers are killed
    unmet: [one-lost, two-lost]
    steps:
      - transfer: n1
      - wait: 15 operations acknowledged
      - kill: n3
      - { after: 5s, kill: n2 }
      - { after: 10s, say: The range never had to replace its leader }
