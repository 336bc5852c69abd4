format: quorum-lab/incident
version: 1
title: 'Raft: a flaw in single-server membership changes'
date: '2015'
story: >-
  In 2015, Diego Ongaro reported a flaw in the membership change of his dissertation, which adds or removes one
  node at a time. Two leaders could each make one change, so that their majorities did not overlap. The remedy
  is one more rule: a leader must first commit an entry of its own term. hashicorp/raft has this rule.
mechanism: >-
  Two leaders of different terms each remove one node from the same configuration. The two new configurations
  have majorities with no node in common, so a leader can be elected without a committed entry.
sources:
  - title: Diego Ongaro's report on the raft-dev mailing list
    url: https://groups.google.com/g/raft-dev/c/t4xj6dJTP6E
  - title: The errata of the dissertation
    url: https://github.com/ongardie/dissertation#updates-and-errata
  - title: The source code of hashicorp/raft
established:
  - The algorithm in the dissertation had this flaw.
  - hashicorp/raft has the rule that fixes it.
model:
  - This is a flaw in an algorithm. The scenario does not reproduce an outage of a real cluster.
  - The lab's own nodes run with a planted bug that omits the rule. The scenario starts each election itself and drops selected messages.

scenario: bugs/change-without-own-commit
with:
  expect: [{ finding: configuration }, { finding: leader-completeness }]
edits:
  - replace: { wait: n2 refuses or entry 3 committed on n2 }
    with: [{ wait: entry 3 committed on n2 }]
notes:
  - after: { wait: entry 2 durable on n1 }
    title: n1 is isolated and removes n2
    text: >-
      A node uses a configuration as soon as it is in its log. For n1, the members are now n1, n3 and n4. No other
      node has received this entry.
    highlight: [n1.log]
  - after: { wait: entry 3 committed on n2 }
    title: n2 is elected and removes n1
    text: >-
      The entries of n2 reach only n4, and two of four nodes are no majority. But after the change, the members
      are n2, n3 and n4, so the same two nodes commit entries 2 and 3.
    highlight: [n2.log, n4.log]
  - after: { end: run }
    title: n1 is elected without the committed entries
    text: >-
      n1 and n3 are a majority of the configuration of n1, and n2 and n4 are a majority of the other one. These
      majorities have no node in common, so Raft's safety no longer holds.
    highlight: [log]

fix:
  title: Commit an entry before changing the membership
  price: A new leader must commit one entry before it can change the membership.
  text: >-
    A new leader accepts a membership change only after it has committed an entry of its own term. A majority
    then has that entry, so a node with an uncommitted change from an older term can no longer win an election.
  with:
    bug: null
    expect: [{ noFinding: true }]
  edits:
    - replace: { wait: entry 3 committed on n2 }
      with: [{ wait: n2 refuses }, { wait: entry 2 durable on n4 }]
  notes:
    - after: { wait: entry 2 durable on n1 }
      title: n1 is isolated and removes n2
      text: As before, no other node receives this change.
      highlight: [n1.log]
    - after: { wait: entry 2 durable on n4 }
      title: n2 is elected, but refuses to remove n1
      text: The first entry of its term is on only two of four nodes, so n2 has not committed it.
      highlight: [n2.log, n4.log]
    - after: { end: run }
      title: n1 is elected, and nothing is lost
      text: n2 committed nothing, so the log of n1 contains every committed entry.
      highlight: [log]
