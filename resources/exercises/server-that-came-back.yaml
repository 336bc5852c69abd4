# yaml-language-server: $schema=../schemas/exercise.schema.json
format: quorum-lab/exercise
version: 1
title: The server that came back
group: Elections
order: 80
minutes: 8
goal: A node that returns need not unseat a healthy leader.
misconception: A node that was away changes nothing; or a higher term is a better claim.
source: Raft dissertation §9.6

setup:
  cluster: { nodes: 5, profile: workshop, options: { preVote: false, checkQuorum: false } }
  workload: { clients: 4, perSecond: 20 }
  patience: 5m

tools: [partition, heal]
offers:
  pre-vote: { label: Switch PreVote on, during: calm, do: { options: { preVote: true } } }

questions:
  - id: leader
    ask: A follower is cut off for ten seconds and comes back. What happens to the leader?
    choices:
      - { say: 'Nothing: it goes on', when: $away is caught up, for: 3s }
      - { say: 'It steps down, and there is an election', when: leader elected, while: $away is up }

objectives:
  - id: disrupted
    text: Select a follower and press “Isolate”. When it has stood for election twice, heal the cut, and watch the leader's term.
    moments:
      - { did: { partition: follower }, as: $away }
      - { when: $away campaigns, times: 2 }
      - { did: heal }
      - { when: leader elected, within: 30s }
  - id: calm
    text: Switch PreVote on, and do the same again. This time the leader stays.
    moments:
      - { did: pre-vote }
      - { did: { partition: follower }, as: $away }
      - { when: $away campaigns, times: 2 }
      - { did: heal }
      - { none: leader elected, for: 6s, within: 7s }

hints:
  - Watch the term of the lonely node.
  - Give it ten seconds. It has to stand for election twice.
  - 'Click a follower, then Isolate. Wait until it has stood twice, then press Heal all.'

explain: |
  A node that hears nobody stands for election, in one new term after the other. When it is back, the others see its higher term, and the leader
  steps down, though nothing was wrong with it. It may win the new term, but until then nobody is served.
  With PreVote a node asks first whether it could win. It could not, so it never raises its term.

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
  - { after: 8s, say: The leader is the same }

decoys:
  - name: Healed before it stood
    unmet: [disrupted, calm]
    steps:
      - partition: { isolate: follower }
        as: cut
      - after: 1s
        heal: cut
      - { after: 10s, say: Nothing happened }
  - name: The leader is cut off
    unmet: [disrupted, calm]
    steps:
      - partition: { isolate: leader }
        as: cut
      - after: 10s
        heal: cut
      - { after: 10s, say: The others elected a new one at once }
