format: quorum-lab/experiment
version: 1
title: "What if: Crash of alpha"
engine: simulation
trials: 3
measures:
  - unavailable
  - commitLatencyP99
  - leaderChanges
checkRules: true
quantiles:
  - 50
traces: none
scenario: <change>
grid:
  change:
    baseline:
      format: quorum-lab/scenario
      version: 1
      title: Crash of alpha
      description: |-
        A model of an incident in server logs:
        - The nodes use the profile nomad, and alpha leads first.
        - PreVote is on, because the logs show pre-votes.
        - alpha is killed, and restarts after 6.76 s.
        It assumes:
        - The diagnosis is right: Crash of alpha. It is likely, but no line states it.
        - The election timeout is 1.00 s to 2.00 s, and the heartbeat interval is 150 ms. These are the defaults of Nomad, because the logs do not state the timers.
        - Every node that the logs name was a voter at that time.
        - Clients send 20 writes per second, the network is fast, and nothing else goes wrong.
      cluster:
        nodes: 3
        profile: nomad
        awaitLeader: false
        options:
          electionTimeoutMs:
            min: 1000
            max: 2000
          heartbeatMs: 150
          preVote: true
      workload:
        clients: 4
        perSecond: 20
      steps:
        - campaign: n1
          if: no leader
          system: lab
        - wait: a leader
        - transfer: n1
        - after: 3000ms to 5000ms
          kill: n1
        - after: 6761ms
          restart: n1
        - after: 4000ms
          wait: a leader
          within: 30m
        - expect:
            - commitWithin: 10000ms
        - end: run
      patience: 10000ms
    custom:
      format: quorum-lab/scenario
      version: 1
      title: Crash of alpha
      description: |-
        A model of an incident in server logs:
        - The nodes use the profile nomad, and alpha leads first.
        - PreVote is on, because the logs show pre-votes.
        - alpha is killed, and restarts after 6.76 s.
        It assumes:
        - The diagnosis is right: Crash of alpha. It is likely, but no line states it.
        - The election timeout is 1.00 s to 2.00 s, and the heartbeat interval is 150 ms. These are the defaults of Nomad, because the logs do not state the timers.
        - Every node that the logs name was a voter at that time.
        - Clients send 20 writes per second, the network is fast, and nothing else goes wrong.
      cluster:
        nodes: 5
        profile: nomad
        awaitLeader: false
        options:
          electionTimeoutMs:
            min: 1000
            max: 2000
          heartbeatMs: 150
          preVote: true
        protocol: raft
      workload:
        clients: 4
        perSecond: 20
      steps:
        - campaign: n1
          if: no leader
          system: lab
        - wait: a leader
        - transfer: n1
        - after: 3000ms to 5000ms
          kill: n1
        - after: 6761ms
          restart: n1
        - after: 4000ms
          wait: a leader
          within: 30m
        - expect:
            - commitWithin: 10000ms
        - end: run
      patience: 10000ms
