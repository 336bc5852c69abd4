# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Replace conflicting entries
description: >-
  A leader that is cut off appends many entries, while the others commit a few. It then receives entries that
  follow a conflicting one, and asks for votes with its longer but older log. After its log is repaired, it
  leads again and answers reads.

stage:
  section: Raft §5.3, §5.4.1
  hint: >-
    Accept an AppendEntries only if your entry at prev_log_index has the term prev_log_term. At the first
    conflict, delete that entry and all that follow it. Advance the commit index only after that check, also
    in a heartbeat, and no further than the last entry of the request. Apply only committed entries, each once
    and in order, and answer a client only if the applied entry is still its request. In a vote, a later last
    term beats a longer log.

cluster: { system: program, nodes: 3, firstNode: n0, profile: workshop, awaitLeader: false }
workload: { clients: 0, perSecond: 20, keys: 1 }
patience: 30s

steps:
  - { wait: a leader, within: 30s, otherwise: No node became leader within 30 s. }
  - { put: { key: x, value: 1, node: leader, outcome: ok }, within: 30s }
  - wait: entry 1 appended everywhere
    within: 30s
    otherwise: A write was acknowledged, but not every follower confirmed its entry within 30 s.
  - let: { $old: leader, $b: other, $c: other }
  - loss: { on: [from $old, to $old], share: 100%, messages: [RequestVote, PreVote] }
    as: no-votes
  - loss: { on: to $old, share: 100%, messages: AppendEntries }
    as: cut
  - hold: { on: from $old, messages: AppendEntries }
    as: old-entries
  - repeat: { times: 20, steps: [{ put: { key: x, value: 2, node: $old, only: true, awaited: false } }] }
  - put: { key: x, value: 2, node: $old, only: true, patience: 50ms, outcome: unknown }
  - { wait: $old has an uncommitted entry, within: 15s }
  - wait: $b is leader or $c is leader
    within: 60s
    otherwise: $b and $c no longer heard from $old, but elected no leader within 60 s.
  - { put: { key: z, value: 3, node: leader, outcome: ok }, within: 30s }
  - { put: { key: y, value: 4, node: leader, outcome: ok }, within: 30s }
  - let: { $new: leader, $b: $old, $c: $old, $third: other }
  # The next leader starts at the end of its log, and $old cannot ask it for earlier entries.
  - loss: { on: from $old, share: 100%, messages: AppendEntriesReply }
    as: replies
  - { partition: { isolate: $new }, as: new-cut }
  - heal: [old-entries, cut, no-votes]
  - wait: $third is leader or leader elected
    within: 60s
    otherwise: $third and $old could reach each other, but elected no leader within 60 s.
  - { wait: $third is leader, within: 15s }
  - heal: new-cut
  - { put: { key: y, value: 5, node: leader, outcome: ok }, within: 30s }
  # The heartbeat that announces this commit also reaches $old.
  - wait: entry 4 committed on $new or leader elected
    within: 30s
    otherwise: >-
      $new was connected again, but within 30 s accepted no AppendEntries whose leader_commit includes the last
      write.
  - { wait: entry 4 committed on $new, within: 30s }
  # $old gets a few terms ahead, and is then the only candidate.
  - hold: { on: $old>$new, messages: [RequestVote, PreVote] }
    as: requests
  - hold: { on: $old>$third, messages: [RequestVote, PreVote] }
    as: clock
  - loss: { on: to $old, share: 100%, messages: [AppendEntries, RequestVote, PreVote] }
    as: deaf
  - wait: 6 messages held or $old is leader
    within: 30s
    otherwise: >-
      $old heard from no leader, but sent too few vote requests within 30 s. A node starts a new election after
      every election timeout.
  - loss: { on: between $new and $third, share: 100% }
    as: apart
  - heal: requests
  - release: { on: $third, how: drop }
  - wait: 2 messages held or $old is leader
    within: 30s
    otherwise: >-
      $old heard from no leader, but sent too few vote requests within 30 s. A node starts a new election after
      every election timeout.
  - heal: [apart, deaf, replies, clock]
  # A client may wait long for a replaced leader, so each node gets several.
  - workload: { clients: 9 }
  - wait: 1 write acknowledged
    within: 60s
    otherwise: All faults were healed, but the cluster acknowledged no write within 60 s.
  - workload: { clients: 0 }
  - wait: everybody is caught up
    within: 30s
    otherwise: >-
      $old had conflicting entries. All faults were healed, but not every node caught up with the leader within
      30 s.
  - { put: { key: y, value: 6, node: leader, outcome: ok }, within: 30s }
  - { expect: [{ logsIdentical: true }], within: 30s }
  # $old leads again, which shows what it has applied.
  - hold: { on: from $old, messages: [RequestVote, PreVote] }
    as: requests
  - loss: { on: to $old, share: 100%, messages: [AppendEntries, RequestVote, PreVote] }
  - wait: 6 messages held or $old is leader
    within: 60s
    otherwise: >-
      $old heard from no leader, but sent too few vote requests within 60 s. A node starts a new election after
      every election timeout.
  - loss: { on: between $new and $third, share: 100% }
  - heal: requests
  - { wait: $old is leader, within: 60s }
  # If $old has applied too many entries, it answers no request at those indexes.
  - repeat: { times: 20, steps: [{ put: { key: y, value: 7, node: $old, only: true, awaited: false } }] }
  - { put: { key: y, value: 8, node: leader, outcome: ok }, within: 60s }
  - get: { key: z, node: $old, only: true, outcome: ok, value: 3 }
    within: 60s
    otherwise: A read from $old missed a committed write that had replaced one of its own entries.
  - end: run

expect:
  - noFinding: true
