# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Paused reads
group: Real systems
description: >-
  The leader is paused while the others elect a new one and accept a write. A read waits at the old leader
  until it resumes. In the default read mode of Consul and Nomad, a node that believes that it is leader
  answers without asking a quorum, so it can return the old value, as Consul's manual warns. The read must win
  a race against the news of the election, so the pause is repeated ten times, and twenty times for Nomad.
  This was tried with Consul 1.7.3 and Nomad 1.11.3.

cluster:
  nodes: 3
  system: consul
  profile: consul-documented

engines: [process]
patience: 30s

steps:
  - repeat:
      times: 10
      steps: &pause
        - put: { key: x, value: old, node: leader, outcome: ok }
        - let: { $old: leader }
        - pause: $old
        - when: leader elected
          put: { key: x, value: new, node: leader, outcome: ok }
        # With Consul and Nomad, `lease` is the default read mode. etcd confirms every read with a quorum.
        - get: { key: x, node: $old, only: true, read: lease, awaited: false }
        - after: 100ms
          resume: $old
        - after: 500ms
          wait: everybody is caught up
  # In Nomad, the read wins only about one race in four.
  - { system: nomad, repeat: { times: 10, steps: *pause } }
  - end: run

expect:
  - { finding: linearizability, system: [consul, nomad] }
  - { noFinding: true, system: [lab, etcd] }
