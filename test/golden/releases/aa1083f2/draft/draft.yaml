format: quorum-lab/exercise
version: 1

# Replace these texts with your own.
title: >-
  A leader is cut off
minutes: 3
summary: >-
  Break a cluster step by step, and watch how it reacts.

# The student reads the goal and the explanation after solving the exercise.
goal: >-
  A cluster makes progress while a majority of its nodes can communicate.
misconception: >-
  Every fault has the same effect, whichever node it hits.
source: >-
  The glossary in Help
explain: >-
  An election and a write each need a majority. After each step, count the nodes that can still reach each other.
hints: [ "If a step does not finish, undo any fault that the steps did not ask for, or click “Start again”." ]

# The cluster that the student gets.
setup:
  cluster: { nodes: 5, profile: workshop }

# The actions that the student may use.
tools: [ kill, restart, partition, heal ]

# The buttons that the student may click.
offers:
  call-3: { label: Write lamp = off, do: { put: { key: lamp, value: off, awaited: false } }, during: call-3 }

# Each action (did) with its effects. "as" names a node for later steps.
objectives:
  # In the run: Kill n1 at 4.9 s
  - id: kill-1
    text: >-
      Kill a healthy follower. Check that the leader stays the same.
    moments:
      - { did: { kill: healthy-follower }, as: $follower1 }
      - { when: $follower1 is down }
      - { when: a leader, for: 4s, while: at most 0 leaders elected }
  # In the run: Inject a fault: partition (n5 isolated) on 8 links at 12.9 s
  - id: partition-2
    text: >-
      Cut off the leader from the other nodes. Check that a new leader is elected.
    moments:
      - { did: { partition: [ [ leader ] ] }, as: $leader2 }
      - { when: leader elected }
  # In the run: Send “put lamp off” at 22.9 s
  - id: call-3
    text: >-
      Click “Write lamp = off”. Check that the request succeeds.
    moments:
      - { did: call-3 }
      - { when: call-3 is acknowledged }
  # In the run: Restart n1 at 27.9 s
  - id: restart-4
    text: >-
      Restart the follower that you killed in step 1. Check that the node catches up.
    moments:
      - { did: { restart: $follower1 } }
      - { when: $follower1 is up }
      - { when: $follower1 is caught up }

# These steps prove that the objectives can be met.
solution:
  - { after: 4s, let: { $follower1: healthy-follower } }
  - { kill: $follower1 }
  - { wait: $follower1 is down }
  - { wait: a leader }
  - { after: 8s, let: { $leader2: leader } }
  - { partition: { isolate: $leader2 }, as: cut-2 }
  - { wait: leader elected }
  - { after: 4s, offer: call-3 }
  - { after: 8s, restart: $follower1 }
  - { wait: $follower1 is up }
  - { wait: $follower1 is caught up }
  - { after: 1s, say: All steps are done }

# A mistake that must not count.
decoys:
  - name: The wrong node
    unmet: [ kill-1 ]
    steps:
      - { kill: leader }
      - { after: 12s, say: The first objective is not met }
