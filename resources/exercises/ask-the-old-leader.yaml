# yaml-language-server: $schema=../schemas/exercise.schema.json
format: quorum-lab/exercise
version: 1
title: Ask the old leader
group: Reads, snapshots and members
order: 100
minutes: 10
summary: Read a value from a leader that has been cut off.
goal: A read is up to date only if the node that answers it proves that it is still the leader.
misconception: The leader always has the latest value, so reads need no consensus.
source: Raft §8, dissertation §6.4

setup:
  cluster: { nodes: 5, profile: workshop, awaitLeader: false, options: { preVote: true } }
  patience: 5m
  steps:
    # On a busy machine, n1 may already be the leader before this step.
    - { campaign: n1, refused: allowed }
    - wait: n1 is leader
    - put: { key: colour, value: red }
    - wait: everybody is caught up

showKey: colour
tools: [partition]
offers:
  heal: { label: Heal the partition, during: cut, do: { heal: all } }
  blue:
    label: Write colour = blue
    during: stale
    do: { put: { key: colour, value: blue, node: leader, awaited: false } }
  old:
    label: Read locally from n1
    during: stale
    do: { get: { key: colour, read: stale, node: n1, awaited: false } }
  sure:
    { label: Read through the log, during: current, do: { get: { key: colour, read: log, awaited: false } } }
  proof:
    label: Read from n1 with ReadIndex
    during: [silent, blue-at-last]
    do: { get: { key: colour, read: read-index, node: n1, only: true, awaited: false } }
  mend: { label: Heal the partition, during: blue-at-last, do: { heal: all } }

questions:
  - id: colour
    ask: >-
      The colour is red. The leader, n1, is isolated. The other nodes elect a new leader, and a client writes
      blue. What does a local read from n1 return?
    choices:
      - { say: red, when: old gives red, while: blue is acknowledged }
      - { say: blue }
      - { say: Nothing }

objectives:
  - id: cut
    text: Isolate n1, and wait until the other nodes have elected a new leader.
    moments:
      - { did: { partition: n1 } }
      - { when: leader elected }
  - id: stale
    text: Write blue, then read from n1.
    moments:
      - { did: blue }
      - { when: blue is acknowledged }
      - { did: old }
      - { when: old gives red }
  - id: current
    text: >-
      Leave n1 isolated and read through the log. The client retries until it finds a node that can commit.
    moments:
      - { did: sure, while: two leaders }
      - { when: sure gives blue }
  - id: silent
    bonus: true
    text: >-
      With ReadIndex, the leader confirms that it is still the leader before it answers. Read from n1 this way
      while it is isolated.
    moments:
      - { did: proof }
      - { when: proof is open, for: 3s }
    explain: >-
      n1 still believes that it is the leader, but no other node confirms it. So n1 does not answer, which is
      better than returning a stale value.
  - id: blue-at-last
    bonus: true
    text: Now make n1 return blue.
    moments:
      - { did: mend }
      - { when: n1 is follower }
      - { did: proof }
      - { when: proof gives blue }
    explain: >-
      n1 stepped down when it saw the newer term. As a follower, it asks the new leader for the commit index
      and answers once it has applied the log up to that index.

hints:
  - Which nodes know about blue, and which node cannot?
  - n1 receives nothing that is written after the partition starts.
  - >-
    Click n1, then Isolate. Wait until another node shows a star. Then click the highlighted button in the
    lesson, three times in all.

explain: |
  n1 still believed that it was the leader, because no message about the new term had reached it. It answered
  from its own state and returned red: a stale read. A read through the log must be committed by a majority,
  and n1 no longer has one. A linearizable read therefore needs proof of leadership: a log entry, a round of
  heartbeats (ReadIndex), or a lease, which depends on clocks. No check fails here, because the first read
  explicitly allowed stale data.

quiz:
  ask: >-
    A leader’s process is paused for a minute. When it resumes, a read request is waiting. What must it do to
    be sure that its answer is up to date?
  choices:
    - say: Have a majority confirm that it still leads
      right: true
      why: >-
        Another leader may have committed writes during the pause. Only fresh replies from a majority rule
        that out.
    - say: Read the value from its disk, not from memory
      why: Its disk is as old as its memory. Newer writes would be on other nodes.
    - say: Check that its own role is still leader
      why: >-
        Its role changes only when it hears of a newer term. A replaced leader still believes that it leads.
    - say: Apply all the entries in its own log first
      why: Its own log cannot contain writes that another leader committed during the pause.

solution:
  - partition: { isolate: n1 }
    as: cut
  - wait: leader elected
  - after: 1s
    offer: blue
  - after: 2s
    offer: old
  - after: 1s
    offer: sure
  - { after: 3s, say: Only the majority has the current value }

further:
  - offer: proof
  - after: 4s
    offer: mend
  - after: 2s
    offer: proof
  - { after: 1s, say: n1 has asked the new leader }

decoys:
  - name: Read before blue was written
    unmet: [stale, current]
    steps:
      - partition: { isolate: n1 }
        as: cut
      - wait: leader elected
      - after: 1s
        offer: old
      - after: 1s
        offer: blue
      - { after: 3s, say: Red was the current value at that time }
  - name: No node is isolated
    unmet: [cut, stale, current]
    steps:
      - offer: blue
      - after: 1s
        offer: old
      - after: 1s
        offer: sure
      - { after: 3s, say: n1 has received blue }
