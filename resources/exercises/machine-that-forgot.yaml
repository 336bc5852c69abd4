# yaml-language-server: $schema=../schemas/exercise.schema.json
format: quorum-lab/exercise
version: 1
title: The machine that forgot
group: Disks
order: 122
minutes: 10
summary: Start a node whose disk has been replaced by an empty one.
goal: A node is identified by the data on its disk, not by its name.
misconception: A new machine with the old name can simply take the old node's place.
source: Raft dissertation §4.1, §11.7.2

# The simulation does not model the loss of a disk.
engines: [process]
setup:
  cluster: { nodes: 3, profile: workshop }
  workload: { clients: 4, perSecond: 20 }
  patience: 5m
  steps:
    - wait: 20 operations acknowledged
    # Replaces n3 with an empty machine of the same name. The student starts it.
    - wipedDisk: n3
    - wait: n3 is down

tools: [restart, replace, promote, heal]

questions:
  - id: what
    ask: >-
      n3 was replaced by a new machine with the same name and an empty disk. What happens when you start it?
    choices:
      - { say: It rejoins as if nothing had happened }
      - { say: It downloads the log and rejoins automatically }
      - { say: It is not allowed to join, when: n3 refuses to start }

objectives:
  - id: refused
    text: Restart n3, and read why it refuses to start.
    moments:
      - { did: { restart: n3 } }
      - { when: n3 refuses to start }
  - id: back
    text: Tell the cluster that the disk was replaced, so that n3 rejoins as a learner.
    moments:
      - { did: { replace: n3 } }
      - { when: n3 is caught up }
  - id: votes
    text: Promote n3 to a voter.
    moments:
      - { did: { promote: n3 } }
      - { when: configuration committed }

hints:
  - Read the error that n3 reports when it starts.
  - A node with a new disk must join as a learner.
  - Click n3, then Restart. Next, choose Replace the disk, wait until n3 has caught up, and choose Promote.

explain: |
  The old n3 may have cast votes and acknowledged writes, and the new disk has no record of either. If the new
  machine simply rejoined under the old name, it could vote twice in one term, and a majority could form that
  lacks a committed write. So an operator must add it again as a learner, which copies the log before it is
  promoted to a voter.

quiz:
  ask: >-
    The disk of n2 fails. An operator wants to restore last week’s backup of it and start n2 as a voter. Is
    that safe?
  choices:
    - say: 'Yes: the leader resends what n2 lacks'
      why: >-
        The leader may crash first. Until n2 has caught up, it votes without the writes that it once
        acknowledged.
    - say: 'Yes: the backup belongs to the same node'
      why: The other nodes rely on everything that n2 has promised, including its promises of the last week.
    - say: 'No: n2 would forget votes and writes'
      right: true
      why: >-
        An old disk is as dangerous as an empty one: n2 could vote twice in a term, or help elect a leader
        that lacks a committed write.
    - say: 'No: n2 would undo the week on all nodes'
      why: A follower cannot overwrite other logs. The danger lies in the promises that n2 itself has made.

solution:
  - restart: n3
    refused: expected
  - replace: n3
  - wait: n3 is caught up
  - promote: n3
  - { after: 1s, say: n3 is a voter again }

decoys:
  - name: n3 is only restarted
    unmet: [back, votes]
    steps:
      - restart: n3
        refused: expected
      - { after: 5s, say: n3 stays down }
