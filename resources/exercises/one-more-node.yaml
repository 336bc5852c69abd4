# yaml-language-server: $schema=../schemas/exercise.schema.json
format: quorum-lab/exercise
version: 1
title: Four nodes are no safer than three
group: Reads, snapshots and members
order: 120
minutes: 10
summary: Grow a cluster from three voters to four, and test what it survives.
goal: A cluster of four voters tolerates no more failures than a cluster of three.
misconception: Every additional node lets the cluster tolerate more failures.
source: Raft §6, dissertation §4

setup:
  cluster: { nodes: 3, profile: workshop }
  workload: { clients: 4, perSecond: 20 }
  patience: 5m

tools: [add, promote, kill, restart]

questions:
  - id: deaths
    ask: >-
      A three-node cluster keeps working with one node down. You add a fourth voter. How many nodes must be
      down before writes stop?
    choices:
      - { say: One }
      - { say: Two, when: nobody is answered, while: 2 nodes are down, for: 5s }
      - { say: Three }

objectives:
  - id: grown
    text: Add a node, wait until it has caught up, and promote it to a voter.
    moments:
      - { did: add }
      - { when: n4 is caught up }
      - { did: promote }
      - { when: configuration committed }
  - id: stopped
    text: Kill two of the four nodes, one after the other, and watch whether writes continue.
    moments:
      - { did: kill }
      - { did: kill }
      - { when: 2 nodes are down }
      - { when: nobody is answered, while: 2 nodes are down, for: 6s }
  - id: again
    text: Restart one of the two nodes.
    moments:
      - { did: restart }
      - { when: 1 node is down }
      - { when: 20 operations acknowledged, while: 1 node is down }

hints:
  - How many nodes make a majority of four?
  - A new node starts as a learner, which has no vote. Promote it when its bar is full.
  - Click “Add a node”. Click n4, then Promote. Kill two nodes, wait ten seconds, and restart one of them.

explain: |
  A majority of three is two, and a majority of four is three. Both clusters therefore stop when a second node
  fails, and that is more likely with four nodes. This is why clusters have three, five or seven voters. The
  new node started as a learner because, as a voter without the log, it could only have delayed commits.

quiz:
  ask: >-
    Your cluster has five voters. It must keep working when any three nodes are down. What is the smallest
    change that achieves this?
  choices:
    - say: Add one voter
      why: Six voters have a quorum of four, but only three remain when three are down.
    - say: Add two voters
      right: true
      why: Seven voters have a quorum of four, and four remain when three are down.
    - say: Add two learners
      why: Learners do not count towards the quorum, so three of the five voters would still have to be up.
    - say: Add three voters
      why: Eight voters survive three failures, but a smaller cluster does too. An even number gains nothing.

solution:
  - add: { node: n4, as: learner }
  - wait: n4 is caught up
  - promote: n4
  - after: 1s
    kill: n3
  - after: 1s
    kill: n2
  - after: 10s
    restart: n2
  - wait: 25 operations acknowledged

decoys:
  - name: The new node stays a learner
    unmet: [grown, stopped, again]
    steps:
      - add: { node: n4, as: learner }
      - wait: n4 is caught up
      - kill: n3
      - { after: 10s, say: Two of three voters keep working }
