# yaml-language-server: $schema=../schemas/exercise.schema.json
format: quorum-lab/exercise
version: 1
title: Why a majority matters
group: Leaders and majorities
order: 20
minutes: 8
summary: Kill nodes one by one to find out when writes stop.
goal: A five-node cluster keeps working with two nodes down, and stops with three.
misconception: All nodes must agree, or a single surviving node is enough.
source: Raft §2, §5.3

setup:
  cluster: { nodes: 5, profile: workshop }
  workload: { clients: 4, perSecond: 20 }
  patience: 5m

tools: [kill, restart]

questions:
  - id: how-many
    ask: You kill the nodes one after another. How many must be down before writes stop?
    choices:
      - { say: One }
      - { say: Two }
      - { say: Three, when: nobody is answered, while: 3 nodes are down, for: 5s }
      - { say: Four }

objectives:
  - id: two-dead
    text: Kill two nodes, and watch whether writes continue.
    moments:
      - { did: kill }
      - { when: 2 nodes are down }
      - { when: 40 operations acknowledged, while: 2 nodes are down }
  - id: three-dead
    text: Kill a third node, and watch whether the clients still get responses.
    moments:
      - { did: kill }
      - { when: 3 nodes are down }
      - { when: nobody is answered, while: 3 nodes are down, for: 6s }
  - id: one-back
    text: Restart any one of the three nodes, and watch the writes.
    moments:
      - { did: restart }
      - { when: 2 nodes are down }
      - { when: 20 operations acknowledged, while: 2 nodes are down }

hints:
  - Watch the nodes' logs. Their squares fill in only while writes are committed.
  - After each kill, wait five seconds in case the other nodes have to elect a leader.
  - >-
    Kill three nodes one by one, with a pause after the second. Wait until the lesson moves on, then
    restart any of them.

explain: |
  A write is committed once three of the five nodes have it on disk. This majority is called a quorum. With
  two nodes down, three remain, which is just enough. With three down there is no quorum, so no write can be
  acknowledged. Any two majorities share at least one node, so each majority knows what the previous one
  committed.

quiz:
  ask: >-
    A partition splits a seven-node cluster into three groups of three, two and two nodes. All nodes keep
    running. Which group can commit writes?
  choices:
    - say: The group of three nodes
      why: Being the largest group is not enough. A majority is counted among all seven nodes.
    - say: The group with the leader
      why: A leader cannot commit on its own authority. Count how many nodes can store its writes.
    - say: None of the three groups
      right: true
      why: >-
        A write needs four of the seven nodes, and no group has four. Unreachable nodes help no more than
        crashed ones.
    - say: Each group on its own
      why: The groups would then commit conflicting writes. The majority rule exists to prevent that.

solution:
  - kill: n5
  - after: 2s
    kill: n4
  - wait: 45 operations acknowledged
  - kill: n3
  - after: 8s
    restart: n4
  - wait: 25 operations acknowledged

decoys:
  - name: Three nodes are killed at once
    unmet: [two-dead, three-dead, one-back]
    steps:
      - kill: n5
      - kill: n4
      - kill: n3
      - after: 10s
        restart: n5
      - wait: 25 operations acknowledged
  - name: Only one node is killed
    unmet: [two-dead, three-dead, one-back]
    steps:
      - kill: n5
      - { after: 20s, say: Four nodes remain }
