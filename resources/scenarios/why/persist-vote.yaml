format: quorum-lab/incident
version: 1
title: Why must a vote be on disk before the reply?
topic: raft
group: Disks and faulty nodes
order: 30
answer: >-
  Because a node that forgets its vote in a crash can vote again in the same term. Any two majorities share a node, so a
  term has at most one leader only if that node votes once. A node therefore writes votedFor to disk before it replies.
conclusion: A forgotten vote can be given twice
sources:
  [{ title: 'Raft paper (extended version), Figure 2 and §5.2' }, { title: 'Ongaro’s dissertation, §3.8' }]
wordings:
  - votedFor
  - Which state has to be persistent in Raft?
  - Can a server vote twice in the same term after a restart?
  - Do I need to fsync before answering RequestVote?
  - Two leaders in the same term, split brain
  - Node crashes after voting, and then votes for a different candidate
  - Why does the hard state include the vote?
  - Why only one vote per term?
  - Can two candidates both win an election in one term?
related: [clear-vote, persist-term, persist-entries, acceptor-disk]
model:
  - Timers are off, so a step starts each election. New leaders do not append a no-op.
label: Without the vote on disk

scenario: bugs/vote-not-durable
with: { expect: [{ finding: election-safety }, { that: n1 is leader }, { that: n3 is leader }] }
edits: [{ replace: { wait: everybody is connected }, with: [{ after: 1ms, wait: everybody is connected }] }]

notes:
  - after: { wait: n2 is down }
    title: n2 votes for n1, and loses power
    text: n2 has sent its vote to n1, but the vote has not reached its disk.
    highlight: [n2]
  - after: { wait: everybody is connected }
    title: n2 restarts without its vote
    text: n1 leads term 1. n2 is back in term 0, as if it had never voted.
    highlight: [n1, n2]
  - after: { end: run }
    title: Term 1 has two leaders
    text: n3 cannot reach n1, and starts an election for term 1. n2 votes again, so n1 and n3 each have two of three votes.
    highlight: [n1, n3]

fix:
  label: With the vote on disk
  text: n2 loses power before its reply can leave, so n1 never gets the vote, and only n3 leads.
  with: { bug: null, expect: [{ noFinding: true }, { that: n1 is candidate }, { that: n3 is leader }] }
  notes:
    - after: { wait: n2 is down }
      title: n2 loses power before it replies
      text: The reply was waiting for the disk, so n1 has only its own vote.
      highlight: [n2]
    - after: { end: run }
      title: Only n3 leads term 1
      text: n2 votes for n3. Its vote for n1 was never sent, so only one of its votes counts.
      highlight: [n1, n3]
