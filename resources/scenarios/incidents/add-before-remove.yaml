format: quorum-lab/incident
version: 1
title: 'etcd: replacing a member in the wrong order'
story: >-
  One of three members is dead, and the operator adds its replacement before removing it. The replacement does
  not start. The etcd FAQ warns against this order; the entry shows that warning, not a particular outage.
mechanism: >-
  A fourth voter raises the quorum from two to three, but only two nodes run. Undoing the change needs that
  quorum too.
sources:
  - title: etcd FAQ, “Should I add a member before removing an unhealthy member?”
    url: https://etcd.io/docs/v3.6/faq/
established:
  - Adding a member to a cluster of three raises the quorum to three, and adds no fault tolerance.
  - If one member is down and the new one cannot join, the cluster has lost its quorum and cannot undo the change.
  - The FAQ advises removing the dead member first.
model:
  - >-
    The lab's nodes use a configuration as soon as it is in their logs, so the addition itself never commits. etcd
    uses a configuration only after it has committed.
  - The lab accepts the change. By default, etcd rejects a change that would lose the quorum (--strict-reconfig-check).

scenario:
  cluster: { nodes: 3, profile: etcd }
  workload: { clients: 2, perSecond: 20 }
  patience: 2s
  steps:
    - let: { $leader: leader, $dead: follower }
    - after: 1s
      kill: $dead
    - wait: { operations: 20 }
    - after: 100ms
      add: { node: n4, as: voter, start: false }
      within: 4s
      timesOut: true
    - after: 100ms
      remove: n4
      within: 4s
      timesOut: true
    - end: run
  expect:
    - noLeader: 3s
    - writesStop: 3s
    - noFinding: true

notes:
  - after: { wait: { operations: 20 } }
    title: $dead is dead, and writes continue
    text: Two of three voters still run. Next, the operator adds a replacement as a voter, but it will never start.
    highlight: [$dead]
  - after: { timesOut: true, add: { node: n4, as: voter, start: false } }
    title: The quorum is now three of four
    text: Only two nodes run, so nothing commits. $leader has stepped down, and neither node can collect three votes.
    highlight: [$leader, n4]
  - after: { remove: n4 }
    title: n4 cannot be removed
    text: >-
      A removal is a log entry, so it needs a leader and a quorum. The cluster stays down until $dead or n4 starts, or
      an operator forces a new cluster.
    highlight: [n4]

fix:
  title: Remove the dead member first
  price: Until the new member has joined, the cluster survives no further failure.
  text: >-
    Without the dead member, the new one is the third voter, and the quorum stays at two. If it does not start,
    writes continue and the operator can remove it again.
  with:
    expect:
      - writesGoOn: { for: 5s, atLeast: 40 }
      - acknowledgedWritesLost: 0
      - noFinding: true
  edits:
    - replace: { add: { node: n4, as: voter, start: false } }
      with:
        [
          { after: 100ms, remove: $dead },
          { after: 1s, add: { node: n4, as: voter, start: false } },
          { wait: { operations: 40 } },
        ]
    - { replace: { remove: n4 }, with: [{ after: 5s, remove: n4 }] }
  notes:
    - after: { remove: $dead }
      title: The dead member, $dead, is removed first
      text: Two voters remain, and the quorum is still two.
      highlight: [$leader]
    - after: { wait: { operations: 40 } }
      title: n4 is a voter and has not started
      text: Two of three voters run, so writes continue.
      highlight: [n4]
    - after: { remove: n4 }
      title: n4 is removed again
      text: The cluster still has a quorum, so the operator can undo the change, repair n4 and try again.
      highlight: [$leader]
