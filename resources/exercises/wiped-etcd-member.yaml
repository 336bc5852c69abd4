# yaml-language-server: $schema=../schemas/exercise.schema.json
format: quorum-lab/exercise
version: 1
title: A wiped node in a real etcd
group: Disks
order: 123
minutes: 10
summary: Bring a real etcd cluster back by restarting a node that has lost its disk.
goal: A node that rejoins with an empty disk can help elect a leader that lacks acknowledged writes.
misconception: A production system cannot lose a write that a majority has acknowledged.
source: Raft §5.4.1; Raft dissertation §11.7.2

engines: [process]
setup:
  cluster: { nodes: 3, profile: etcd, system: etcd }
  patience: 10s
  steps:
    # etcd 3.5 agrees on a cluster version in its first seconds. A new member refuses to join until then.
    - after: 6s
      put: { key: balance, value: 100, node: leader, outcome: ok }
    - wait: everybody is caught up
    - kill: n3
    - wait: a leader
    - put: { key: balance, value: 20, node: leader, outcome: ok }
    - kill: n1
    - wipedDisk: n2
    - restart: n3
    # n2 will ask n3 for the member list, which n3 knows once it has replayed its log.
    - wait: n3 campaigns

logs: true
tools: [restart]
offers:
  read: { label: Read the balance, do: { get: { key: balance, node: n3 } } }

questions:
  - id: balance
    ask: >-
      While n3 was down, n1 and n2 acknowledged a change of the balance from 100 to 20. Now n1 is down, n2 has
      an empty disk, and only n3 is running. What happens if you restart n2 under its old name?
    choices:
      - { say: etcd does not let n2 join, when: n2 refuses to start }
      - { say: 'The cluster works again, and the balance is 20', when: read gives 20, while: n1 is down }
      - { say: 'The cluster works again, and the balance is 100', when: read gives 100 }

objectives:
  - id: elected
    text: Restart n2, leave n1 down, and wait for a leader.
    moments:
      - { did: { restart: n2 } }
      - { when: n3 is leader, while: n1 is down }
    misses:
      - { when: n1 is up, say: 'n1 still has the write, so it can repair the others. Click “Start again”.' }
  - id: lost
    text: Read the balance.
    moments:
      - { did: read }
      - { when: read gives 100 }

hints:
  - Compare the logs of the three nodes. Which node still has the second write?
  - n3 needs one more vote, and a node with an empty log votes for any candidate.
  - Click n2, then Restart. When n3 is the leader, click “Read the balance”.

explain: |
  The second write was committed on n1 and n2. Any majority includes one of them, and Raft relies on that node
  to refuse its vote to a candidate that lacks the write. But n2 had forgotten the write, so it voted for n3,
  and the write is gone. The Checks tab shows the evidence. This is an operator's mistake rather than a bug in
  etcd: the lab started n2 with --initial-cluster-state existing, as if it were a newly added member. The safe
  way is to wait for a quorum, remove the wiped node, and add it again as a new one.

quiz:
  ask: >-
    In a three-node etcd cluster, one node is down with its disk intact, and a second node has lost its
    disk. Which action keeps every acknowledged write?
  choices:
    - say: Start the node whose disk is intact
      right: true
      why: >-
        Each acknowledged write was on two disks, so one of the two intact disks has it. These two nodes
        form a quorum and elect the one with the newer log.
    - say: Start the wiped node under its old name
      why: It would vote for the running node, even if that node lacks acknowledged writes.
    - say: Force a new cluster on the running node
      why: The running node may lag behind, and the writes that it lacks would be lost.
    - say: Restore the latest nightly backup
      why: Every write that was acknowledged after the backup would be lost.

solution:
  - restart: n2
  - wait: n3 is leader
  - offer: read

decoys:
  - name: n1 is restarted instead
    unmet: [elected, lost]
    steps:
      - restart: n1
      - wait: a leader
      - offer: read
