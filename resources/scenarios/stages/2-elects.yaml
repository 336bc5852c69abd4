# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Elect a leader, then replace it
description: >-
  Three nodes elect a leader. One follower is cut off and keeps asking for votes, while the leader must keep
  the other one. Then the leader is killed. There are no clients yet.

stage:
  section: Raft §5.2
  hint: >-
    A node that hears from no leader for a random election timeout starts an election, also if it had a leader
    before. The winner sends heartbeats, and each heartbeat resets the follower's timer. The lab recognises a
    leader by its AppendEntries messages, so include term and prev_log_index even in a heartbeat.

cluster: { system: program, nodes: 3, firstNode: n0, profile: workshop, awaitLeader: false }

steps:
  - wait: a leader
    within: 12s
    otherwise: No node became leader within 12 s.
  - let: { $alone: follower }
  - hold: { on: from $alone, messages: [RequestVote, PreVote] }
    as: requests
  - loss: { on: to $alone, share: 100% }
    as: deaf
  - wait: 1 message held or $alone is leader
    within: 15s
    otherwise: >-
      $alone heard from no leader for 15 s, but sent no vote request. A follower starts an election when its
      election timer expires.
  # $alone may have won an election just before it was cut off.
  - { wait: $alone is follower or $alone is candidate, within: 1s }
  - wait: 4 messages held
    within: 15s
    otherwise: >-
      $alone asked for votes, got no answer, and did not ask again within 15 s.
  # The lab does not know the election timeout, so it counts the timeouts of $alone.
  - wait: 12 messages held
    within: 60s
    otherwise: >-
      $alone heard from no leader, but sent too few vote requests within 60 s. A node starts a new election
      after every election timeout.
  - wait: at most 2 leaders elected
    within: 2s
    otherwise: Two connected nodes kept electing new leaders.
  - release: { on: leader, how: drop }
    refused: allowed
  - if: $alone is candidate
    wait: $alone campaigns
    within: 15s
    otherwise: >-
      $alone got no votes, but stayed in the same term for 15 s. Each election needs a new term.
  - kill: leader
  - heal: [requests, deaf]
  - wait: a leader
    within: 30s
    otherwise: The leader was killed, and the other two nodes elected no leader within 30 s.
  - end: run

expect:
  - noFinding: true
