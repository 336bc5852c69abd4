# yaml-language-server: $schema=../schemas/exercise.schema.json
format: quorum-lab/exercise
version: 1
title: The leader that nobody follows
group: Partitions
order: 40
minutes: 10
goal: Only the side with a majority commits. A leader without one goes on and achieves nothing.
misconception: Two leaders at once mean two truths.
source: Raft §5.3, §5.4

setup:
  cluster: { nodes: 5, profile: workshop, awaitLeader: false }
  # The rate is limited to keep the trace small.
  workload: { clients: 4, perSecond: 20 }
  patience: 5m
  steps:
    # On a busy machine, n1 may already be the leader before this step.
    - { campaign: n1, refused: allowed }
    - wait: n1 is leader
    - wait: 5 operations acknowledged

tools: [partition, heal]
offers:
  doomed:
    label: Write colour = red at n1
    during: no-answer
    do: { put: { key: colour, value: red, node: n1, only: true, awaited: false } }

questions:
  - id: fate
    ask: n1 and one follower are cut off from the other three, and somebody writes through n1. What does the client hear?
    choices:
      - { say: 'It is told: ok', when: doomed is acknowledged }
      - { say: It is refused at once, when: doomed has failed }
      - { say: Nothing while the cut lasts, when: doomed is open, for: 3s }

objectives:
  - id: two-leaders
    text: Drag a follower onto n1. That parts the two from the other three. Wait until two nodes lead.
    moments: [{ did: partition }, { when: two leaders, for: 2s }]
    misses:
      - { when: n1 is follower, say: 'n1 heard of the new leader: the cut was healed too early.' }
  - id: no-answer
    text: Write through n1, and watch the others go on without it.
    moments:
      - { did: doomed, while: two leaders }
      - { when: 20 operations acknowledged, while: doomed is open }
    misses:
      - {
          when: n1 is follower,
          say: 'n1 has heard of the new leader: the cut was healed too early. Begin again.',
        }
  - id: given-up
    text: Heal the cut. n1 gives up what it could not commit.
    moments: [{ did: heal }, { when: n1 truncates, within: 20s }, { when: everybody is caught up }]

hints:
  - How many nodes does n1 still reach, itself included? How many does it need?
  - n1 and one follower on one side, three nodes on the other. Then use the button “Write colour = red at n1”.
  - Drag n1 onto n2. Wait for the second star, press the button, count to three, press Heal all.

explain: |
  While the cut lasted n1 did not learn that it was replaced. It took the write into its log, and two of five disks are no majority, so it could not commit it. Once
  the cut was healed it heard of the newer term, stepped down, and replaced that entry by the new leader's. Two leaders, but only one that could decide.

solution:
  - { say: Two nodes on one side and three on the other }
  - { partition: { groups: [[n1, n2], [n3, n4, n5]] }, as: cut }
  - { say: Now n1 is asked to write, when: leader elected }
  - { after: 3s, offer: doomed }
  - { after: 6s, heal: cut }
  - wait: everybody is caught up
  - wait: 5 operations acknowledged

decoys:
  - name: The leader stays with the majority
    unmet: [two-leaders, no-answer, given-up]
    steps:
      - { partition: { groups: [[n4, n5], [n1, n2, n3]] }, as: cut }
      - { after: 5s, offer: doomed }
      - { after: 5s, heal: cut }
      - wait: everybody is caught up
