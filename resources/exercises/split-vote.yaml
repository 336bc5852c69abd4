# yaml-language-server: $schema=../schemas/exercise.schema.json
format: quorum-lab/exercise
version: 1
title: Two candidates at once
group: Elections
order: 70
minutes: 8
goal: Votes can be split, and another term settles it.
misconception: Whoever stands first wins; or an election always has a winner.
source: Raft §5.2, §9.3

setup:
  cluster:
    nodes: 4
    profile: workshop
    awaitLeader: false
    options:
      # Election timers are effectively off, so elections start only on request.
      electionTimeoutMs: { min: 600000, max: 600000 }
  patience: 10m
  steps:
    - wait: everybody is connected
    - hold: { on: all, messages: RequestVote }
      as: door

tools: [campaign, release]

questions:
  - id: winner
    ask: Of four nodes n1 and n2 stand in the same term. n3 votes for n1, and n4 for n2. Who wins?
    choices:
      - { say: n1, when: n1 is leader }
      - { say: n2, when: n2 is leader }
      - { say: Nobody, when: votes are split }

objectives:
  - id: split
    text: Let n1 and n2 stand. Then deliver their requests so that each gets one more vote.
    moments:
      - { did: { campaign: n1 } }
      - { did: { campaign: n2 } }
      - { did: release }
      - { when: votes are split }
    misses:
      - {
          when: leader elected,
          say: 'Somebody has won, so these votes were not split. Press “Begin again”, and deliver one message at a time.',
        }
  - id: settled
    text: Let one of them stand once more, alone, and bring its requests to the others.
    moments:
      - { did: campaign }
      - { did: release }
      - { when: leader elected }

hints:
  - How many votes are needed of four? Each candidate has its own already.
  - n3 for n1, and n4 for n2.
  - 'Click n1, then Time out. Click n2, then Time out. Under “Held messages” deliver n1 → n3 and n2 → n4. Then Time out n1 again, and deliver what it asks n3 and n4.'

explain: |
  Three of four votes are needed, and two and two is no majority. Nobody can vote twice in a term, so that term stays without a leader. In the next one
  everybody has a vote again. Real nodes wait for random times before they stand, so that most of the time one of them is alone.

solution:
  - campaign: n1
  - campaign: n2
  - wait: 2 messages held on n3
  - wait: 2 messages held on n4
  - release: { on: n3, from: n1, count: 1 }
  - release: { on: n4, from: n2, count: 1 }
  - after: 2s
    campaign: n1
  - wait: 2 messages held on n4
  - after: 500ms
    release: { on: n3 }
  - release: { on: n4 }
  - wait: leader elected
  - { after: 1s, say: The next term has a winner }

decoys:
  - name: Both votes for n1
    unmet: [split, settled]
    steps:
      - campaign: n1
      - campaign: n2
      - wait: 2 messages held on n3
      - wait: 2 messages held on n4
      - release: { on: n3, from: n1, count: 1 }
      - release: { on: n4, from: n1, count: 1 }
      - { after: 2s, say: n1 leads }
