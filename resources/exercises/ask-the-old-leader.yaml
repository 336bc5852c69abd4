# yaml-language-server: $schema=../schemas/exercise.schema.json
format: quorum-lab/exercise
version: 1
title: Ask the old leader
group: Clients
order: 100
minutes: 10
goal: A read needs proof that whoever answers still leads.
misconception: The leader always knows the newest value; or reads need no consensus.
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

tools: [partition]
offers:
  heal: { label: Heal the cut, during: cut, do: { heal: all } }
  blue:
    label: Write colour = blue
    during: stale
    do: { put: { key: colour, value: blue, node: leader, awaited: false } }
  old:
    label: Ask n1 what it holds
    during: stale
    do: { get: { key: colour, read: stale, node: n1, awaited: false } }
  sure:
    { label: Ask through the log, during: current, do: { get: { key: colour, read: log, awaited: false } } }
  proof:
    label: Ask n1 by ReadIndex
    during: [silent, blue-at-last]
    do: { get: { key: colour, read: read-index, node: n1, only: true, awaited: false } }
  mend: { label: Heal the cut, during: blue-at-last, do: { heal: all } }

questions:
  - id: colour
    ask: The colour is red. n1 leads and is cut off. The others elect a leader, and blue is written. What does n1 say it holds?
    choices:
      - { say: red, when: old gives red, while: blue is acknowledged }
      - { say: blue, when: old gives blue }
      - { say: Nothing, when: old has failed }

objectives:
  - id: cut
    text: Select n1 and press “Isolate”. Wait until the others have a new leader.
    moments:
      - { did: { partition: n1 } }
      - { when: leader elected }
  - id: stale
    text: Write blue. Then ask n1.
    moments:
      - { did: blue }
      - { when: blue is acknowledged }
      - { did: old }
      - { when: old gives red }
  - id: current
    text: Leave n1 cut off, and ask through the log. The client looks for a node that can commit.
    moments:
      - { did: sure, while: two leaders }
      - { when: sure gives blue }
  - id: silent
    bonus: true
    text: ReadIndex is a read for which the leader first proves that it still leads. Ask n1 in this way, while it is cut off.
    moments:
      - { did: proof }
      - { when: proof is open, for: 3s }
    explain: n1 still believes that it leads, but it asked the others and nobody confirmed it. So it says nothing, which is better than red.
  - id: blue-at-last
    bonus: true
    text: Now bring n1 to say blue.
    moments:
      - { did: mend }
      - { when: n1 is follower }
      - { did: proof }
      - { when: proof gives blue }
    explain: The first read was refused as soon as n1 heard of the newer term. As a follower it asks the new leader, and answers when it has all that was committed by then.

hints:
  - Who knows of blue, and who cannot?
  - What is written after the cut, n1 cannot hear.
  - Click n1, then Isolate. Wait for the new star. Then press the buttons from left to right.

explain: |
  n1 still took itself for the leader. Nobody had told it otherwise, and it answered with what it had: red. A read through the log has to be
  committed by a majority, and no majority follows n1 any more. So whoever wants to be sure needs proof: an entry in the log, a round of
  heartbeats (ReadIndex), or a lease that rests on clocks. No check fails here, because the first read asked for no proof.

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
  - { after: 3s, say: Only a majority knows what is true now }

further:
  - offer: proof
  - after: 4s
    offer: mend
  - after: 2s
    offer: proof
  - { after: 1s, say: n1 has asked who leads }

decoys:
  - name: Asked before blue was written
    unmet: [stale, current]
    steps:
      - partition: { isolate: n1 }
        as: cut
      - wait: leader elected
      - after: 1s
        offer: old
      - after: 1s
        offer: blue
      - { after: 3s, say: Red was right at that time }
  - name: Nobody is cut off
    unmet: [cut, stale, current]
    steps:
      - offer: blue
      - after: 1s
        offer: old
      - after: 1s
        offer: sure
      - { after: 3s, say: n1 knows of blue }
