format: quorum-lab/incident
version: 1
title: What are prevLogIndex and prevLogTerm for?
topic: raft
group: Log replication
order: 50
answer: >-
  They let a follower check that its log matches the leader's before it appends. A follower may hold entries from an old
  leader that were never committed, so it rejects AppendEntries, even a heartbeat, unless its entry at prevLogIndex has the term
  prevLogTerm. After a rejection, the leader retries from an earlier index, and overwrites the entries that differ.
conclusion: If one entry matches, all earlier entries match
sources: [{ title: 'Raft paper (extended version), Figure 2 and §5.3' }]
wordings:
  - What is the consistency check of AppendEntries?
  - How does Raft guarantee the Log Matching Property?
  - Why does the leader send the index and term of the previous entry?
  - Why does a follower reject AppendEntries?
  - How are conflicting or divergent logs repaired?
  - Is comparing the index enough, without the term?
  - How does a replica get rid of stale entries after a partition?
  - A follower's log is inconsistent with the leader's, how is that detected and fixed?
  - Same index but different term on two servers
  - Figure 7, followers with missing or extra entries
  - When does a follower erase conflicting entries, and is a heartbeat enough?
  - A follower has entries that the leader does not have
  - How does the leader make the logs of its followers match its own?
related: [next-and-match-index, keep-matching-entries, uncommitted-entry]
model:
  - Without the check, a follower still rejects AppendEntries if it has no entry at prevLogIndex.
  - Election timers are off, so a step starts each election. New leaders do not append a no-op.
label: Without the log check

scenario: bugs/no-log-check
with:
  expect:
    - finding: log-matching
    - log: { node: n1, terms: [1, 3] }
    - log: { node: n3, terms: [2, 3] }

notes:
  - after: { wait: entry 1 durable on n1 }
    title: Only n1 stores x=red
    text: n1 leads term 1, but it is cut off, so it cannot commit the entry.
    highlight: [n1]
  - after: { put: { value: green } }
    title: The logs differ at index 1
    text: n2 and n3 have committed x=blue in term 2 and y=green in term 3. n1 still holds x=red from term 1.
    highlight: [log]
  - after: { end: run }
    title: n1 applies the wrong entry
    text: >-
      n1 appended y=green after x=red, and the leader's commit index covered both. n1 has applied x=red, and the other
      nodes have applied x=blue.
    highlight: [log]

fix:
  label: With the log check
  text: n1 rejects the leader's message, so the leader goes back one entry and replaces x=red with x=blue.
  with:
    bug: null
    expect: [{ noFinding: true }, { log: { node: n1, terms: [2, 3] } }, { logsIdentical: true }]
  notes:
    - after: { put: { value: green } }
      title: The logs differ at index 1
      text: n2 and n3 have committed x=blue in term 2 and y=green in term 3. n1 is cut off, and holds x=red from term 1.
      highlight: [log]
    - after: { end: run }
      title: The logs are identical
      text: >-
        The leader expected term 2 at index 1, so n1 rejected its message. The leader then sent both entries, and n1
        replaced its old entry with x=blue.
      highlight: [log]
