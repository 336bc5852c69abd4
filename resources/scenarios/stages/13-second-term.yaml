# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Start each term as leader afresh
description: >-
  A leader of five nodes replicates entries to one follower only, loses its leadership, and has those entries
  replaced. It is elected again, and then receives that follower's confirmations from its first term. Finally
  that follower leads and answers a read.

stage:
  section: Raft §5.3, Figure 2
  hint: >-
    Reset matchIndex and nextIndex after every election, because what a follower confirmed in an earlier term
    says nothing about your current log. For the same reason, ignore a reply to a request of an earlier term.
    A follower applies an entry only after it is committed.

cluster: { system: program, nodes: 5, firstNode: n0, profile: workshop, awaitLeader: false }
workload: { clients: 0, perSecond: 20, keys: 1 }
patience: 30s

steps:
  - { wait: a leader, within: 30s, otherwise: No node became leader within 30 s. }
  - { put: { key: x, value: 1, node: leader, outcome: ok }, within: 30s }
  - let: { $a: leader, $b: other, $c: other, $d: other, $e: other }
  - { partition: { groups: [[$a, $b], [$c, $d, $e]] }, as: cut }
  - repeat: { times: 10, steps: [{ put: { key: x, value: 2, node: $a, only: true, awaited: false } }] }
  - { wait: entry 9 appended on $b, within: 15s }
  - hold: { on: $b>$a, messages: AppendEntriesReply }
    as: old-replies
  # A leader that checks its quorum may have stepped down by now.
  - hold: { on: $a>$b, messages: [RequestVote, PreVote] }
    as: a-to-b
  - { wait: 1 message held, within: 30s }
  - loss: { on: to $b, share: 100% }
  - loss: { on: from $b, share: 100%, messages: [AppendEntries, RequestVote, PreVote] }
  - wait: $c is leader or $d is leader or $e is leader
    within: 60s
    otherwise: $c, $d and $e are a majority and could reach each other, but elected no leader within 60 s.
  - { put: { key: z, value: 3, node: leader, outcome: ok }, within: 30s }
  - heal: [a-to-b, cut]
  - wait: $a truncates
    within: 60s
    otherwise: >-
      $a was connected again with entries that conflict with the leader's log, but accepted no entries in their
      place within 60 s.
  - { wait: $a is caught up or leader elected, within: 30s }
  # $a gets a few terms ahead, and is then the only candidate. Only $c can confirm its entries.
  - hold: { on: [$a>$c, $a>$d, $a>$e], messages: [RequestVote, PreVote] }
    as: requests
  - loss: { on: [$d>$a, $e>$a], share: 100%, messages: AppendEntriesReply }
  - loss: { on: [$c>$a, $d>$a, $e>$a], share: 100%, messages: [AppendEntries, RequestVote, PreVote] }
  - { wait: 3 messages held on $c or $a is leader, within: 60s }
  - loss: { on: [between $c and $d, between $c and $e, between $d and $e], share: 100% }
  - heal: requests
  - { wait: $a is leader, within: 60s }
  - parallel:
      - - put: { key: y, value: 3, node: $a, only: true, patience: 1200ms, outcome: not ok }
          otherwise: $a acknowledged a write that only it and $c are known to have.
      # A leader that checks its quorum may step down before the write arrives.
      - - { after: 200ms, wait: $a has an uncommitted entry or $a campaigns, within: 15s }
        - heal: old-replies
  # $b replaces its entries and leads, which shows what it has applied.
  - heal: all
  # A client may wait long for a replaced leader, so each node gets several.
  - workload: { clients: 20 }
  - wait: 1 write acknowledged
    within: 60s
    otherwise: All faults were healed, but the cluster acknowledged no write within 60 s.
  - workload: { clients: 0 }
  - { put: { key: y, value: 4, node: leader, outcome: ok }, within: 30s }
  - wait: everybody is caught up or leader elected
    within: 30s
    otherwise: All faults were healed, but not every node caught up with the leader within 30 s.
  - { expect: [{ logsIdentical: true }], within: 30s }
  - hold: { on: from $b, messages: [RequestVote, PreVote] }
    as: requests
  - loss: { on: to $b, share: 100%, messages: AppendEntries }
  - wait: 12 messages held or $b is leader
    within: 60s
    otherwise: >-
      $b heard from no leader, but sent too few vote requests within 60 s. A node starts a new election after
      every election timeout.
  - loss: { on: [from $a, from $c, from $d, from $e], share: 100%, messages: [RequestVote, PreVote] }
  - { if: $b is follower or $b is candidate, partition: { isolate: leader } }
  - heal: requests
  - { wait: $b is leader, within: 60s }
  # If $b has applied too many entries, it answers no request at those indexes.
  - repeat: { times: 10, steps: [{ put: { key: y, value: 5, node: $b, only: true, awaited: false } }] }
  - { put: { key: y, value: 6, node: leader, outcome: ok }, within: 60s }
  - get: { key: z, node: $b, only: true, outcome: ok, value: 3 }
    within: 60s
    otherwise: A read from $b missed a committed write that had replaced one of its entries.
  - end: run

expect:
  - noFinding: true
