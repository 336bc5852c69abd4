format: quorum-lab/exercise
version: 1
title: The lamp
minutes: 1
goal: A read returns the latest acknowledged write.
misconception: A write needs every node.
source: Raft §5.3
setup: { cluster: { nodes: 3, profile: raft-paper } }
showKey: lamp
offers:
  write: { label: Write lamp = lit, do: { put: { key: lamp, value: lit } } }
  read: { label: Read lamp, do: { get: { key: lamp } } }
questions:
  - id: value
    before: read
    ask: What will a read return?
    choices: [{ say: The new value, right: true }, { say: Nothing }]
  - id: copies
    before: write
    ask: How many nodes will store the write?
    choices:
      - { say: Only the leader, why: One copy would not survive a crash. }
      - { say: All three, right: true, why: The leader sends each entry to every follower. }
  - id: crash
    final: true
    ask: The leader crashes now. Is the write lost?
    choices: [{ say: It is lost }, { say: It survives, right: true, why: A majority has stored it. }]
objectives:
  - id: write
    text: Turn the lamp on.
    hints: [Use the button above.]
    moments: [{ did: write }, { when: write is acknowledged }]
  - id: read
    text: Check the lamp.
    hints: [A read changes nothing., Click “Read lamp”.]
    moments: [{ did: read }, { when: read gives lit }]
hints: [Watch the logs.]
explain: The leader acknowledges a write once a majority has stored it.
quiz:
  ask: How many of five nodes must store a write?
  choices:
    - { say: Three nodes, right: true, why: Three is a majority of five. }
    - { say: Five nodes, why: One crash would then stop all writes. }
solution: [{ offer: write }, { offer: read }]
decoys: [{ name: Only a read, unmet: [write, read], steps: [{ offer: read }] }]
