format: quorum-lab/incident
version: 1
title: Why can't the survivor of a two-node cluster elect itself?
topic: raft
group: Majorities and cluster size
order: 12
answer: >-
  Because a candidate needs votes from a majority of the whole cluster, and a majority of two is two. To the
  survivor, a crashed peer looks the same as a broken link, so if one vote were enough, both nodes could lead
  and commit different writes. A cluster needs three nodes to survive one failure, and the last running node of
  a larger cluster cannot elect itself either.
conclusion: One vote of two is not a majority
sources: [{ title: 'Raft paper (extended version), §5.2 and §2' }, { title: 'Ongaro’s dissertation, §3.4' }]
wordings:
  - 2 node cluster, killed the leader and the other one never takes over
  - Last remaining server is stuck in candidate state
  - Follower does not become leader when only one node is left
  - No failover with two servers, primary and standby
  - Election timeout reached, restarting election forever
  - Term keeps increasing but no leader is elected after the peer went down
  - Stopped 2 of 3 nodes and the third will not promote itself
  - Candidate votes for itself but never wins, votes needed 2
  - No cluster leader after shutting down one of two instances
  - Can I get HA with just two machines?
  - Single surviving member keeps sending RequestVote to dead peers
  - Is a two-node cluster highly available?
  - A node crashed, and no other node becomes the leader
related: [lost-majority, odd-number, two-leaders]
model:
  - >-
    Timers are off, so a step starts the election. With timers, n2 would try again in a higher term after every election
    timeout. New leaders append no no-op.
label: With two nodes

scenario:
  cluster:
    nodes: 2
    profile: raft-paper
    awaitLeader: false
    options:
      heartbeatMs: 300000
      electionTimeoutMs: { min: 600000, max: 600000 }
      termStartNoOp: false
      clientSessions: false
  patience: 2s
  steps:
    - campaign: n1
    - wait: n1 is leader
    - put: { key: x, value: red, node: n1, outcome: ok }
    - wait: entry 1 durable everywhere
    - kill: n1
    - campaign: n2
    # No condition holds in both runs, because only one of the two elections ends.
    - { after: 1s, put: { key: x, value: blue, node: n2, only: true } }
    - end: run
  expect:
    - noFinding: true
    - that: n2 is candidate
    - that: no leader
    - log: { node: n2, terms: [1] }

notes:
  - after: { kill: n1 }
    title: The leader crashes
    text: n1 committed x=red and is now down. n2 has the whole log, but cannot know whether n1 crashed or is only cut off.
    highlight: [n1, n2]
  - after: { end: run }
    title: n2 remains a candidate
    text: n2 started an election for term 2. It has its own vote and needs two, so there is no leader to accept the next write.
    highlight: [n2]

fix:
  label: With three nodes
  text: A majority is still two, and two nodes are left. n2 wins with the vote of n3, and commits the write.
  with:
    cluster: { nodes: 3 }
    expect:
      [{ noFinding: true }, { that: n2 is leader }, { that: entry 2 committed on n2 }, { acknowledged: 100% }]
  notes:
    - after: { kill: n1 }
      title: The leader crashes
      text: n1 committed x=red and is now down. This time, two nodes are left.
      highlight: [n2, n3]
    - after: { end: run }
      title: n2 wins with two votes of three
      text: n3 voted for n2, which now leads term 2 and has committed x=blue.
      highlight: [n2, n3]
