# yaml-language-server: $schema=../schemas/exercise.schema.json
format: quorum-lab/exercise
version: 1
title: The duel
group: Ballots
order: 130
minutes: 8
goal: Two proposers can outbid each other for ever, unless somebody waits.
misconception: With all nodes up, Paxos always decides.
source: Paxos Made Simple §2.4

setup:
  cluster:
    nodes: 3
    protocol: basic-paxos
    profile: raft-paper
    options:
      # A preempted proposer retries immediately.
      backOffMs: 0
      # Longer than a round trip on these links.
      heartbeatMs: 300
      electionTimeoutMs: { min: 600, max: 1200 }
  patience: 10m
  steps:
    # The links are slow enough to keep the two proposers in lockstep. A busy machine can stall a process for
    # 100 ms, which would otherwise let one of them win.
    - delay: { on: all, by: 160ms }

logs: true
offers:
  both:
    label: Write red at n1 and green at n2
    do:
      - { put: { key: colour, value: red, node: n1, only: true, awaited: false } }
      - { put: { key: colour, value: green, node: n2, only: true, awaited: false } }
  # The backoff grows with each preemption, so by now the wait is many times this value.
  wait: { label: Let the one who is outbid wait, during: settled, do: { options: { backOffMs: 400 } } }

questions:
  - id: both
    ask: This cluster runs Paxos without a leader, over slow links. n1 and n2 propose a value for the same place in the log at the same time. What happens?
    choices:
      - { say: 'One of them wins at once, and the other comes after it', when: both is acknowledged }
      - { say: They outbid each other again and again, when: ballot 501 reached }

objectives:
  - id: duel
    text: Let both write at the same time. Watch the ballots rise; 7.n1 is round 7 of n1.
    moments:
      - { did: both }
      - { when: ballot 801 reached, while: both is open }
    misses:
      - {
          when: both is acknowledged,
          say: 'One of them got through, so this duel is over. Press “Begin again”.',
        }
  - id: settled
    text: Give them a reason to wait.
    moments:
      - { did: wait }
      - { when: both is acknowledged }

hints:
  - Each node shows the highest ballot that it has heard of.
  - Whoever is outbid tries again at once, with a higher ballot. Who never pauses never lets the other finish.
  - 'Press “Write red at n1 and green at n2”, wait for some seconds, and press “Let the one who is outbid wait”.'

explain: |
  A proposer needs two rounds, and the other one's higher ballot spoils the second. Both do that to each other, and nothing is ever chosen, though no node
  dies and no message is lost. A random pause after a defeat is enough: one of them is alone for long enough. Raft's random timeouts do the same, and a
  leader makes duels rare. Which value won stands in the row “chosen” below the cluster, in slot 1.

solution:
  - offer: both
  - wait: ballot 801 reached
  - after: 1s
    offer: wait
  - wait: 2 operations acknowledged
  - { after: 1s, say: One waits and the other finishes }

decoys:
  - name: They wait from the beginning
    unmet: [duel, settled]
    steps:
      - offer: wait
      - offer: both
      - { after: 5s, say: Both are chosen soon }
