# yaml-language-server: $schema=../schemas/exercise.schema.json
format: quorum-lab/exercise
version: 1
title: Find the planted bug
group: Bugs
order: 140
minutes: 15
goal: From a broken promise one goes back to the rule that was not obeyed.
misconception: The node with the wrong result is the one with the bug.
source: Help, Planted bugs

# Each bug is triggered by its scenario before the student sees the cluster.
bugs:
  - bug: vote-not-durable
    culprit: { node: n2, event: vote, where: { candidate: n1, term: 1 } }
    hint: Look at n2 when it hears RequestVote for the first time, and at what leaves it before its disk is done.
    explain: >-
      n2 answered before its vote was on disk. The power cut took the vote, so n2 voted again in the same term, and two nodes led it. Raft
      libraries had this bug.
  - bug: step-down-clears-vote
    culprit: { node: n2, event: vote, where: { candidate: n1, term: 1 } }
    hint: Look at n2 when the old request of n1 reaches it. For whom had it voted in that term?
    explain: >-
      n2 had voted for itself in term 1. It forgot that when it became a follower, and voted a second time in the same term. CCF, a framework of Microsoft's, had this bug.
  - bug: ack-before-durable
    culprit: { node: n2, event: append, where: { first: 1, last: 1, term: 1 } }
    hint: Look at n2 when it appends entry 1, and at what leaves it before its disk is done.
    explain: >-
      n2 said that it has the entry before its disk had it, and lost it in a power cut before you came. n1 had counted on it and told the
      client ok. The store etcd did so in clusters of one member.
  - bug: append-truncates-match
    culprit: { node: n2, event: truncate }
    hint: Look at the log of n2 when an old AppendEntries arrives a second time.
    explain: >-
      The old message agreed with the log of n2, and still n2 threw away what stood behind it, which it had acknowledged already. Libraries
      of Raft had this bug.
  - bug: commit-old-term
    culprit: { node: n1, event: commit, where: { to: 1 } }
    hint: Look at what n1 commits in term 3, and of which term that entry is.
    explain: >-
      n1 committed an entry of term 1 because two of three had it. n3, whose last entry is of term 2, could still be elected and replace it.
      This is Figure 8 of the paper, and several libraries had the bug.
  - bug: snapshot-drops-log
    culprit: { node: n2, event: snapshot, where: { stage: saved } }
    hint: Look at the log of n2 before and after it saves its snapshot.
    explain: >-
      The snapshot of n2 held entry 1, and n2 gave up entry 2 as well, which it had acknowledged. n1 had counted on it. Camunda had this bug.

questions:
  - id: rule
    after: event
    ask: Which sentence does this Raft not obey?
    choices:
      - { say: A vote is on disk before it is given, when: the bug is vote-not-durable }
      - { say: A candidate that becomes a follower keeps its vote, when: the bug is step-down-clears-vote }
      - { say: An entry is on disk before it is acknowledged, when: the bug is ack-before-durable }
      - {
          say: Only entries that contradict the leader's are removed,
          when: the bug is append-truncates-match,
        }
      - {
          say: A leader commits an entry of an earlier term only together with one of its own term,
          when: the bug is commit-old-term,
        }
      - { say: A snapshot replaces only what is applied, when: the bug is snapshot-drops-log }

objectives:
  - id: event
    text: >-
      This cluster has broken a promise, because its nodes lack one rule of Raft. Checks (the shield at the left) names what came of it and leads to
      events. Select the first event that should not have been, and press “This is it”.
    moments:
      - did: point
  - id: rule
    text: Say which rule they lack.
    moments:
      - did: answer

hints:
  - Open Checks. What was promised, and which two events contradict each other?
  - Go back on the Timeline to the earlier one. What did its node know then, and what was on its disk?

explain: >-
  What a check finds is what came of a mistake. The mistake itself was made earlier, often by another node that followed all other rules.

solution:
  - point: right
  - answer: rule

decoys:
  - name: Guessed without looking
    unmet: [event, rule]
    steps:
      - answer: rule
