# yaml-language-server: $schema=../schemas/exercise.schema.json
format: quorum-lab/exercise
version: 1
title: An election, message by message
group: Elections
order: 15
minutes: 6
goal: A candidate leads as soon as a majority has voted for it, its own vote included.
misconception: Everybody has to agree, or somebody counts the votes.
source: Raft §5.2

setup:
  cluster:
    nodes: 5
    profile: workshop
    awaitLeader: false
    options:
      # Election timers are effectively off, so elections start only on request.
      electionTimeoutMs: { min: 600000, max: 600000 }
  patience: 10m
  steps:
    - wait: everybody is connected
    - hold: { on: all, messages: [RequestVote, RequestVoteReply] }
      as: door

tools: [campaign, release]

questions:
  - id: answers
    ask: Here timers are off, and requests and votes wait on the red links until you deliver them. n1 stands for election among five nodes. How many of the others have to answer before it leads?
    choices:
      - { say: Four, when: entry 1 committed everywhere }
      - { say: Two, when: n1 is leader }
      - { say: One, when: 1 message held on n1, while: n1 is leader }

objectives:
  - id: asked
    text: Let n1 stand, and bring its request to one of the others.
    moments:
      - { did: { campaign: n1 } }
      - { did: release }
      - { when: 1 message held on n1 }
  - id: elected
    text: Bring requests and answers to where they belong, until n1 leads.
    moments:
      - { did: release }
      - { when: n1 is leader }

hints:
  - A request goes from n1 to another node, and the answer comes back to n1. Both wait for you.
  - Two of the others have to answer. Deliver two requests, and then the two answers.
  - 'Click n1, then Time out. Under “Held messages” deliver n1 → n2 and n1 → n3, and then n2 → n1 and n3 → n1.'

explain: |
  n1 voted for itself and asked the others. With the second answer it had three votes of five and led at once, though two nodes had not even heard of
  the election. Nobody counts but the candidate, and nobody can take a vote back within a term.

solution:
  - campaign: n1
  - wait: 1 message held on n2
  - wait: 1 message held on n3
  - release: { on: n2 }
  - wait: 1 message held on n1
  - after: 1s
    release: { on: n3 }
  - wait: 2 messages held on n1
  - release: { on: n1 }
  - wait: n1 is leader
  - { after: 1s, say: Three of five votes }

decoys:
  - name: The requests arrive, and no answer does
    unmet: [elected]
    steps:
      - campaign: n1
      - wait: 1 message held on n2
      - release: { on: n2 }
      - release: { on: n3 }
      - release: { on: n4 }
      - release: { on: n5 }
      - { after: 5s, say: Four votes that nobody hears of }
