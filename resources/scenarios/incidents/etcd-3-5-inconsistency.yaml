format: quorum-lab/incident
version: 1
title: 'etcd 3.5: a node skips a committed write'
date: April 2022
story: >-
  etcd 3.5.0 to 3.5.2 could store the index of the last applied entry before the data of that entry. If a node
  crashed in between, it skipped the entry after its restart, and its database then differed from the others.
  Version 3.5.3 fixed the bug in April 2022. The maintainers reproduced it by killing nodes under high load,
  and knew of no case in production.
mechanism: >-
  A node crashes after it has stored its applied index, but before it has stored the data. After the restart
  it never applies that entry. Every log has the write, but one state machine does not.
sources:
  - title: etcd, “v3.5 data inconsistency postmortem”
    url: https://github.com/etcd-io/etcd/blob/main/Documentation/postmortems/v3.5-data-inconsistency.md
established:
  - A refactoring in 3.5.0 opened a short interval in which the index was stored, but the data was not.
  - A crash in that interval made a node skip the entry when it recovered.
  - The maintainers reproduced the bug by killing nodes under high load. They knew of no case in production.
model:
  - The lab's own nodes run with a planted bug that always stores the index first. In etcd, it took a race with a periodic commit.
  - The scenario kills n2 at exactly that point, and then makes it the leader, so that a client sees the loss.

scenario: bugs/applied-not-atomic
edits:
  - replace: { get: { key: x } }
    with: [{ get: { key: x, node: n2, value: null } }]
notes:
  - after: { put: { key: x } }
    title: The write x = 1 is acknowledged
    text: A majority has stored the entry in its log, so the write is committed. Every node must now apply it.
    highlight: [log]
  - after: { wait: n2 is down }
    title: n2 crashes while it applies the write
    text: n2 has the entry in its log. Its database says that entry 1 is applied, but does not contain x = 1 yet.
    highlight: [n2]
  - after: { wait: n2 is leader }
    title: n2 restarts and becomes the leader
    text: >-
      n2 trusts its applied index and does not apply entry 1 again. Its log is complete, so Raft sees nothing
      wrong, and n2 can win an election.
    highlight: [n2.log]
  - after: { get: { key: x } }
    title: A client reads x and finds nothing
    text: The acknowledged write is in the log of n2, but not in its database. Replication does not repair this.
    highlight: [n2]

fix:
  title: Store the index and the data atomically
  price: An upgrade to a version with the fix.
  text: >-
    The applied index and the data are written in one transaction. After a crash, a node has either both or
    neither, and in the second case it applies the entry again from its log.
  with:
    bug: null
    expect: [{ acknowledgedWritesLost: 0 }, { noFinding: true }]
  edits:
    - replace: { get: { key: x } }
      with: [{ get: { key: x, node: n2, value: 1 } }]
  notes:
    - after: { wait: n2 is down }
      title: n2 crashes at the same point
      text: The entry is in the log of n2. The transaction did not finish, so its database has neither the new applied index nor x = 1.
      highlight: [n2]
    - after: { get: { key: x } }
      title: A client reads x = 1 from n2
      text: After its restart, n2 applied entry 1 from its log.
      highlight: [n2]
