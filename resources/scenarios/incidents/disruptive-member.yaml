format: quorum-lab/incident
version: 1
title: 'Raft: a returning node deposes the leader'
story: >-
  Diego Ongaro's dissertation describes how a node that was cut off from the cluster disrupts it when it
  returns. The remedy that it describes, PreVote, is etcd's default since version 3.5.
mechanism: >-
  An isolated follower starts one election after another, and each one raises its term. When it returns, its
  higher term forces a healthy leader to step down.
sources:
  - title: 'Diego Ongaro, “Consensus: Bridging Theory and Practice”, §9.6'
    url: https://github.com/ongardie/dissertation
  - title: The changelog of etcd 3.5
established:
  - An isolated node raises its term, and deposes the leader when it returns. PreVote prevents this.
  - etcd turns on PreVote by default since version 3.5.
model:
  - This is a known behaviour of Raft, not one particular outage. The timers and the partition of three seconds are our choice.

scenario: disruptive-server
edits:
  - replace: { let: { $away: follower } }
    with: [{ after: 500ms, let: { $old: leader, $away: follower } }]
  - after: { as: cut }
    insert:
      - { after: 2s, expect: [{ that: $away is candidate }] }
      - wait: leader elected
notes:
  - after: { as: cut }
    title: $away is isolated
    text: The leader, $old, and the other follower are a majority, so writes continue.
    highlight: [$away]
  - after: { expect: [{ that: $away is candidate }] }
    title: The term of $away rises
    text: $away receives no heartbeats and starts elections. It gets only its own vote, but each election raises its term.
    highlight: [$away.term, $old.term]
  - after: { wait: leader elected }
    let: { $new: leader }
    title: $away returns and forces an election
    text: >-
      $old saw the higher term and stepped down, although it was healthy. Clients had to wait for the next election,
      which $new won. $away could not win, because its log is behind.
    highlight: [term]

fix:
  title: Turn on PreVote
  text: >-
    With PreVote, a follower first asks whether it could win, and raises its term only if a majority agrees. An
    isolated follower gets no replies, so it returns with its old term, and the leader stays.
  with:
    cluster: { options: { preVote: true } }
    expect:
      - leaderChanges: { atMost: 0 }
      - writesGoOn: { during: cut, atLeast: 20 }
      - acknowledgedWritesLost: 0
      - noFinding: true
  edits:
    - replace: { expect: [{ that: $away is candidate }] }
      with: [{ after: 2s, expect: [{ that: $old is leader }] }]
    - replace: { wait: leader elected }
      with: [{ when: cut is over, wait: $away is caught up }]
    - { replace: { end: run }, with: [{ after: 2s, end: run }] }
  notes:
    - after: { expect: [{ that: $old is leader }] }
      title: $away is isolated, but keeps its term
      text: $away asks for pre-votes and has only its own, so it starts no election.
      highlight: [$away.term, $old.term]
    - after: { end: run }
      title: $away has returned, and $old is still the leader
      text: $away caught up as a follower. There was no new election.
      highlight: [$old, $away]
