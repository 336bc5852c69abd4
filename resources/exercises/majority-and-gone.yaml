# yaml-language-server: $schema=../schemas/exercise.schema.json
format: quorum-lab/exercise
version: 1
title: On three of five, and gone
group: Logs
order: 60
minutes: 10
goal: A leader commits an old entry only together with one of its own term.
misconception: Stored on a majority is the same as committed.
source: Raft §5.4.2, Figure 8

setup:
  cluster:
    nodes: 5
    profile: raft-paper
    awaitLeader: false
    options:
      # Election timers are effectively off, so elections start only on request.
      electionTimeoutMs: { min: 600000, max: 600000 }
      termStartNoOp: false
      clientSessions: false
  patience: 10m
  # Builds Figure 8 of the Raft paper up to (c), with the same steps as the figure-8 scenario.
  steps:
    - campaign: n1
    - wait: n1 is leader
    - put: { key: x, value: 1, node: n1, outcome: ok }
    - wait: entry 1 durable everywhere

    # (a) n1 is the leader of term 2. Its entry reaches only n2.
    - kill: n1
    - restart: n1
    - wait: n1 is connected
    - campaign: n1
    - wait: n1 is leader
    - hold: { on: from n1, messages: AppendEntries }
      as: door
    - put: { key: x, value: 2, node: n1, awaited: false }
    - wait: entry 2 durable on n1
    - wait: 1 message held on n2
    # Heartbeats are held too, so release all held messages until the entry has arrived.
    - repeat:
        times: 3
        every: 200ms
        steps:
          - release: { on: n2 }
    - wait: entry 2 durable on n2

    # (b) n1 crashes. n5 wins term 3 with the votes of n3 and n4, and appends a different entry.
    - kill: n1
    # Messages that n1 sent are still in flight.
    - after: 200ms
      release: { on: n2, how: drop }
    - release: { on: n3, how: drop }
    - release: { on: n4, how: drop }
    - release: { on: n5, how: drop }
    - heal: door
    - hold: { on: from n5, messages: AppendEntries }
      as: door
    - campaign: n5
    - wait: n5 is leader
    - put: { key: x, value: 3, node: n5, awaited: false }
    - wait: entry 2 durable on n5
    - kill: n5
    - after: 200ms
      release: { on: n2, how: drop }
    - release: { on: n3, how: drop }
    - release: { on: n4, how: drop }
    - heal: door

    # (c) n1 restarts and wins term 4. Its old entry reaches n3, so three of five nodes have it.
    - restart: n1
    - wait: n1 is up
    - hold: { on: [n1>n4, n1>n5], messages: AppendEntries }
      as: door
    - wait: n1 is connected
    # The votes of term 3 have already been cast, so n1 needs two attempts.
    - campaign: n1
    - wait: term 3 reached on n1
    - campaign: n1
    - wait: n1 is leader
    - wait: entry 2 durable on n3
    # Switch from a hold to a partition, so that messages do not pile up while the student thinks.
    - partition: { links: [n1>n4, n1>n5] }
    - release: { on: n4, how: drop }
    - heal: door

logs: true
tools: [kill, restart, campaign]
offers:
  write: { label: Write y = 5, during: gone, do: { put: { key: y, value: 5, awaited: false } } }

questions:
  - id: safe
    ask: n1 leads term 4. Entry 2, of term 2, is on the disks of n1, n2 and n3. Three of five have it. Can it still be lost?
    choices:
      - { say: 'No, since a majority has it', when: write is acknowledged, while: n1 is leader }
      - { say: 'Yes, as long as nothing of term 4 is committed', when: n2 truncates }

objectives:
  - id: replaced
    text: Kill n1, start n5 again, and let it stand until it leads. Its log takes the place of the others'.
    moments:
      - { did: { kill: n1 } }
      - { did: { restart: n5 } }
      - { did: { campaign: n5 } }
      - { when: n5 is leader, within: 5m }
      - { when: n2 truncates }
    misses:
      - {
          when: n5 is candidate,
          say: 'The others have voted in this term already. Press “Time out” on n5 once more.',
        }
      - {
          when: n5 truncates,
          say: 'n5 has given up its own entry, because another node led first. Begin again.',
        }
  - id: gone
    text: Write through the new leader, and see the logs of all living nodes become one.
    moments:
      - { did: write }
      - { when: write is acknowledged }
      - { when: everybody is caught up }

hints:
  - Which entry does n5 have in the second place, and of which term is it?
  - n5 needs the votes of n2, n3 and n4. Their last entry is of term 2, and that of n5 is of term 3.
  - 'Click n1, then Kill. Click n5, then Restart. Press Time out twice: in the first term the others have voted already.'

explain: |
  Entry 2 stood on three of five disks, and still n5 could be elected, because its own last entry was of a newer term. So it replaced the entry. That
  is why a leader never counts disks for an entry of an old term. It commits one of its own term, and with it everything before. Nobody could have
  replaced that one: n5 would have been refused.

solution:
  - kill: n1
  - restart: n5
  - wait: n5 is connected
  - campaign: n5
  - wait: term 4 reached on n5
  - campaign: n5
  - wait: n2 truncates
  - after: 1s
    offer: write
  - wait: everybody is caught up
  - { after: 1s, say: Entry 2 is another one now }

decoys:
  - name: n2 leads first, and n5 after it
    unmet: [replaced, gone]
    steps:
      - kill: n1
      - restart: n5
      - wait: n5 is connected
      - campaign: n5
      - wait: term 4 reached on n5
      - campaign: n2
      - wait: n2 is leader
      - offer: write
      - wait: everybody is caught up
      - campaign: n5
      - after: 1s
        campaign: n5
        refused: allowed
      - after: 1s
        offer: write
      - { after: 2s, say: Entry 2 is still there }
  - name: n2 leads instead
    unmet: [replaced, gone]
    steps:
      - kill: n1
      - campaign: n2
      - wait: n2 is leader
      - offer: write
      - { after: 2s, say: Entry 2 is committed after all }
