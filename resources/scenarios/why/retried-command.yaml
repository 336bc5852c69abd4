format: quorum-lab/incident
version: 1
title: Why does each client command need a serial number?
topic: raft
group: Clients and reads
order: 72
answer: >-
  Because a client that gets no reply sends its command again, and the log can then hold it twice. The state machine
  remembers the latest serial number and the result for each client. It answers a duplicate with the stored result
  instead of executing it again.
conclusion: A retry must not be executed again
sources: [{ title: 'Raft paper (extended version), §8' }, { title: 'Ongaro’s dissertation, §6.3' }]
wordings:
  - Exactly-once semantics or at-least-once delivery
  - Client sessions, request ids and sequence numbers
  - How are duplicate requests detected? Deduplication table
  - Is it safe to resend a write after a timeout?
  - The reply was lost, and the retry executed the operation a second time
  - Do commands have to be idempotent?
  - The same command appears twice in the log
  - Exactly once
  - Client retries against the new leader, and the write is applied again
  - Duplicate log entries after a client retry
  - Can a command be applied twice?
related: [leader-dies-after-commit, uncommitted-entry]
model:
  - Timers are off, and new leaders do not append a no-op. A client needs no log entry to open its session.
label: Without duplicate detection

scenario:
  cluster:
    nodes: 3
    profile: raft-paper
    awaitLeader: false
    options:
      heartbeatMs: 300000
      electionTimeoutMs: { min: 600000, max: 600000 }
      termStartNoOp: false
  bug: retry-applies-twice
  steps:
    - campaign: n1
    - wait: n1 is leader
    - put: { key: x, value: red, node: n1, only: true, outcome: ok }
    # n1 commits the next command, but does not get as far as applying it and replying.
    - slowApply: n1
    - cas: { key: x, from: red, to: blue, node: n1, awaited: false }
    - wait: entry 2 committed on n1
    - wait: entry 2 durable everywhere
    - get: { key: x, node: n2, only: true, read: read-index, value: blue }
    - kill: n1
    - campaign: n2
    - wait: n2 is leader
    # This read waits for the first commit of term 2, which is that of the retry.
    - get: { key: x, node: n2, only: true, read: read-index, value: blue }
    - end: run
  expect: [{ finding: exactly-once }, { finding: linearizability }]

notes:
  - after: { kill: n1 }
    title: n1 crashes before it replies
    text: Entry 2 is a compare-and-set that changes x from red to blue. It is committed, and a read at n2 has already returned blue. The client that sent the command has no reply.
    highlight: [log]
  - after: { end: run }
    title: The retry is executed again, and fails
    text: The client sent the same command to n2, the new leader. This time x was no longer red, so n2 reported a failure, although the first attempt had written x=blue.
    highlight: [n2.log]

fix:
  label: With duplicate detection
  text: The retry is in the log too, but the state machine skips it and returns the first result.
  with: { bug: null, expect: [{ noFinding: true }, { acknowledged: 100% }] }
  notes:
    - after: { kill: n1 }
      title: n1 crashes before it replies
      text: Entry 2 changes x from red to blue, and carries a serial number. It is committed, but the client has no reply.
      highlight: [log]
    - after: { end: run }
      title: The retry gets the first result
      text: The retry is the last entry of n2, the new leader. The state machine recognized its serial number, skipped it, and reported the success of entry 2.
      highlight: [n2.log]
