format: quorum-lab/incident
version: 1
title: Why do lease reads depend on clocks?
topic: raft
group: Clients and reads
order: 71
answer: >-
  Because a leader with a lease answers reads without asking any other node, and only its own clock says when
  the lease ends. It assumes that no new leader is elected for one election timeout after it sent heartbeats
  that a majority acknowledged, and it shortens that time by a drift bound. If the clocks drift apart by more
  than that bound, for example while a virtual machine is paused, the old leader can return stale data.
conclusion: A lease is only as safe as its drift bound
sources: [{ title: 'Ongaro’s dissertation, §6.4.1' }, { title: 'Raft paper (extended version), §8' }]
wordings:
  - Is a leader lease safe with clock skew or drift?
  - ReadOnlyLeaseBased vs ReadOnlySafe
  - LeaseRead vs ReadIndex, which one is linearizable?
  - Stale read although the leader lease has not expired
  - Do leases need synchronized clocks or NTP?
  - Can a VM pause or GC stall break lease based reads?
  - How long should the lease be compared to the election timeout?
  - What is the clock drift bound for?
  - Old leader still holds its lease after a new leader is elected
  - Can I skip the heartbeat round for reads by using a timer?
  - Leases and monotonic time, what if the clock is slow?
related: [local-reads, check-quorum, two-leaders]
model:
  - >-
    A step starts each election, the second one just after the minimum election timeout of 3 s. New leaders append no
    no-op.
  - >-
    The lab's bound applies to each clock, so a lease lasts the timeout × (1 − bound) / (1 + bound). The dissertation's
    bound is a ratio between two clocks.
label: With a 5% drift bound

scenario:
  cluster:
    nodes: 3
    profile: raft-paper
    awaitLeader: false
    options:
      heartbeatMs: 1000
      electionTimeoutMs: { min: 3000, max: 600000 }
      termStartNoOp: false
      clientSessions: false
      checkQuorum: true
      reads: lease
      clockDriftBound: 0.05
  patience: 2s
  steps:
    - { after: 3s, campaign: n1 }
    - { wait: n1 is leader, within: 10s }
    - clockDrift: { node: n1, rate: 0.6 }
    - put: { key: x, value: red, node: n1, outcome: ok }
    # The heartbeats for this read renew the lease.
    - get: { key: x, node: n1, read: read-index, value: red }
    - isolate: n1
    - { after: 3050ms, campaign: n2 }
    - { wait: n2 is leader, within: 10s }
    - put: { key: x, value: blue, node: n2, outcome: ok }
    - get: { key: x, node: n1, only: true, read: lease }
    - end: run
  expect:
    - finding: [lease-and-read-index, linearizability]

notes:
  - after: { isolate: n1 }
    title: n1 is cut off with a slow clock
    text: >-
      n1 has committed x=red. It expects at most 5% of clock drift, and takes a lease of 2.7 s. But its clock
      runs 40% slow, so the lease really lasts 4.5 s.
    highlight: [n1]
  - after: { put: { value: blue } }
    title: n2 commits x=blue
    text: >-
      The minimum election timeout of 3 s has passed, and n2 leads term 2. By the clock of n1, the old lease is
      still valid.
    highlight: [n1, n2]
  - after: { end: run }
    title: n1 returns the old value
    text: n1 trusted its lease and answered a read with red, although x=blue was already acknowledged.
    highlight: [n1.log, n2.log]

fix:
  label: With a 40% drift bound
  text: The bound covers the real drift, so the lease ends before the election, and n1 does not answer the read.
  with:
    cluster: { options: { clockDriftBound: 0.4 } }
    expect: [{ noFinding: true }, { that: entry 2 committed on n2 }]
  notes:
    - after: { isolate: n1 }
      title: n1 takes a shorter lease
      text: >-
        The lease is now 1.3 s. On the same slow clock it really lasts 2.1 s, which is less than the minimum
        election timeout of 3 s.
      highlight: [n1]
    - after: { end: run }
      title: n1 does not answer
      text: >-
        The lease ended before n2 committed x=blue. n1 could not confirm its leadership with a majority, so the
        read got no answer.
      highlight: [n1, n2]
