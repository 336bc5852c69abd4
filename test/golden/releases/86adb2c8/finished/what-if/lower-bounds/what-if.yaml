format: quorum-lab/experiment
version: 1
title: "What if: Disruptive election by alpha + Network fault at alpha"
engine: simulation
trials: 6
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
      title: Disruptive election by alpha + Network fault at alpha
      description: |-
        A model of an incident in server logs:
        - The nodes use the profile etcd, and beta leads first.
        - The election timeout is 1.00 s to 2.00 s, and the heartbeat interval is 100 ms, as logged at startup.
        - PreVote is off, as logged at startup.
        - alpha is cut off for 14.5 s.
        It assumes:
        - The diagnosis is right: Disruptive election by alpha + Network fault at alpha. It is likely, but no line states it.
        - alpha was cut off from all nodes in both directions, from 2.00 s (the longest election timeout) before the first sign in the logs.
        - Clients send 20 writes per second, the network is fast, and nothing else goes wrong.
      cluster:
        nodes: 3
        profile: etcd
        awaitLeader: false
        options:
          electionTimeoutMs:
            min: 1000
            max: 2000
          heartbeatMs: 100
          preVote: false
      workload:
        clients: 4
        perSecond: 20
      steps:
        - campaign: n2
          if: no leader
          system: lab
        - wait: a leader
        - transfer: n2
        - after: 3000ms to 5000ms
          partition:
            isolate: n1
          as: fault-1
        - after: 13543ms
          heal: fault-1
        - after: 4000ms
          wait: a leader
          within: 30m
        - expect:
            - commitWithin: 20000ms
        - end: run
      patience: 10000ms
    pre-vote:
      format: quorum-lab/scenario
      version: 1
      title: Disruptive election by alpha + Network fault at alpha
      description: |-
        A model of an incident in server logs:
        - The nodes use the profile etcd, and beta leads first.
        - The election timeout is 1.00 s to 2.00 s, and the heartbeat interval is 100 ms, as logged at startup.
        - PreVote is off, as logged at startup.
        - alpha is cut off for 14.5 s.
        It assumes:
        - The diagnosis is right: Disruptive election by alpha + Network fault at alpha. It is likely, but no line states it.
        - alpha was cut off from all nodes in both directions, from 2.00 s (the longest election timeout) before the first sign in the logs.
        - Clients send 20 writes per second, the network is fast, and nothing else goes wrong.
      cluster:
        nodes: 3
        profile: etcd
        awaitLeader: false
        options:
          electionTimeoutMs:
            min: 1000
            max: 2000
          heartbeatMs: 100
          preVote: true
        protocol: raft
      workload:
        clients: 4
        perSecond: 20
      steps:
        - campaign: n2
          if: no leader
          system: lab
        - wait: a leader
        - transfer: n2
        - after: 3000ms to 5000ms
          partition:
            isolate: n1
          as: fault-1
        - after: 13543ms
          heal: fault-1
        - after: 4000ms
          wait: a leader
          within: 30m
        - expect:
            - commitWithin: 20000ms
        - end: run
      patience: 10000ms
