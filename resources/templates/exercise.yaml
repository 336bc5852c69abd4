format: quorum-lab/exercise
version: 1
title: New exercise
minutes: 2
summary: Break a small cluster, and watch how it reacts.
goal: A cluster makes progress while a majority of its nodes can communicate.
misconception: A cluster needs all of its nodes to elect a leader.
source: Raft §5
explain: An election and a write each need a majority, which is two of these three nodes.

# The cluster that the student gets.
setup:
  cluster: { nodes: 3, profile: workshop }

# The actions that the student may use.
tools: [kill, restart]

# Each action (did) with its effects. "as" names a node for later steps, and "keeps" lists the faults that must stay.
objectives:
  - id: kill-1
    text: Kill the leader, and wait for a new one.
    moments:
      - { did: { kill: leader }, as: $leader1 }
      - { when: $leader1 is down }
      - { when: leader elected, while: $leader1 is down }
    keeps: { down: [$leader1] }

# These steps prove that the objectives can be met.
solution:
  - { after: 4s, let: { $leader1: leader } }
  - { kill: $leader1 }
  - { wait: $leader1 is down }
  - { wait: leader elected }
  - { after: 1s, say: All steps are done }

# Mistakes that must not count.
decoys:
  - name: The wrong node
    unmet: [kill-1]
    steps:
      - { after: 1s, kill: follower }
      - { after: 12s, say: Step 1 is not done }
  - name: Restarting too early
    unmet: [kill-1]
    steps:
      - { after: 4s, let: { $leader1: leader } }
      - { kill: $leader1 }
      - { after: 10ms, restart: $leader1 }
      - { after: 12s, say: Step 1 is not done }
