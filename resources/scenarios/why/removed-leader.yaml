format: quorum-lab/incident
version: 1
title: What happens if a membership change removes the leader?
topic: raft
group: Membership changes
order: 87
answer: >-
  The leader keeps replicating entries, without counting itself towards a majority, and steps down when the new
  configuration is committed. Before that commit, the remaining nodes may be unable to elect a leader among
  themselves. An implementation can instead transfer leadership first, and let the new leader remove the old
  one.
conclusion: A leader commits its own removal, then steps down
sources: [{ title: 'Raft paper (extended version), §6' }, { title: 'Ongaro’s dissertation, §4.2.2' }]
wordings:
  - What if the leader is not in the new configuration?
  - Leader is not part of C_new
  - Can the leader remove itself from the cluster?
  - RemoveServer or RemovePeer called with the id of the current leader
  - Member remove on the leader triggers an election
  - How do I decommission the node that is currently master?
  - Do I have to transfer leadership before deleting the leader?
  - Removed node is still acting as leader
  - Does a leader that is leaving count towards the quorum?
  - Scaling down kicked out the leader, short downtime
  - When should the leader step down after a conf change that drops it?
related: [joint-consensus, new-node, old-leader-returns]
model:
  - The lab shows a node without a vote as a learner, where the paper says follower.
  - Timers are off, so a step starts each election. Only one voter changes, so there is no joint configuration. New leaders append no no-op.

scenario:
  cluster:
    nodes: 3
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
    - { hold: { on: to n3 }, as: slow }
    - { remove: n1, awaited: false }
    - wait: entry 2 durable on n1
    - wait: entry 2 durable on n2
    - { after: 200ms, expect: [{ that: entry 2 not committed }, { leader: n1 }] }
    - heal: slow
    - wait: no leader
    - campaign: n2
    - wait: n2 is leader
    - put: { key: x, value: blue, node: n2, outcome: ok }
    - end: run
  expect:
    - noFinding: true
    - that: n2 is leader
    - configuration: { voters: [n2, n3] }
    - log: { node: n1, terms: [1, 1] }
    - log: { node: n3, terms: [1, 1, 2] }

notes:
  - after: { after: 200ms }
    title: n1 leads, but does not count itself
    text: >-
      Entry 2 makes n2 and n3 the only voters, so both must store it. n1 and n2 have it, but the message to n3
      is held, so it is not committed.
    highlight: [n1.log, n2.log]
  - after: { wait: no leader }
    title: The change is committed, and n1 steps down
    text: >-
      n3 has stored entry 2 too. n1 has no vote now, so the lab shows it as a learner. The cluster has no leader
      until n2 or n3 wins an election.
    highlight: [n1]
  - after: { end: run }
    title: The cluster continues without n1
    text: n2 won term 2 and committed x=blue with n3. n1 is still running, but receives no more entries.
    highlight: [n2, n3]
