# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Keep the old leader's last write
description: >-
  The leader acknowledges a write and is killed before it can tell the followers that the write is committed.
  A client then reads from the next leader.

stage:
  section: Raft §5.4, §8
  hint: >-
    A new leader does not know which of its entries are committed. It must keep all of them, and must commit
    an entry of its own term before it answers a read from its state. A vote request names the last entry of
    the log, whether it is committed or not.

cluster: { system: program, nodes: 3, firstNode: n0, profile: workshop, awaitLeader: false }
patience: 5s

steps:
  - { wait: a leader, within: 30s, otherwise: No node became leader within 30 s. }
  - { put: { key: x, value: 1, node: leader, outcome: ok }, within: 30s }
  - let: { $old: leader, $b: other, $c: other }
  # A new leader may not know that the write is committed.
  - wait: entry 1 committed everywhere or leader elected
    within: 30s
    otherwise: >-
      A write was acknowledged, but within 30 s not every follower accepted an AppendEntries whose leader_commit
      includes it.
  - { wait: entry 1 committed everywhere, within: 5s }
  - loss: { on: [from $b, from $c], share: 100%, messages: [RequestVote, PreVote] }
    as: requests
  - hold: { on: from $old, messages: [RequestVote, PreVote] }
  # From here on, $old stops leading only if it checks its quorum.
  - { wait: $b follows $old, within: 15s }
  - parallel:
      # A leader that checks its quorum may step down before it gets the confirmations.
      - - { wait: 1 write acknowledged or 1 message held on $b, within: 30s }
      - - { hold: { on: to $old, messages: AppendEntriesReply }, as: replies }
        - put: { key: x, value: 2, node: $old, only: true, awaited: false }
        - repeat: { times: 2, steps: [{ put: { key: z, value: 2, node: $old, only: true, awaited: false } }] }
        - { wait: $b has an uncommitted entry or 1 message held on $b, within: 30s }
        - loss: { on: from $old, share: 100%, messages: AppendEntries }
        - heal: replies
  - kill: $old
  - heal: requests
  - wait: a leader
    within: 60s
    otherwise: The leader was killed, and $b and $c elected no leader within 60 s.
  - get: { key: x, node: leader, only: true, patience: 500ms }
  - { put: { key: y, value: 3, node: leader, outcome: ok }, within: 30s }
  - { get: { key: x, node: leader, outcome: ok }, within: 30s }
  - end: run

expect:
  - noFinding: true
