format: quorum-lab/incident
version: 1
title: Why does a leader keep two indexes for each follower?
topic: raft
group: Log replication
order: 52
answer: >-
  Because one is a guess and the other is confirmed. The guess, nextIndex, says what to send next: it starts just after
  the leader's last entry, and moves back when the follower rejects a message. The other, matchIndex, says what the
  follower has acknowledged: it starts at 0 after each election, only grows, and is the only one that counts towards a
  commit.
conclusion: nextIndex is a guess, and matchIndex is confirmed
sources: [{ title: 'Raft paper (extended version), Figure 2 and §5.3' }]
wordings:
  - The leader's volatile state, nextIndex[] and matchIndex[]
  - Isn't matchIndex always nextIndex - 1?
  - Why is nextIndex initialized to the last log index + 1, and matchIndex to 0?
  - How does a leader find where a follower's log ends or diverges?
  - Decrement nextIndex and retry, log backtracking
  - Can I use nextIndex to advance the commit index?
  - How does the leader track each follower's replication progress?
  - How does a new leader know which entries to send to each follower?
  - How does a follower that missed some entries catch up?
related: [log-check, snapshot, keep-matching-entries]
model:
  - The Cluster view does not draw the two indexes. They follow from the logs and the messages.
  - Timers are off. The leader moves back one entry at a time, as in Figure 2; by default, the lab can skip several.

scenario:
  cluster:
    nodes: 3
    profile: raft-paper
    awaitLeader: false
    options:
      heartbeatMs: 300000
      electionTimeoutMs: { min: 600000, max: 600000 }
      clientSessions: false
      conflictHints: false
  steps:
    - partition: { links: between n1 and n3 }
    - campaign: n1
    - wait: n1 is leader
    - put: { key: x, value: red, node: n1, outcome: ok }
    - kill: n1
    - { hold: { on: n2>n3, messages: AppendEntries }, as: held }
    - campaign: n2
    - wait: entry 3 durable on n2
    - { when: 1 message held on n3, release: { on: n3 } }
    - { when: 1 message held on n3, release: { on: n3 } }
    - wait: 1 message held on n3
    - expect: [{ that: entry 3 not committed }]
    - heal: held
    - wait: entry 3 committed on n2
    - end: run
  expect:
    - noFinding: true
    - log: { node: n3, terms: [1, 1, 2] }

notes:
  - after: { wait: entry 3 durable on n2 }
    title: n2 guesses that n3 is up to date
    text: n2 won term 2 with two entries, so nextIndex for n3 is 3, and n2 sends only entry 3, its new no-op. The guess is wrong, because the log of n3 is empty. matchIndex is 0, so nothing is committed.
    highlight: [n2.log, n3.log]
  - after: { wait: 1 message held on n3 }
    view: timeline
    title: Two rejections correct the guess
    text: n3 rejected the messages that began at entry 3 and at entry 2. nextIndex is now 1, so the third message carries the whole log. matchIndex is still 0.
  - after: { end: run }
    title: n3 confirms, and n2 commits
    text: n3 has acknowledged all three entries, so matchIndex is 3 and nextIndex is 4. Only now does n2 know that a majority holds entry 3.
    highlight: [n2.log, n3.log]
