format: quorum-lab/incident
version: 1
title: 'CockroachDB: a leader that can send but not receive'
date: '2023'
story: >-
  CockroachDB 23.1 ran Raft without CheckQuorum. Its developers knew that this left gaps in how it handled
  asymmetric network partitions. In 2023, they turned on CheckQuorum by default, to be more robust against
  partial and asymmetric partitions. Their main concern was a partitioned node that deposes a healthy leader. This
  entry shows another failure that CheckQuorum handles. CheckQuorum does not help a leaseholder that can
  receive from the leader but not send to it.
mechanism: >-
  All messages to the leader are lost, but its heartbeats still arrive. The leader can commit nothing, and no
  follower starts an election.
sources:
  - title: CockroachDB pull request 104042
    url: https://github.com/cockroachdb/cockroach/pull/104042
  - title: CockroachDB issue 49220
    url: https://github.com/cockroachdb/cockroach/issues/49220
  - title: CockroachDB issue 92089
    url: https://github.com/cockroachdb/cockroach/issues/92089
established:
  - CheckQuorum was off in version 23.1, and pull request 104042 turned it on by default.
  - CheckQuorum does not help in every asymmetric partition. In issue 92089, a leaseholder could receive from the Raft leader but not send to it.
model:
  - The lab's own nodes run one Raft group with CockroachDB's timers. The partition is our example, not one particular outage.
  - This scenario has a single range. The lab has no leaseholders, and none of CockroachDB's other failure detectors.

scenario:
  # A leader's lease needs CheckQuorum, so both runs read with ReadIndex.
  cluster: { nodes: 3, profile: cockroachdb, options: { checkQuorum: false, reads: read-index } }
  workload: { clients: 2, perSecond: 20 }
  patience: 2s
  steps:
    - { after: 1s, let: { $old: leader } }
    - { partition: { links: to $old }, for: 20s, as: deaf }
    - { after: 8s, expect: [{ that: $old is leader }] }
    - { when: deaf is over, expect: [{ commitWithin: 10s }] }
    - end: run
  expect:
    - writesStop: { during: deaf }
    - noLeaderChange: { during: deaf }
    - noFinding: true
notes:
  - after: { as: deaf }
    title: $old stops receiving messages
    text: The leader, $old, can still send, but every message from another node to it is lost.
    highlight: [$old]
  - after: { expect: [{ that: $old is leader }] }
    title: Nothing is committed, and no election starts
    text: >-
      $old receives no acknowledgements, so it cannot commit. Its heartbeats keep resetting the election timers
      of the two followers, which could form a majority without it.
    highlight: [timer]
  - after: { when: deaf is over }
    title: Writes resume only when the network recovers
    text: The outage lasted for the whole 20 seconds of the partition.
    view: timeline

fix:
  title: Turn on CheckQuorum
  text: >-
    With CheckQuorum, a leader steps down if it has not heard from a majority for an election timeout. Its
    heartbeats stop, and the other two nodes elect a leader.
  with:
    cluster: { options: { checkQuorum: true } }
    expect:
      - leaderChanges: { atLeast: 1, during: deaf }
      - writesGoOn: { during: deaf, atLeast: 50 }
      - noFinding: true
  edits:
    - replace: { expect: [{ that: $old is leader }] }
      with: [{ wait: no leader }, { wait: leader elected }]
  notes:
    - after: { wait: no leader }
      title: $old steps down
      text: $old has received nothing for an election timeout, so it gives up its leadership and sends no more heartbeats.
      highlight: [$old]
    - after: { wait: leader elected }
      let: { $new: leader }
      title: $new is elected
      text: The other two nodes form a majority, so they can commit writes while $old still receives nothing.
      highlight: [$new]
    - after: { when: deaf is over }
      title: The outage ended before the partition did
      text: Clients had to wait only until they reached the new leader.
      view: timeline
