# yaml-language-server: $schema=../schemas/exercise.schema.json
format: quorum-lab/exercise
version: 1
title: When is a write safe?
group: Logs
order: 30
minutes: 8
goal: A leader commits its new entry once a majority has it on disk.
misconception: The leader has it, so it is written; or every follower must have it.
source: Raft §5.3, Figure 2

setup:
  cluster:
    nodes: 3
    profile: workshop
    awaitLeader: false
    options:
      # Election timers and heartbeats are effectively off, so only the student causes messages.
      electionTimeoutMs: { min: 600000, max: 600000 }
      heartbeatMs: 300000
  patience: 10m
  steps:
    - campaign: n1
    - wait: entry 1 durable everywhere
    - hold: { on: all, messages: AppendEntries }
      as: door

logs: true
tools: [release]
offers:
  write:
    { label: Write lamp = on, do: { put: { key: lamp, value: 'on', node: n1, only: true, awaited: false } } }

questions:
  - id: who
    ask: n1 leads, and what it sends is held back for you. It writes. Who must have the entry on disk before the client hears ok?
    choices:
      - { say: All three, when: write is acknowledged, while: entry 2 durable everywhere }
      - {
          say: n1 and one more,
          when: write is acknowledged,
          while: entry 2 durable on n2 or entry 2 durable on n3,
        }
      - { say: n1 alone, when: write is acknowledged }

objectives:
  - id: not-yet
    text: Press “Write lamp = on”. n1 has the entry on disk, and the client waits all the same.
    moments:
      - { did: write }
      - { when: entry 2 durable on n1 }
      - { when: write is open, for: 3s }
  - id: safe
    text: Deliver one of the messages that are held.
    moments:
      - { did: release }
      - { when: write is acknowledged, while: 1 message held, within: 5s }
    misses:
      - {
          when: everybody is caught up,
          say: 'Both others have it already. Write once more, and deliver one message alone.',
        }

hints:
  - What waits before n2 and before n3?
  - Let one of them hear of the entry, not both.
  - Under “Held messages” press Deliver in the first row.

explain: |
  n1 had the entry on disk at once and said nothing: should it die now, the others would know nothing of it. With one more disk two of three have
  the entry. Whoever is elected next needs two votes, and one of them comes from a node that has it. So the third one need not be waited for.

solution:
  - offer: write
  - after: 4s
    release: { on: n2, count: 1 }
  - { after: 2s, say: 'Two of three have it, and the client hears ok' }

decoys:
  - name: Nothing is delivered
    unmet: [safe]
    steps:
      - offer: write
      - { after: 20s, say: The client waits }
  - name: Delivered before anything was written
    unmet: [not-yet, safe]
    steps:
      - heal: door
      - { after: 3s, say: Nobody wrote }
