# yaml-language-server: $schema=../schemas/exercise.schema.json
format: quorum-lab/exercise
version: 1
title: See an election
group: Leaders and majorities
order: 10
minutes: 6
summary: Kill the leader and watch how the other nodes react.
goal: Missing heartbeats start an election, and a majority of votes ends it.
misconception: Something notifies the followers that the leader has crashed, or appoints the next leader.
source: Raft §5.2

setup:
  cluster: { nodes: 5, profile: workshop }
  workload: { clients: 4, perSecond: 5 }
  patience: 5m

tools: [kill, restart]

questions:
  - id: when
    ask: You kill the leader. When does another node start an election?
    choices:
      - { say: 'Immediately, because the other nodes are notified', when: a node campaigns }
      - { say: After a second or more without a heartbeat, when: no leader, for: 1s }
      - { say: Not until an operator restarts the leader or appoints a new one, when: no leader, for: 60s }

objectives:
  - id: elected
    text: Kill the leader, and wait until the other nodes have elected a new one.
    moments:
      - { did: { kill: leader }, as: $old }
      - { when: $old is down }
      - { when: leader elected by timeout, while: $old is down, within: 30s }
  - id: follows
    text: Restart the old leader, and see which role it has now.
    moments:
      - { did: restart }
      - { when: $old is follower, for: 2s }

hints:
  - The ring on each follower is its election timer. Watch the rings after you kill the leader.
  - Kill the leader, and do nothing else until another node shows the star.
  - >-
    Click the node with the star, then Kill. When another node has the star, click the node that is down,
    then Restart.

explain: |
  A leader sends heartbeats at short intervals. Each follower waits for a random election timeout. If no
  heartbeat arrives in that time, the follower starts a new term and asks the other nodes for their votes.
  Three of five votes make it the leader, which completes the failover. No node was notified that the old
  leader had crashed. A restarted leader starts as a follower, and learns the newer term from the other
  nodes.

quiz:
  ask: >-
    The leader of a five-node cluster keeps running, but a broken cable cuts it off from all four followers.
    What do the followers do?
  choices:
    - say: Keep waiting, because the leader is alive
      why: >-
        The followers cannot know that the leader is alive. All they can see is whether its heartbeats arrive.
    - say: Elect a new leader after a timeout
      right: true
      why: >-
        The followers see only that the heartbeats have stopped, just as after a crash. One of them times out,
        and four nodes are enough for a majority.
    - say: Wait for the leader to name a successor
      why: No message from the leader can reach them, and a failover never depends on the old leader.
    - say: Elect a new leader immediately
      why: >-
        Nothing tells the followers that the cable broke. Think about how they notice that something is wrong.

solution:
  - { say: The leader crashes }
  - kill: leader
  - wait: leader elected
  - { say: The old leader restarts, after: 2s }
  - restart: killed
  - { after: 6s, say: The old leader follows the new one }

decoys:
  - name: A follower is killed
    unmet: [elected, follows]
    steps:
      - kill: follower
      - after: 8s
        restart: killed
      - { after: 5s, say: The leader never changed }
