format: quorum-lab/incident
version: 1
title: 'Cloudflare: a partly failed switch'
date: November 2020
story: >-
  On 2 November 2020, a switch at Cloudflare failed partly. One of three etcd nodes could not reach the
  leader, although both reached the third node. Elections repeated, and etcd accepted no writes until the
  switch recovered six minutes later. The database failovers that this triggered degraded the API for 6 hours and
  33 minutes. Jensen, Howard and Mortier show that etcd, which uses CheckQuorum, keeps its leader while such a
  link stays down.
mechanism: >-
  The link between the leader and one follower fails and recovers repeatedly. While the link is down, the
  follower raises its term. When it recovers, the leader sees that term and steps down, even with CheckQuorum.
sources:
  - title: Cloudflare, “A Byzantine failure in the real world”
    url: https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/
  - title: Jensen, Howard and Mortier, “Examining Raft's behaviour during partial network failures”, HAOC 2021
established:
  - One node could not reach the leader, both reached the third node, and elections repeated.
  - etcd runs with CheckQuorum. Jensen, Howard and Mortier show that it keeps its leader while such a link stays down.
model:
  - We assume that the link failed more than once. The sources do not establish that.
  - PreVote is off, as it was by default before etcd 3.5. The paper suggests that PreVote might have prevented the outage. We do not know what Cloudflare changed.
  - A client gives up on a write after 500 ms, so some writes fail in each interruption. The others wait in a queue and succeed afterwards, so the throughput hardly changes.
  - The scenario shows short interruptions, which stop if the third node wins an election. It does not model the database failovers.
realSystems: [etcd]

scenario:
  cluster: { nodes: 3, profile: etcd, options: { preVote: false } }
  workload: { clients: 2, perSecond: 20 }
  patience: 500ms
  steps:
    - { after: 1s, let: { $old: leader, $cut: follower, $third: other } }
    - { partition: { links: between $old and $cut }, as: first }
    - { after: 4s, expect: [{ that: $old is leader }] }
    - heal: first
    - wait: leader elected
    - repeat:
        times: 2
        steps:
          - { after: 2s, partition: { links: between $old and $cut }, for: 4s }
          - wait: faults are over
    - { after: 4s, end: run }
  expect:
    - noLeaderChange: { during: first }
    - leaderChanges: { atLeast: 1 }
    - acknowledgedWritesLost: 0
    - noFinding: true
notes:
  - after: { as: first }
    title: The link between $old and $cut fails
    text: The leader, $old, can no longer reach $cut. Both still reach $third.
    highlight: [$old, $cut]
  - after: { expect: [{ that: $old is leader }] }
    title: $cut raises its term, but $old stays the leader
    text: >-
      $cut receives no heartbeats, so it starts elections, and each one raises its term. With CheckQuorum,
      $third ignores these requests while it hears the leader. A link that stays down does no harm.
    highlight: [$cut.term, $old.term]
  - after: { wait: leader elected }
    let: { $new: leader }
    title: The link has recovered, and has forced an election
    text: >-
      $old reached $cut again, learned of its higher term, and stepped down. No write could be committed until
      the next election, which $new won. Either node with a complete log could have won, but not $cut.
    highlight: [term]
  - after: { end: run }
    title: The link has failed two more times
    text: >-
      As long as $old or $cut leads, each failure of this link can force another election. The elections stop
      only if $third wins one, because it reaches both. A majority was connected during the whole run.
    view: timeline

fix:
  title: Turn on PreVote
  text: >-
    With PreVote, a follower first asks whether it could win, and raises its term only if a majority agrees. The
    third node still hears the leader and does not agree, so the leader stays. PreVote is etcd's default since
    3.5.
  with:
    cluster: { options: { preVote: true } }
    expect:
      - leaderChanges: { atMost: 0 }
      - acknowledgedWritesLost: 0
      - noFinding: true
  edits:
    - { replace: { wait: leader elected }, with: [] }
  notes:
    - after: { expect: [{ that: $old is leader }] }
      title: $cut is cut off from $old, but keeps its term
      text: $cut asks for pre-votes. $third still hears the leader and grants none, so no election starts.
      highlight: [$cut.term, $old.term]
    - after: { end: run }
      title: $old is still the leader
      text: The link failed three times. Each time, $cut returned with the same term and caught up.
      view: timeline
