# yaml-language-server: $schema=../schemas/exercise.schema.json
format: quorum-lab/exercise
version: 1
title: The disk that lies
group: Disks
order: 125
minutes: 12
goal: What a node promises must be on its disk before.
misconception: With several copies nobody needs to wait for a disk.
source: Raft Figure 2, dissertation §11.7.3

# The simulation does not model disks that ignore fsync.
engines: [process]
setup:
  cluster: { nodes: 3, profile: workshop }
  patience: 1m

tools: [restart, kill]
offers:
  write-on: { label: Write lamp = on, during: kept, do: { put: { key: lamp, value: 'on', awaited: false } } }
  lie: { label: Let all three disks lie, during: lost, do: { lyingDisk: all } }
  write-off:
    { label: Write lamp = off, during: lost, do: { put: { key: lamp, value: 'off', awaited: false } } }
  power:
    label: Cut the power everywhere, and switch it on
    do:
      # Each node loses power right after its next disk write.
      - powerLoss: { node: all, kept: 0 }
      - put: { key: other, value: 1, awaited: false }
      - wait: 3 nodes are down
      - restart: killed
  # Restores a known state, whatever the student tried before: lamp = on is stored on every disk.
  two-lie:
    label: Lamp on; then only n1 and n2 lie
    during: one-honest
    do:
      - heal: all
      - put: { key: lamp, value: 'on' }
      - wait: everybody is caught up
      - lyingDisk: n1
      - lyingDisk: n2
  write-red:
    { label: Write lamp = red, during: one-honest, do: { put: { key: lamp, value: red, awaited: false } } }
  ask: { label: Ask for lamp, do: { get: { key: lamp, awaited: false } } }

questions:
  - id: lost
    ask: Three disks say that a write is safe, so the client is told ok. In truth it is still in their memory, and all lose power at once. Is it lost?
    choices:
      - { say: 'Yes', when: ask gives on, while: write-off is acknowledged }
      - { say: 'No, there are three copies', when: ask gives off }

objectives:
  - id: kept
    text: Write lamp = on, cut the power everywhere, and ask for lamp. It is still on.
    moments:
      - { did: write-on }
      - { when: write-on is acknowledged }
      - { did: power }
      - { when: 3 nodes are down }
      - { when: a leader }
      - { did: ask }
      - { when: ask gives on }
  - id: lost
    text: Let all three disks say “synced” when they are not. Write lamp = off, cut the power again, and ask for lamp.
    moments:
      - { did: lie }
      - { did: write-off }
      - { when: write-off is acknowledged }
      - { did: power }
      - { when: 3 nodes are down }
      - { when: a leader }
      - { did: ask }
      - { when: ask gives on }
  - id: one-honest
    bonus: true
    text: Only n1 and n2 lie, and n3 is honest. Lose a write all the same.
    moments:
      - { did: two-lie }
      - { did: { kill: n3 } }
      - { did: write-red, while: n3 is down }
      - { when: write-red is acknowledged, while: n3 is down }
      - { did: power, while: n3 is down }
      - { when: 3 nodes are down }
      - { when: a leader }
      - { did: ask }
      - { when: ask gives on }
    explain: An honest disk keeps only what it was given. n3 was away, the two liars were a majority, and so the client was told ok with no copy on any disk.

hints:
  - What does “synced” mean to a disk that lies?
  - One disk that tells the truth would be enough to keep the write.
  - Press the buttons from left to right, and wait after each until a node has the star.

explain: |
  You wrote “off”, and were told “on”: the write is lost.
  Each node had said that the write is on its disk, so the client was told ok. It was in the memory of the disks alone, and the power took all three copies at
  once. Copies help when machines fail one by one. That is why a node waits for its disk before it promises anything. The findings, which the
  line at the bottom counts, are the promises that were broken.

solution:
  - offer: write-on
  - after: 1s
    offer: power
  - wait: leader elected
  - offer: ask
  - after: 1s
    offer: lie
  - after: 1s
    offer: write-off
  - after: 1s
    offer: power
  - wait: leader elected
  - offer: ask
  - { after: 1s, say: The lamp is on again }

further:
  - offer: two-lie
  - after: 1s
    kill: n3
  - after: 3s
    offer: write-red
  - after: 1s
    offer: power
  - wait: leader elected
  - offer: ask
  - { after: 1s, say: Red is on no disk }

decoys:
  - name: The disks are honest
    unmet: [lost]
    steps:
      - offer: write-on
      - after: 1s
        offer: power
      - wait: leader elected
      - offer: ask
      - after: 1s
        offer: write-off
      - after: 1s
        offer: power
      - wait: leader elected
      - offer: ask
      - { after: 1s, say: The lamp is off }
