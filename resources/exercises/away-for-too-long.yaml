# yaml-language-server: $schema=../schemas/exercise.schema.json
format: quorum-lab/exercise
version: 1
title: Away for too long
group: Logs
order: 110
minutes: 8
goal: Nobody waits for the slowest node, and a snapshot brings it back.
misconception: The log is kept for ever; or a slow follower slows the writes.
source: Raft §7

setup:
  cluster:
    nodes: 3
    profile: workshop
    options: { preVote: true, checkQuorum: true, snapshotEveryEntries: 100, snapshotKeepEntries: 10 }
  workload: { clients: 4, perSecond: 20 }
  patience: 5m

logs: true
tools: [partition, heal]

questions:
  - id: how
    ask: A follower is cut off until hundreds of entries have been written. How does it catch up afterwards?
    choices:
      - { say: Entry by entry, when: $away is caught up, for: 3s }
      - { say: 'By a snapshot, and the entries behind it', when: snapshot installed on $away }

objectives:
  - id: too-long
    text: Select a follower and press “Isolate”. Wait until the leader has removed entries that the follower lacks.
    moments:
      - { did: { partition: follower }, as: $away }
      - { when: $away needs a snapshot }
  - id: brought-back
    text: Its box says how far it is behind. Heal the cut, and it catches up in one leap.
    moments:
      - { did: heal }
      - { when: snapshot installed on $away }
      - { when: $away is caught up }

never: [leader elected]

hints:
  - Where does the leader's log begin? The inspector says it when you click the leader.
  - Some fifteen seconds are enough.
  - Click a follower, then Isolate. Count to fifteen, then press Heal all.

explain: |
  Every hundred entries each node saves its state, a snapshot, and throws the entries away. The follower lacked entries that the leader no
  longer had, so it was sent the snapshot instead. Meanwhile two of three went on writing and waited for nobody.

solution:
  - let: { $slow: follower }
  - partition: { isolate: $slow }
    as: cut
  - wait: $slow needs a snapshot
  - after: 1s
    heal: cut
  - wait: snapshot installed on $slow
  - wait: $slow is caught up

decoys:
  - name: Back after three seconds
    unmet: [too-long, brought-back]
    steps:
      - partition: { isolate: follower }
        as: cut
      - after: 3s
        heal: cut
      - { after: 8s, say: The entries were still there }
