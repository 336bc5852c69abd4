# yaml-language-server: $schema=../schemas/exercise.schema.json
format: quorum-lab/exercise
version: 1
title: One more node, no more safety
group: Membership
order: 120
minutes: 10
goal: A fourth voter lets no more nodes die than three did.
misconception: The more nodes, the more may fail.
source: Raft §6, dissertation §4

setup:
  cluster: { nodes: 3, profile: workshop }
  workload: { clients: 4, perSecond: 20 }
  patience: 5m

tools: [add, promote, kill, restart]

questions:
  - id: deaths
    ask: A cluster of three goes on with one dead node. It gets a fourth voter. With how many dead nodes do the writes stop now?
    choices:
      - { say: One, when: nobody is answered, while: 1 node is down, for: 12s }
      - { say: Two, when: nobody is answered, while: 2 nodes are down, for: 5s }
      - { say: Three, when: nobody is answered, while: 3 nodes are down, for: 5s }

objectives:
  - id: grown
    text: Add a node, wait until it has caught up, and make it a voter.
    moments:
      - { did: add }
      - { when: n4 is caught up }
      - { did: promote }
      - { when: configuration committed }
  - id: stopped
    text: Kill two of the four, one after the other, and wait. Nobody is answered any more.
    moments:
      - { did: kill }
      - { did: kill }
      - { when: 2 nodes are down }
      - { when: nobody is answered, while: 2 nodes are down, for: 6s }
  - id: again
    text: Start one of them again.
    moments:
      - { did: restart }
      - { when: 1 node is down }
      - { when: 20 operations acknowledged, while: 1 node is down }

hints:
  - How many votes does a majority of four need?
  - A new node begins as a learner, without a vote. Promote it when its bar is full.
  - 'Press Add a node. Click n4, then Promote. Kill two nodes, wait ten seconds, and restart one of them.'

explain: |
  A majority of three is two, and of four it is three. So both stop with the second dead node, and among four that is more likely to happen. That is
  why clusters have three, five or seven voters. The new node began without a vote: until it had the log, it could only have held the others up.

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
      - { after: 10s, say: Two of three voters go on }
