format: quorum-lab/pack
version: 1
title: Week 1
exercises:
  - see-an-election
  - small-cluster
files:
  small-cluster:
    format: quorum-lab/exercise
    version: 1
    title: Small cluster
    minutes: 5
    summary: Kill the leader of a small cluster.
    goal: A majority of the nodes can replace a lost leader.
    misconception: A cluster needs all of its nodes to elect a leader.
    source: Raft §5.2
    setup:
      cluster:
        nodes: 3
        profile: workshop
    tools:
      - kill
      - restart
    objectives:
      - id: elected
        text: Kill the leader, and wait for a new one.
        moments:
          - did:
              kill: leader
            as: $old
          - when: $old is down
          - when: leader elected
            while: $old is down
    hints:
      - Look for the node with the star.
      - The other nodes start an election when its heartbeats stop.
      - Click the node with the star, then Kill.
    explain: Two of three nodes are a majority, so they elected a new leader.
    solution:
      - kill: leader
      - wait: leader elected
      - after: 2s
        say: The cluster has a new leader
    decoys:
      - name: A follower is killed
        unmet:
          - elected
        steps:
          - kill: follower
          - after: 8s
            say: The leader never changed
