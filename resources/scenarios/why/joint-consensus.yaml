format: quorum-lab/incident
version: 1
title: Why does changing several members at once need joint consensus?
topic: raft
group: Membership changes
order: 86
answer: >-
  Because nodes switch to a new configuration at different times, and a majority of the old one may share no node with a
  majority of the new one, so each can have its own leader. In the joint configuration between the two, every election
  and every commit needs both majorities. Adding or removing a single voter needs no joint configuration, because those
  majorities always overlap.
conclusion: The old and the new majority must both agree
sources:
  [
    { title: 'Raft paper (extended version), §6 and Figure 10' },
    { title: 'Ongaro’s dissertation, §4.1 and §4.3' },
  ]
wordings:
  - What is C_old,new for?
  - Is it safe to add or remove two servers at once?
  - Why does reconfiguration take two steps?
  - Disjoint majorities during a configuration change
  - Can resizing a cluster cause split brain?
  - Why change only one member at a time?
  - How do I replace several replicas safely?
  - Growing a cluster from 3 to 5 nodes in one step
  - Single-server membership change vs joint consensus
  - Old and new configuration each elect a leader
  - How do nodes join or leave the cluster safely? Membership change
related: [two-leaders, lost-majority, flexible-quorums]
model:
  - >-
    In Figure 10, the cluster grows from three nodes to five, and both leaders have the same term. Here it shrinks
    from five to three, and their terms differ.
  - Timers are off, so a step starts each election.
label: Without joint consensus

scenario: bugs/skips-joint-consensus
with:
  expect:
    - finding: state-machine-safety
    - that: two leaders
    - that: entry 3 committed on n1
    - that: entry 3 committed on n3

notes:
  - after: { wait: entry 2 durable on n2 }
    title: n1 and n2 switch to three voters
    text: >-
      Entry 2 removes n4 and n5, so n1 no longer counts them. But a partition keeps that entry from the other three nodes,
      which still count five voters.
    highlight: [n1, n2]
  - after: { put: { value: red } }
    title: Two of three commit x=red
    text: n1 and n2 are a majority of the new configuration, so n1 acknowledges the write.
    highlight: [n1, n2]
  - after: { end: run }
    title: Three of five commit x=blue
    text: n3, n4 and n5 are a majority of the old configuration. They elect n3, which commits x=blue at the index of x=red.
    highlight: [n1, n3]

fix:
  label: With joint consensus
  text: n1 also needs three of the five old voters, so it commits nothing, and only n3 acknowledges a write.
  with:
    bug: null
    expect: [{ noFinding: true }, { that: entry 3 committed on n3 }, { log: { node: n1, terms: [1, 1, 1] } }]
  notes:
    - after: { wait: entry 2 durable on n2 }
      title: n1 and n2 enter a joint configuration
      text: Entry 2 lists the old configuration, n1 to n5, and the new one, n1 to n3. A partition keeps it from the other three nodes.
      highlight: [n1, n2]
    - after: { put: { value: red } }
      title: n1 cannot commit x=red
      text: n1 and n2 are a majority of the new configuration, but not of the old one. The client gets no reply.
      highlight: [n1, n2]
    - after: { end: run }
      title: Only n3 commits
      text: n3, n4 and n5 elect n3, which commits x=blue. n1 still acts as the leader of term 1, but it can commit nothing.
      highlight: [n1, n3]
