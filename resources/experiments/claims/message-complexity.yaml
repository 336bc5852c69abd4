# yaml-language-server: $schema=../../schemas/claim.schema.json
format: quorum-lab/claim
version: 1
title: Message complexity
says: >-
  With N nodes, Paxos sends O(N²) messages, whereas a Raft heartbeat costs O(N).
where: Raft and Paxos compared
how: >-
  One client writes to clusters of 3 to 9 nodes, and the experiment counts the messages between nodes. The
  exponent shows how the count grows with the number of nodes: 1 for O(N), 2 for O(N²). In a second
  experiment there is one client per node, and all nodes propose at once.
comment: >-
  With a single leader that collects the acknowledgements and announces the result, both protocols send 2(N -
  1) messages per command.

experiments:
  steady:
    scenario:
      cluster:
        { nodes: <servers>, profile: raft-paper, protocol: <protocol.runs>, options: <protocol.options> }
      steps:
        - workload: { clients: 1 }
        - wait: 50 operations acknowledged
        - workload: { clients: 0 }
        - after: 40 to 41 heartbeats
          end: run
    grid:
      protocol:
        raft: { runs: raft, options: {} }
        paxos: { runs: paxos, options: {} }
        paxos, everybody learns: { runs: paxos, options: { learning: everybody } }
        basic-paxos: { runs: basic-paxos, options: {} }
      servers: [3, 5, 7, 9]
    # Without message loss, every trial gives the same count.
    trials: 2
    measures: [messagesPerCommand, messagesPerHeartbeat, bytesPerCommand, syncsPerCommand]
  rivals:
    scenario:
      # A preempted node backs off for about one message delay, which is too short.
      cluster: { nodes: <servers>, profile: raft-paper, protocol: basic-paxos, options: { backOffMs: 10 } }
      steps:
        - delay: { on: all, by: 10ms }
        - workload: { clients: <servers> }
        - wait: 50 operations acknowledged
        - end: run
    grid: &servers { servers: [3, 5, 7, 9] }
    trials: 5
    measures: [messagesPerCommand, ballotsPerDecision]
  election:
    scenario:
      cluster: { nodes: <servers>, profile: raft-paper }
      steps:
        - after: 2 to 3 heartbeats
          kill: leader
        - wait: leader elected
        - after: 2 heartbeats
          end: run
    grid: *servers
    trials: 20
    measures: [messagesPerElection]

figures:
  - text: 'Paxos: growth exponent of messages per command'
    at: { protocol: paxos }
    measure: messagesPerCommand
    exponentOver: { parameter: servers, less: 1 }
    is: { atLeast: 1.8 }
    elseOnlyWhen: >-
      every node notifies all others of what it accepted, or all nodes propose at once with little backoff
  - text: 'Paxos where every node notifies all others: growth exponent of messages per command'
    at: { protocol: 'paxos, everybody learns' }
    measure: messagesPerCommand
    exponentOver: { parameter: servers }
    is: { atLeast: 1.8, atMost: 2.2 }
  - text: 'Basic Paxos with all nodes proposing: growth exponent of messages per command'
    of: rivals
    measure: messagesPerCommand
    exponentOver: { parameter: servers, less: 1 }
    is: { atLeast: 1.6 }
  - text: 'Raft: growth exponent of messages per heartbeat'
    at: { protocol: raft }
    measure: messagesPerHeartbeat
    exponentOver: { parameter: servers, less: 1 }
    is: { atLeast: 0.8, atMost: 1.2 }
  - text: 'Raft: growth exponent of messages per command'
    at: { protocol: raft }
    measure: messagesPerCommand
    exponentOver: { parameter: servers, less: 1 }
    is: { atLeast: 0.8, atMost: 1.2 }
  - text: 'Raft: growth exponent of messages per election'
    of: election
    measure: messagesPerElection
    exponentOver: { parameter: servers, less: 1 }
    is: { atLeast: 0.8, atMost: 1.2 }
  - { text: Messages per command, measure: messagesPerCommand }
  - { text: 'Messages per command, with all nodes proposing', of: rivals, measure: messagesPerCommand }
  - { text: Messages per heartbeat, at: { protocol: raft }, measure: messagesPerHeartbeat }
  - { text: Messages per election, of: election, measure: messagesPerElection }
  - { text: 'Bytes per command, five nodes', at: { servers: 5 }, measure: bytesPerCommand }
  - { text: 'Fsyncs per command, five nodes', at: { servers: 5 }, measure: syncsPerCommand }
