# yaml-language-server: $schema=../schemas/exercise.schema.json
format: quorum-lab/exercise
version: 1
title: Everybody is well, and nobody can lead
group: Partitions
order: 90
minutes: 10
goal: Half a broken network unseats leaders, unless followers are loyal.
misconception: With all nodes up and a majority connected, Raft is stable.
source: Raft dissertation §4.2.3, §6.2

setup:
  cluster:
    nodes: 3
    profile: workshop
    awaitLeader: false
    options: { preVote: false, checkQuorum: false }
  workload: { clients: 4, perSecond: 20 }
  patience: 5m
  steps:
    # On a busy machine, n1 may already be the leader before this step.
    - { campaign: n1, refused: allowed }
    - wait: n1 is leader
    - wait: 5 operations acknowledged

# There is no tool to heal the link at the end, so the student must stabilize the cluster another way.
tools: [partition]
offers:
  heal: { label: Undo a wrong cut, during: unseated, do: { heal: all } }
  loyal:
    label: Switch CheckQuorum and PreVote on
    during: loyal
    do:
      - options: { checkQuorum: true, preVote: true }
      # n3 can reach both other nodes, so it would stay leader even without these options. Transfer
      # leadership back to n1.
      - wait: 5 operations acknowledged
      - { transfer: n1, refused: allowed }

questions:
  - id: link
    ask: Only the link between n1 and n2 breaks. n3 hears both of them. What happens?
    choices:
      - { say: 'Nothing: n3 connects them', when: 2000 operations acknowledged, while: n1 is leader }
      - { say: n1 loses its office, when: n1 is follower, while: 3 nodes are up }
      - { say: The writes stop for good, when: nobody is answered, for: 60s }

objectives:
  - id: unseated
    text: Click the link between n1 and n2, press “Both ways” and “Cut”, and confirm with “Cut”. Wait until n1 loses its office.
    moments:
      - { did: { partition: n1 } }
      - { when: n1 is follower, while: 3 nodes are up, within: 20s }
  - id: loyal
    text: Switch CheckQuorum and PreVote on; if n3 leads, it hands back to n1. The link is still cut, and now the leader stays.
    moments:
      - { did: loyal }
      - { none: leader elected, for: 10s }

hints:
  - Whom does n2 hear?
  - n2 cannot know that n1 lives. n3 hears both, and votes for whoever has the newer term.
  - 'Press Partition…, choose Bridge and n3, and press Partition. When n1 has lost its office, press “Switch CheckQuorum and PreVote on”.'

explain: |
  n2 heard nothing from n1 and stood for election. n3 heard the leader well, and still it had to enter the new term; from n3 the leader heard of that term
  and stepped down. If n3 is elected next, all is calm, because it hears everybody. If n1 or n2 is, the other one unseats it again. In this way
  Cloudflare lost a cluster for hours on 2 November 2020. With CheckQuorum and PreVote a node that hears a leader votes for nobody else.

solution:
  - partition: { links: [n1>n2, n2>n1] }
    as: cut
  - wait: n1 is follower
  - after: 2s
    offer: loyal
  - { after: 30s, say: The leader stays }

decoys:
  - name: n1 is cut off from both
    unmet: [unseated, loyal]
    steps:
      - partition: { isolate: n1 }
        as: cut
      - { after: 25s, say: n1 hears of no new term }
  - name: Switched on before anything was cut
    unmet: [unseated, loyal]
    steps:
      - offer: loyal
      - after: 2s
        partition: { links: [n1>n2, n2>n1] }
        as: cut
      - { after: 20s, say: n1 leads all the time }
