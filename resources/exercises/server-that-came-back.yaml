# yaml-language-server: $schema=../schemas/exercise.schema.json
format: quorum-lab/exercise
version: 1
title: The node that came back
group: Elections that go wrong
order: 80
minutes: 8
summary: Isolate a follower for a while, then let it rejoin.
goal: A node that rejoins does not have to disrupt a healthy leader.
misconception: A returning node changes nothing, or the node with the highest term should be the leader.
source: Raft dissertation §9.6

setup:
  cluster: { nodes: 5, profile: workshop, options: { preVote: false, checkQuorum: false } }
  workload: { clients: 4, perSecond: 20 }
  patience: 5m

tools: [partition, heal]
offers:
  pre-vote: { label: Turn on PreVote, during: calm, do: { options: { preVote: true } } }

questions:
  - id: leader
    ask: A follower is isolated for ten seconds and then reconnects. What happens to the leader?
    choices:
      - { say: 'Nothing: it remains the leader' }
      - { say: 'It steps down, and there is an election', when: leader elected, while: $away is up }
      - { say: It removes the follower from the cluster }

objectives:
  - id: disrupted
    text: >-
      Isolate a follower. After it has started two elections, heal the partition and watch the leader's term.
    moments:
      - { did: { partition: follower }, as: $away }
      - { when: $away campaigns, times: 2 }
      - { did: heal }
      - { when: leader elected, within: 30s }
  - id: calm
    text: Turn on PreVote and repeat the same steps. This time the leader is not disrupted.
    moments:
      - { did: pre-vote }
      - { did: { partition: follower }, as: $away }
      - { when: $away campaigns, times: 2 }
      - { did: heal }
      - { none: leader elected, for: 6s, within: 7s }

hints:
  - Watch the term of the isolated node.
  - Wait ten seconds. The node must start two elections.
  - Click a follower, then Isolate. Wait until it has started two elections, then click Heal all.

explain: |
  An isolated node receives no heartbeats, so it starts one election after another, each in a higher term.
  When it reconnects, the other nodes see that term and the leader steps down, although it was healthy. It may
  win the next election, but until then clients get no responses. With PreVote, a node first asks whether it
  could win. An isolated node cannot, so it never increases its term.

quiz:
  ask: >-
    PreVote is on, and the cluster stays in term 4. A follower is isolated, and its election timer expires 20
    times. Which term is it in just before it reconnects?
  choices:
    - say: Term 24, one more for each timeout
      why: That happens without PreVote. With PreVote, a timeout alone does not start a new term.
    - say: Term 4, the same term as before
      right: true
      why: >-
        It asked 20 times whether it could win and never heard from a majority. It kept its term, so it has no
        higher term to depose the leader with.
    - say: Term 5, from its first timeout
      why: Even the first new term needs the agreement of a majority, which an isolated node cannot get.
    - say: Term 0, because it was reset
      why: A node’s term never decreases. It is stored on disk and survives isolation and restarts.

solution:
  - let: { $first: follower }
  - partition: { isolate: $first }
    as: cut
  - wait: $first campaigns
  - wait: $first campaigns
  - after: 4s
    heal: cut
  - wait: leader elected
  - wait: everybody is caught up
  - offer: pre-vote
  - let: { $second: follower }
  - partition: { isolate: $second }
    as: again
  - wait: $second campaigns
  - wait: $second campaigns
  - after: 4s
    heal: again
  - { after: 8s, say: The leader has not changed }

decoys:
  - name: Healed before the node started an election
    unmet: [disrupted, calm]
    steps:
      - partition: { isolate: follower }
        as: cut
      - after: 1s
        heal: cut
      - { after: 10s, say: Nothing happened }
  - name: The leader is isolated
    unmet: [disrupted, calm]
    steps:
      - partition: { isolate: leader }
        as: cut
      - after: 10s
        heal: cut
      - { after: 10s, say: The other nodes elected a new leader right away }
