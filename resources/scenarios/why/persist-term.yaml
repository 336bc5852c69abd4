format: quorum-lab/incident
version: 1
title: Why must a node remember its term after a crash?
topic: raft
group: Disks and faulty nodes
order: 32
answer: >-
  The term is how a node recognizes a leader that has been replaced. A node that forgets currentTerm can accept entries
  from the old leader, which may then commit a write that the new leader overwrites. It could also vote a second time in
  a term, because votedFor only has a meaning together with its term.
conclusion: The stored term keeps an old leader out
sources:
  [{ title: 'Raft paper (extended version), Figure 2 and §5.1' }, { title: 'Ongaro’s dissertation, §3.8' }]
wordings:
  - currentTerm
  - Does the term number have to be on stable storage?
  - Can a server start from term 0 after a reboot?
  - What happens if a replica's term goes backwards?
  - Do I need to fsync when the term changes?
  - How is a deposed or stale leader fenced off?
  - Why is currentTerm part of the hard state?
  - Term is reset to zero when the process restarts
related: [persist-vote, two-leaders, acceptor-disk]
model:
  - Without the stored term, a node restarts in the term of its last entry, or in term 0 if its log is empty.
  - Timers are off, so a step starts each election. New leaders do not append a no-op.
label: Without the term on disk

scenario: bugs/term-not-durable
with:
  expect:
    - finding: acknowledged-never-lost
    - that: entry 1 committed on n1
    - log: { node: n1, terms: [1] }
    - log: { node: n2, terms: [2] }
edits: [{ replace: { wait: everybody is connected }, with: [{ after: 1ms, wait: everybody is connected }] }]

notes:
  - after: { wait: n3 is leader }
    title: n2 and n3 move to term 2
    text: n3 has won with the vote of n2. n1 cannot reach n3, and still acts as the leader of term 1.
    highlight: [n2, n3]
  - after: { wait: everybody is connected }
    title: n2 crashes, and forgets term 2
    text: n2 has restarted in term 0, without knowing that n1 has been replaced.
    highlight: [n2]
  - after: { put: { value: red } }
    title: The old leader commits x=red
    text: n2 is back, and accepts the entry of term 1. n1 has a majority, and acknowledges the write.
    highlight: [n1, n2]
  - after: { end: run }
    title: The acknowledged write is lost
    text: n3 never had x=red, so it commits y=blue at the same index, and overwrites x=red on n2. A read of x at n3 finds nothing.
    highlight: [log]

fix:
  label: With the term on disk
  text: n2 restarts in term 2 and rejects the entry, so n1 steps down and never acknowledges the write.
  with:
    bug: null
    expect: [{ noFinding: true }, { that: n1 is follower }, { log: { node: n2, terms: [2] } }]
  notes:
    - after: { wait: everybody is connected }
      title: n2 restarts in term 2
      text: n3 leads term 2. n1 cannot reach n3, and still acts as the leader of term 1.
      highlight: [n2]
    - after: { put: { value: red } }
      title: n2 rejects the old leader
      text: Its reply carries term 2, so n1 steps down. Only n1 stores x=red, and the client gets no acknowledgement.
      highlight: [n1, n2]
    - after: { end: run }
      title: Only y=blue is committed
      text: n3 has committed y=blue with n2. It will overwrite x=red when it can reach n1 again.
      highlight: [log]
