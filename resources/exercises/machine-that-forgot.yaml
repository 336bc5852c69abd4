# yaml-language-server: $schema=../schemas/exercise.schema.json
format: quorum-lab/exercise
version: 1
title: The machine that forgot
group: Disks
order: 122
minutes: 10
goal: A member of the cluster is its disk, not its name.
misconception: A new machine under the old name is the old member.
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
    ask: n3 was replaced by a new machine with an empty disk and the old name. What happens when it is started?
    choices:
      - { say: It takes part as before, when: n3 is caught up, while: n3 is up }
      - { say: It fetches the log and takes part by itself, when: snapshot installed on n3 }
      - { say: It is not let in, when: n3 refuses to start }

objectives:
  - id: refused
    text: Start n3 again, and read why it does not come up.
    moments:
      - { did: { restart: n3 } }
      - { when: n3 refuses to start }
  - id: back
    text: Tell the cluster that the disk is another one, so that n3 comes back as a learner.
    moments:
      - { did: { replace: n3 } }
      - { when: n3 is caught up }
  - id: votes
    text: Make it a voter.
    moments:
      - { did: { promote: n3 } }
      - { when: configuration committed }

hints:
  - Read the sentence that n3 says when it is started.
  - It has to begin as a learner, on a disk of its own.
  - Click n3 and press Restart. Then press Replace the disk, wait until its bar is full, and press Promote.

explain: |
  n3 may have voted, and may have acknowledged writes, and a new disk knows nothing of either. If it took part under the old name, it could vote twice in one
  term, and a majority could be without a committed write. So somebody has to let it in again: as a learner, which gets the log
  before it is made a voter.

solution:
  - restart: n3
    refused: expected
  - replace: n3
  - wait: n3 is caught up
  - promote: n3
  - { after: 1s, say: n3 votes again }

decoys:
  - name: Only started again
    unmet: [back, votes]
    steps:
      - restart: n3
        refused: expected
      - { after: 5s, say: It stays down }
