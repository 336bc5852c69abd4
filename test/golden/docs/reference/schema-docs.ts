/** Documents the tables and columns of a trace for the manual. */
import { COVERAGE_ASPECTS } from '../../../../src-main/trace/model/coverage/coverage.ts';
interface TableDoc {
  readonly says: string;
  /** The description of each column. Empty if the name is self-explanatory. */
  readonly columns: Readonly<Record<string, string>>;
}

/**
 * The description of each table. The columns `slot_ns` and `slot` are not listed for the density tables
 * (event counts per time bucket), because they mean the same in all of those tables.
 */
export const TABLE_DOCS: Readonly<Record<string, TableDoc>> = {
  run: {
    says: 'A single row that describes the run.',
    columns: {
      id: '',
      run_id: 'UUIDv7',
      title: '',
      protocol: '',
      profile: '',
      options: 'the resolved options, including `bug` if one was planted',
      nodes: 'the list of initial nodes',
      seed: '',
      started_at: 'the wall-clock start time',
      scenario: 'the scenario text, or the simulated random schedule as JSON',
      versions: '',
      machine: '',
      status: '`complete`, `recording` or `truncated`',
      status_reason: '',
      recorder_pid: 'the pid of the recorder process',
      recorder_token: 'identifies the recorder process, in case a later process reuses its pid',
      recorder_seq: 'the counter from which the recorder numbers the events that it creates itself',
      duration_ns: 'the time of the latest event',
      events: '',
      messages: '',
      operations: '',
      gaps: '',
    },
  },
  coverage: {
    says: 'One row per aspect of the run, stating how completely the trace records that aspect. See [Coverage](checks.md#what-does-a-trace-record).',
    columns: {
      aspect: `${COVERAGE_ASPECTS.map((aspect) => `\`${aspect}\``).join(', ')}, \`times\`, \`alignment\`, \`clusterSize\`, \`subject\`, \`excludedRules\`, \`elections\` or \`origin\``,
      extent:
        '`full`, `partial` or `none`; for `times`: `exact`, `approximate` or `none`; for `alignment`, which is present only if a history is not aligned with its server logs: `estimated`, `unknown` or `order-only`; for `clusterSize`, which is present only if server logs do not show the number of members: `at-least`, or `unknown` if a server may be listed twice; for `subject`, which is present only for your own program: `program`; for `excludedRules`, which is present only for other systems: a JSON object that maps rule ids to reasons; for `elections`, which is present only if damage kept a migration from recomputing them: `outdated`; for `origin`, which is present only if the trace was imported from ndjson: `import`',
    },
  },
  event: {
    says: 'One row per event.',
    columns: {
      source: 'the process that recorded the event',
      incarnation: '',
      seq: '',
      at_ns: '',
      step: 'the number of the processing step in which the event happened, counted per process; 0 for an event outside any step',
      cause: 'the id of the event that caused this event',
      kind: '',
      term: 'the event’s term, if it has one',
      body: 'the full payload',
    },
  },
  message: {
    says: 'One row per message. If a fault duplicated or replayed the message, the row describes its first arrival, and the `event` table has all arrivals.',
    columns: {
      id: "the id of its `send` event, in which `json_extract(body, '$.body')` is the message content",
      sender: '',
      receiver: '',
      type: '',
      term: '',
      sent_ns: '',
      arrived_ns: 'when the message reached the receiving process, before any link fault was applied',
      delivered_ns: 'when the receiving node processed the message',
      ended_ns: 'the last time at which the message was known to be in flight; null while it still is',
      fate: 'what happened to the message. `delivered`: the receiver processed it. `arrived`: it reached the receiver but has not been processed yet. `dropped`: a node recorded that it will never be delivered. `lost`: the receiver or the run ended before it was processed. `under-way`: it is still in flight',
      reason: 'the reason why the message was dropped or lost',
      bytes: '',
      entries: 'the number of log entries in the message',
      granted: 'for a reply, 1 if the request was granted and 0 if not',
      rank: 'the class of the message: 0 for election messages, 1 for messages with entries, 2 for heartbeats',
      span: 'a rough class of the time in flight, which speeds up drawing: 0 for up to 50 ms, 1 for up to 5 s, 2 for longer',
    },
  },
  entry: {
    says: 'One row per range of entries that a node appended together. A row is split if only part of it is removed. Paxos logs may have gaps.',
    columns: {
      node: '',
      first: '',
      last: '',
      term: 'in Paxos, the ballot in which the value was first proposed; together with the slot, it identifies the value',
      ballot:
        'in Paxos, the ballot in which the node accepted the value; accepting it again in a higher ballot adds a row. Null for Raft',
      hash: 'the hash of the log up to the entry `last`; null for Paxos, and for a range whose end was removed',
      from_ns: '',
      to_ns:
        'when the range was truncated, replaced or compacted; null if it stayed in the log until the end. In Paxos, accepting or learning a value in another ballot replaces only the slots concerned',
      commands: 'the list of commands, one per index; present only on the node that created the entries',
    },
  },
  operation: {
    says: 'One row per client operation.',
    columns: {
      id: '',
      client: '',
      call: '',
      op_key: '',
      value: '',
      expected: 'the expected value of a compare-and-set',
      stale: '',
      invoked_ns: '',
      completed_ns: '',
      outcome: '`ok`, `fail`, `unknown`, or `open` while it has not completed',
      log_index: '',
      node: '',
      result: '',
      attempts: '',
      error: '',
      due_ns:
        'when the operation was due: `invoked_ns` minus its wait for a free client. Its latency is `completed_ns - due_ns`',
    },
  },
  fault: {
    says: 'One row per fault.',
    columns: {
      id: '',
      type: '',
      targets: '',
      parameters: '',
      from_ns: '',
      to_ns: '',
      event: 'the event that started the fault',
      applied_ns:
        'the time of the first `fault-applied`; null if no node recorded one, in which case the fault was active from `from_ns`',
      lifted_ns:
        'the time of the first `fault-lifted`; null if no node recorded one, in which case the fault was active until `to_ns`',
    },
  },
  election: {
    says: 'One row for each time a node became leader (a `role` event to `leader`). Below, _the start_ means the column `started_ns`. The three phases (detection, campaign and first commit) add up to the failover.',
    columns: {
      number: 'the number of the election, counted in order of term',
      term: '',
      leader: '',
      previous_leader: 'the leader of the most recent earlier term that had a leader',
      lost_ns:
        'the last time a leader could commit; null for the first election, and if a leader could commit throughout',
      started_ns:
        'when the failover began: `lost_ns` if it is set, and otherwise `first_candidacy_ns`. If the previous leader had something to commit and committed nothing, it is the start of that leader’s election. For the first election of a run, it is the time at which a majority of the voters (in Paxos, `quorums.prepare` of them) were running, if that was earlier. The voters are those of the first configuration that a node reported, or else all nodes of the run; a joint configuration needs a majority of each half',
      first_candidacy_ns:
        'the first time after `lost_ns` that a node became a candidate, counting from its pre-vote if that led to the candidacy. If there is no such time, a candidate itself deposed the leader, and this is the first candidacy for a term higher than the previous leader’s',
      elected_ns: 'when the node became leader',
      first_commit_ns:
        'when the leader’s commit index first advanced, provided that no leader had been elected in a higher term',
      detection_ms:
        'the time from `started_ns` to the first candidacy; 0 if that candidacy is what deposed the previous leader',
      campaign_ms: 'the time from the first candidacy until the leader was elected',
      first_commit_ms:
        'the time from the election to the first commit; null if the leader committed nothing. The failover then ends with the election only if there was nothing to commit',
      split_votes:
        'the number of terms since the previous leader that had no winner, and two or more candidates before this election was won',
      candidates: 'the nodes that were candidates between the previous leader and this election',
      voters: 'the nodes that voted for the leader, including itself; pre-votes do not count',
      event: 'the event in which the node became leader',
    },
  },
  outage: {
    says: 'One row per [outage](measures.md#outages-and-failovers). Rows do not overlap, but one can begin where another ends.',
    columns: {
      from_ns: '',
      to_ns: 'null while the outage lasts',
      kind: '`leaderless` if no leader could commit, or `stall` if writes waited and none was committed',
    },
  },
  leaderless: {
    says: 'One row per period in which the cluster had no working leader, so that no leader could commit.',
    columns: {
      from_ns: '',
      to_ns: 'null while the period is still open',
      leader: 'the leader whose loss began the period; null if it is unknown',
      ended_by:
        'how the period ended: a leader committed (`commit`), a leader was elected (`election`), or the same leader regained its quorum (`quorum`). The last two values occur only if there was nothing to commit, if the trace shows no commits, or if the run ended before the leader could commit. In a run from server logs, `unknown` means that no later leader is seen, but one may have worked after `to_ns`',
      election: 'the number of the election that ended the period; null if there was none',
    },
  },
  finding: {
    says: 'One row per distinct violation reported by the [checks](checks.md).',
    columns: {
      rule: 'the rule id, or `linearizability`',
      at_ns: '',
      event: 'the event that reveals the violation; null for violations from the disk audit at the end',
      text: 'a description of the violation',
      detail: 'JSON with `events`, the ids of all events that contradict each other',
    },
  },
  bookmark: {
    says: 'One row per note.',
    columns: {
      id: 'UUIDv7',
      at_ns: '',
      event: 'the event that was selected when the note was saved',
      title: 'the first line of the note, or its first words',
      note: 'the text',
      from_ns: 'the start of the time range that was visible; `to_ns` is its end',
      to_ns: '',
      created_at: 'ISO 8601',
      edited_at: 'ISO 8601; null if the note still has its first text',
    },
  },
  replaced_note: {
    says: 'One row per text of a note that a user has replaced or deleted, so that it does not return when [notes are merged](sharing.md#exchange-notes).',
    columns: {
      hash: 'the SHA-256 of the JSON array of `created_at`, `edited_at`, `at_ns`, `title` and `note`',
    },
  },
  keyframe: {
    says: 'One row per saved copy of the cluster state, taken after an event. The state at any time is rebuilt from the preceding row by replaying only a few events.',
    columns: { at_ns: '', source: '', incarnation: '', seq: '', state: 'JSON' },
  },
  density: {
    says: 'One row per time bucket, with the number of events in that bucket.',
    columns: {
      events: '',
      messages: 'the number of messages sent',
      operations: 'the number of client operations completed',
    },
  },
  lane: {
    says: 'One row per period in which a node’s status, role, term and lease did not change. A node that never started has no rows.',
    columns: {
      node: '',
      from_ns: '',
      to_ns: 'null while the period is still open',
      status: '`starting`, `running`, `paused`, `killed`, `stopped`, `failed`',
      role: '',
      term: 'always 0 in basic Paxos, where a ballot applies to a single slot rather than to the whole node',
      lease: '1 while a leader holds its lease',
    },
  },
  operation_density: {
    says: 'One row per time bucket, with the number of client operations. `invoked` counts operations by the time of their call, and the other columns by the time of their completion.',
    columns: {
      invoked: '',
      acknowledged: '',
      failed: '',
      unknown: '',
      max_ns: 'the highest latency of an acknowledged operation, from when it was due',
      latencies:
        'a histogram of the latencies of acknowledged operations, as a map from bucket number to count. Bucket _k_ holds latencies above 2^((_k_-1)/16) ns and up to 2^(_k_/16) ns',
    },
  },
  log_density: {
    says: 'One row per time bucket, showing how far each node’s log had advanced according to its `append`, `accept` and `commit` events.',
    columns: {
      appended: 'maps each node to the last index that it appended',
      committed: 'maps each node to its highest commit index',
    },
  },
  link_density: {
    says: 'One row per time bucket, with the number of messages sent on each link.',
    columns: {
      links:
        'maps each link (`n1>n2`) to four counts: election messages, messages with entries, heartbeats, and how many of all these were dropped or lost',
    },
  },
  mark: {
    says: 'The Timeline marks events such as snapshots and membership changes with a symbol. Each row counts the events of one kind on one node in one time bucket.',
    columns: {
      node: '',
      kind: '`configuration-adopted`, `-committed`, `-rolled-back`, `snapshot-saved`, `-installed`, `-abandoned`, `transfer-started`, `-ended`, `lease-lost`, `sleep`, `wake`; for a user’s program `output`, `mistake`, `notice`; in basic Paxos `ballot-chosen`, `ballot-outbid`',
      count: '',
      at_ns: 'the time of the first event that the row counts',
      event: 'the id of the first event that the row counts',
      text: 'the description of the first event that the row counts',
    },
  },
  spool: {
    says: 'One row per spool (per-process event file), recording how much of it has been copied into the trace. The row is written in the same transaction as the events, so a restarted recorder neither skips nor repeats any event. A simulation needs no spools.',
    columns: {
      file: '',
      offset: 'the byte offset of the next record in the spool file',
      next_seq: 'the sequence number of the next event to read',
      at_ns: 'the time of the last recorded event',
    },
  },
  group_run: {
    says: 'A single row if the run had many Raft groups, and otherwise none. This table and the next three cover all groups. Every other table covers only the selected group.',
    columns: {
      id: '',
      selected: 'the group whose events the trace holds',
      nodes: 'the list of all nodes, including those outside the selected group',
      end_ns: 'the time at which the run began to shut down; later changes are not recorded',
    },
  },
  raft_group: {
    says: 'One row per Raft group. Each group stores one range of keys.',
    columns: {
      id: 'the number of the group, from 0',
      start_key: 'the first key of the range, which ends where the next range starts',
      members: 'the list of the group’s nodes',
      violations: 'the number of violations that the run found in the group; null if it was not checked',
    },
  },
  group_change: {
    says: 'The state of a group from `at_ns` until its next row, in the order of `key`. Before its first row, a group has no leader.',
    columns: {
      group_id: '',
      at_ns: '',
      leader: 'the leader that can commit; null if the range is unavailable',
      asleep: '1 if that leader has stopped its heartbeats because the group is idle, and otherwise 0',
    },
  },
  group_node_change: {
    says: 'The status of a node from `at_ns` until its next row, in the order of `key`.',
    columns: { node: '', at_ns: '', status: '`up`, `paused` or `down`' },
  },
};
