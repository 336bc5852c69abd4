# yaml-language-server: $schema=../../schemas/claim.schema.json
format: quorum-lab/claim
version: 1
title: InfluxDB
says: >-
  Three nodes make InfluxDB highly available, and only the leader accepts writes.
where: Real systems
how: >-
  The lab's Raft runs with the timers of InfluxDB's meta nodes. A client that writes to a follower is
  redirected to the leader. The experiment counts these redirects.

experiments:
  writes:
    scenario:
      cluster: { nodes: 3, profile: influxdb }
      steps:
        - let: { $one: follower }
        - repeat:
            times: 10
            steps:
              - put: { key: x, value: 1, node: $one, outcome: ok }
        - end: run
    trials: 20
    measures: [redirections, lostWrites]
  crash:
    scenario:
      cluster: { nodes: 3, profile: influxdb }
      steps:
        - wait: everybody is caught up
        - after: 2 to 3 heartbeats
          kill: leader
        - workload: { clients: 4 }
        - wait: 1 operations acknowledged
        - end: run
    trials: 50
    measures: [outage]

figures:
  - text: Redirects for ten writes to a follower
    of: writes
    measure: redirections
    is: 10
  - {
      text: Median time until a request succeeds after the leader of three nodes crashes,
      of: crash,
      measure: outage,
    }
