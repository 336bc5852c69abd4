# yaml-language-server: $schema=../schemas/tour.schema.json
# The tour that Home and Learn offer. `npm run rewrite -- tour` records its runs again, and updates the run ids, times
# and node names in this file. test/unit/lab/bundled-tour.slow.test.ts checks each step against the recording.
format: quorum-lab/tour
version: 1
title: Raft and Paxos in five minutes
run: 01a2b2a6-7837-70f1-ad9d-64c885a01ca4
then: exercises

steps:
  - chapter: Why replicate?
    title: Five copies of the same data
    at: 2.828885305s
    highlight: [n2, n1, n3, n4, n5]
    hide: [role, term, timer, votes, log, legend]
    text: |
      A single server can crash and take your data with it. So we keep a copy on several servers. This is
      called replication.

      Each box is one server, called a node. Together they form a cluster. The lines are network links.

      Raft is a set of rules that keeps the copies the same. You are watching a saved run of five real
      programs that follow those rules.

  - title: A majority is enough
    at: 2.838885305s
    highlight: [n2, n1, n3]
    hide: [role, term, timer, votes, log, legend]
    text: |
      The cluster cannot wait for every node, because one may have crashed. So each decision needs only a
      majority: more than half of all nodes, whether they are running or not. A majority is also called a
      quorum.

      Here that is any 3 of 5, so two nodes may fail. Three nodes need 2 and survive one failure. Seven need
      4 and survive three.

      Any two majorities share a node, so they cannot decide different things.

  - chapter: The leader
    title: One node leads
    at: 3.065803799s
    highlight: [n2]
    hide: [term, timer, votes, log, legend]
    text: |
      The nodes have picked n2 as their leader. It has the star. The leader decides the order of all changes
      to the data.

      The other four nodes are followers. They copy what the leader sends them.

  - title: Heartbeats say “I am still here”
    at: 4.115082866s
    play: { from: 3.065803799s, over: 5s }
    highlight: [timer]
    hide: [term, votes, log, legend]
    text: |
      About three times per second, the leader sends each follower a short message, called a heartbeat. The
      dots on the links are messages.

      If the leader falls silent, the others pick a new one. That is called an election.

      The ring on each follower is its election timer. It counts down to an election from a random time, the
      election timeout, which here is 1.5 to 3 seconds.

      Every heartbeat refills the ring. While heartbeats arrive, no timer runs out.

  - chapter: A write
    title: A write goes into the log
    at: 4.505516735s
    play: { from: 4.500515735s, over: 2s }
    highlight: [n2.log]
    hide: [term, votes, legend]
    text: |
      A client is a program that uses the cluster. One asks the leader to set “lamp” to “on”. Such a change
      is called a write.

      Each node keeps a log: a numbered list of entries on its disk. Each cell is an entry. n2 adds the
      write as entry 2, which shows lamp=on. The digit 1 inside a cell means that the cluster’s first
      leader added it. Entry 1 holds no data: every new leader adds such an entry to mark its start.

      Only n2 has the write, so one crash could still lose it. The client must wait.

  - title: A majority commits the write
    at: 4.524486079s
    play: { from: 4.505516735s, over: 6s }
    highlight: [log]
    hide: [term, votes, legend]
    text: |
      n2 sends the entry to the followers in a message called AppendEntries. Each follower stores it and
      replies.

      As soon as 3 of 5 nodes have stored it, counting n2 itself, the entry is committed: it can no longer
      be lost. Its cell fills in, and n2 tells the client that the write is done. We say that n2
      acknowledges the write.

      n2 does not wait for the other two, although here they are just as quick. The followers
      learn of the commit from the next heartbeat.

  - chapter: An election
    title: The leader crashes
    at: 6.879965907s
    play: { from: 5.328422906s, over: 5s }
    highlight: [n2, timer]
    hide: [term, votes, legend]
    text: |
      We kill n2: its program stops at once, and the node is down.

      Nobody tells the followers. They only stop hearing heartbeats, so their rings run down. For more than
      a second, there is no leader and no write can be committed. The time bar at the bottom shows this
      outage in red.

      The timeouts are random, so one timer usually runs out well before the others.

  - title: A candidate asks for votes
    at: 6.985643709s
    play: { from: 6.879965907s, over: 2s }
    highlight: [n1]
    hide: [legend]
    text: |
      The timer of n1 runs out first, so n1 starts an election. It becomes a candidate: a node that wants to
      lead.

      Each election has a number, called a term. Each cell shows the term in which its entry was added.
      n1 raises its term from 1 to 2, votes for itself, and asks the others for their votes in messages called
      RequestVote. So far it has 1 of the 3 votes that it needs.

      A node has one vote per term, and cannot change it. It refuses a candidate whose log is behind its own:
      one that ends in a lower term, or is shorter in the same term. The other nodes are still in term 1,
      because the requests have not arrived yet.

  - title: Three votes win
    at: 7.012413485s
    play: { from: 6.985643709s, over: 6s }
    highlight: [n1]
    text: |
      The candidate counts its own votes. With its own vote and two replies, n1 has 3 of 5. It becomes the
      leader at once, without waiting for more replies.

      A majority can vote for only one node, so a term never has two leaders.

      If candidates split the votes and none gets a majority, a timer runs out again and a new term begins.

  - title: The old leader comes back
    at: 8.638886623s
    play: { from: 7.638886623s, over: 3s }
    highlight: [n2]
    text: |
      We restart n2. Its disk still says term 1, but a heartbeat from n1 says term 2.

      The higher term always wins. n2 is now a follower, and copies entry 3, with which n1 marked its start.
      It does not get its old job back.

  - chapter: A partition
    title: The network splits
    at: 10.32254273s
    play: { from: 9.42254273s, over: 3s }
    highlight: [n2, n1]
    text: |
      A partition is a network failure that splits the cluster into groups. Here n2 and n1 cannot reach the
      other three nodes. The red links lose every message.

      n1 still believes that it leads, and adds a client’s write as entry 4. But only 2 of 5 nodes can store
      it. That is not a majority, so the entry is not committed. The hollow star and “cannot commit” show
      what n1 does not know yet.

  - title: The majority carries on
    at: 12.097494515s
    play: { from: 10.32254273s, over: 5s }
    highlight: [n3]
    text: |
      To the other three nodes, the silence looks just like a crash. One of their timers runs out, and they
      elect n3 in term 3. They are a majority, so they commit their own entry 4, which marks the start of n3.
      Then they commit a new write as entry 5.

      Two nodes now have a star, in different terms. That is safe, because only a group with a majority of
      all five nodes can commit.

  - title: The network heals
    at: 13.653130277s
    play: { from: 12.453130277s, over: 3s }
    highlight: [log]
    text: |
      The links work again. n1 sees term 3 and becomes a follower.

      n2 and n1 replace their uncommitted entry 4 with the entries of n3. No client was told that the
      dropped write was done, so dropping it does no harm. All five logs are the same again.

  - chapter: How many may fail?
    title: 'Two nodes down: writes continue'
    at: 15.456043682s
    play: { from: 14.279044285s, over: 3s }
    highlight: [n3.log]
    text: |
      We kill n2 and n1. Three nodes remain, which is just a majority.

      A client sends another write. All three store it, so n3 commits it as entry 6.

  - title: 'Three nodes down: writes stop'
    at: 17.807954967s
    play: { from: 15.807954967s, over: 3s }
    highlight: [n3.log]
    text: |
      We kill a third node. n3 adds the next write as entry 7, but 2 of 5 nodes cannot commit it. Two nodes
      could not elect a leader either. (A box shows only the newest entries of a long log.)

      The cluster stops rather than risk a wrong answer. Nothing that was committed is lost. When any one of
      the three restarts, there is a majority again and writes continue.

  - chapter: Paxos
    title: The same idea in other words
    run: 01a2b2a6-d508-701e-a604-01b016cb882e
    at: 4.041094108s
    highlight: [n5]
    text: |
      Paxos is an older set of rules for the same job, and it also relies on majorities. This is a different
      run.

      Paxos says ballot for term, promise for vote, slot for a place in the log, and chosen for committed.
      A ballot is a number and the node that started it, such as 1.n1. The higher number wins, and then the
      higher node.

      The leader n1 has crashed. n5 was down for a while and missed slots 2 and 3. Raft would not let n5
      lead. The timers are long here, so that we can choose who tries.

  - title: In Paxos, any node may lead
    run: 01a2b2a6-d508-701e-a604-01b016cb882e
    at: 4.121746609s
    play: { from: 4.090094108s, over: 7s }
    highlight: [n5]
    text: |
      We tell n5 to try. It asks for promises, in messages called Prepare. Its ballot, 1.n5, is higher than
      1.n1. The others promise to ignore lower ballots.

      Each promise also carries the writes that n5 is missing. With 3 of 5 promises, n5 leads, and it has
      slots 2 and 3.

      That is the main difference. Raft elects a node that is already up to date. Paxos brings the node that
      it elects up to date.

  - chapter: Your turn
    title: Now break a cluster yourself
    run: 01a2b2a6-d508-701e-a604-01b016cb882e
    at: 4.571736609s
    highlight: [n5]
    text: |
      You have seen the three main ideas. A leader puts the writes in order. Missing heartbeats start an
      election. Every decision needs a majority.

      In the first exercise, a real cluster runs on your computer. You predict what will happen, kill its
      leader, and see whether you were right.
