/** Documents the tables and columns of a trace for the manual. */
import { COVERAGE_ASPECTS } from './model/coverage.ts';
interface TableDoc {
  readonly says: string;
  /** The description of each column. Empty if the name is self-explanatory. */
  readonly columns: Readonly<Record<string, string>>;
}

/**
 * The description of each table. The density tables (event counts per time slot) omit the columns `slot_ns`
 * and `slot`, which mean the same in all of them.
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
      recorder_token: 'distinguishes the recorder from a later process with the same pid',
      recorder_seq: 'the sequence counter for the recorder’s own events',
      duration_ns: 'the time of the latest event',
      events: '',
      messages: '',
      operations: '',
      gaps: '',
    },
  },
  coverage: {
    says: 'What the trace records, with one row per aspect of the run. See [Coverage](checks.md#what-does-a-trace-record).',
    columns: {
      aspect: `${COVERAGE_ASPECTS.map((aspect) => `\`${aspect}\``).join(', ')} or \`times\``,
      extent: '`full`, `partial` or `none`; for `times`: `exact`, `approximate` or `none`',
    },
  },
  event: {
    says: 'One row per event.',
    columns: {
      source: 'the process that recorded the event',
      incarnation: '',
      seq: '',
      at_ns: '',
      step: 'the step of that process in which it happened; 0 outside any step',
      cause: 'the id of the event that caused it',
      kind: '',
      term: 'the event’s term, if it has one',
      body: 'the full payload',
    },
  },
  message: {
    says: 'One row per copy of a message. If a fault duplicated or replayed it, the row shows the first arrival, and `event` has all of them.',
    columns: {
      id: "the id of its `send` event, in which `json_extract(body, '$.body')` is the message content",
      sender: '',
      receiver: '',
      type: '',
      term: '',
      sent_ns: '',
      arrived_ns: 'when it reached the receiver’s inbound fault filter',
      delivered_ns: 'when the replica processed it',
      ended_ns: 'the last time it was known to be in flight; null while it still is',
      fate: '`delivered`; `arrived`: reached the receiver but not processed yet; `dropped`: a node recorded that it will never be delivered; `lost`: never processed, and the receiver or the run has ended; `under-way`: sent, with no outcome yet',
      reason: 'the reason for that outcome',
      bytes: '',
      entries: 'the number of log entries in the message',
      granted: 'for a reply, 1 if the request was granted and 0 if not',
      rank: '0 for election messages, 1 for messages with entries, 2 for heartbeats',
      span: 'the time in flight, used for drawing: 0 up to 50 ms, 1 up to 5 s, 2 if longer',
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
      hash: 'the chain hash at `last`; null for Paxos, and for a range whose end was removed',
      from_ns: '',
      to_ns:
        'when the range was removed (`truncate`), replaced or compacted (`compact`, or an `installed` snapshot); null if it remained until the end. In Paxos, an `accept` or `choose` in another ballot ends only the values in its own slots',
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
        'the time of the first `fault-lifted`; null if no node recorded one, in which case the fault was active until `to_ns`. For link faults in traces before version 6, it is inferred from when the fault expired or its end was requested',
    },
  },
  election: {
    says: 'One row for each time a node became leader (a `role` event to `leader`). _Start_ means `started_ns`. Detection, campaign and first commit add up to the leaderless time.',
    columns: {
      number: 'the election’s position, in term order',
      term: '',
      leader: '',
      previous_leader: 'the leader of the closest earlier term that had one',
      lost_ns:
        'the last time a leader could commit; null for the first election, and if a leader could commit throughout',
      started_ns:
        '`lost_ns` if set, otherwise `first_candidacy_ns`. The first election starts when a majority of the voters (in Paxos, `quorums.prepare` of them) had started, if that was earlier. The voters come from the first configuration that a node reported (for a joint one, a majority of each half), or else are all nodes of the run',
      first_candidacy_ns:
        'the first time after `lost_ns` that a node became a candidate, or started a pre-vote that lasted until then. If no node did so after `lost_ns`, the candidacy itself cost the leader its quorum, and this is the first candidacy for a term above the previous leader’s',
      elected_ns: 'when the node became leader',
      first_commit_ns:
        'when the leader’s commit index first advanced, provided that no leader had been elected in a higher term',
      detection_ms: 'from the start to the first candidacy; 0 if that candidacy cost the leader its quorum',
      campaign_ms: 'from the first candidacy until the leader was elected',
      first_commit_ms:
        'from the election to the first commit; null if there was nothing to commit, in which case the leaderless time ends with the election',
      downtime_ms:
        'the longest wait between two consecutive acknowledgements (`complete` with `ok`) of any clients, counting only time with an operation in flight. That interval must overlap the time from the start to the first commit, or to the election if there is no commit. Null unless operations were acknowledged both before and after',
      split_votes:
        'the number of terms since the previous leader that had two or more candidates and no winner',
      candidates: 'the nodes that were candidates between the previous leader and this election',
      voters: 'the nodes that voted for the leader, including itself; pre-votes do not count',
      event: 'the event in which the node became leader',
    },
  },
  leaderless: {
    says: 'One row per period in which no leader could commit.',
    columns: {
      from_ns: '',
      to_ns: 'null while the period is still open',
      leader:
        'the leader that was lost; null if another leader was elected since and could not commit either',
      ended_by:
        '`commit`: a leader committed; `election`: a leader was elected; `quorum`: the same leader regained its quorum. The last two apply if there was nothing to commit, or if the leader was lost before it committed',
      election: 'the number of the election that ended the period; null if there was none',
    },
  },
  finding: {
    says: 'One row per distinct finding of the [checks](checks.md).',
    columns: {
      rule: 'the rule id, or `linearizability`',
      at_ns: '',
      event: 'the event that reveals the violation; null for findings from the disk audit at the end',
      text: 'a description of the violation',
      detail: 'JSON with `events`, the ids of all events that contradict each other',
    },
  },
  bookmark: {
    says: 'One row per bookmark.',
    columns: {
      id: 'UUIDv7',
      at_ns: '',
      event: 'the event that was selected',
      title: '',
      note: '',
      from_ns: 'with `to_ns`, the time range that was visible',
      to_ns: '',
      created_at: 'ISO 8601',
    },
  },
  keyframe: {
    says: 'The cluster state after an event, so that any time can be shown by replaying only a few events.',
    columns: { at_ns: '', source: '', incarnation: '', seq: '', state: 'JSON' },
  },
  density: {
    says: 'Event counts, by event time.',
    columns: { events: '', messages: 'messages sent', operations: 'operations completed' },
  },
  lane: {
    says: 'One row per period in which a node’s status, role, term and lease did not change. A node that never started has no rows.',
    columns: {
      node: '',
      from_ns: '',
      to_ns: 'null while the period is still open',
      status: '`starting`, `running`, `paused`, `killed`, `stopped`, `failed`',
      role: '',
      term: '0 in basic Paxos, where each ballot is for one slot',
      lease: '1 while a leader holds its lease',
    },
  },
  operation_density: {
    says: 'Operation counts, by invocation time (`invoked`) and completion time.',
    columns: {
      invoked: '',
      acknowledged: '',
      failed: '',
      unknown: '',
      max_ns: 'the highest latency of an acknowledged operation',
      latencies:
        'the latency histogram of acknowledged operations, mapping bucket to count; bucket _k_ covers more than 2^((_k_-1)/16) ns and up to 2^(_k_/16) ns',
    },
  },
  log_density: {
    says: 'Log progress, by the time of the `append`, `accept` or `commit` event.',
    columns: {
      appended: 'maps each node to the last index that it appended',
      committed: 'maps each node to its highest commit index',
    },
  },
  link_density: {
    says: 'Message counts, by send time.',
    columns: {
      links:
        'maps each link (`n1>n2`) to four counts: election messages, messages with entries, heartbeats, and how many of all these were dropped or lost',
    },
  },
  mark: {
    says: 'Timeline marks, by event time, node and kind.',
    columns: {
      node: '',
      kind: '`configuration-adopted`, `-committed`, `-rolled-back`, `snapshot-saved`, `-installed`, `-abandoned`, `transfer-started`, `-ended`, `lease-lost`; in basic Paxos `ballot-chosen`, `ballot-outbid`',
      count: '',
      at_ns: 'the time of the first event',
      event: 'the id of the first event',
      text: 'the description of that event',
    },
  },
  spool: {
    says: 'How far each spool file has been recorded. It is written in the same transaction as the events, so a restarted recorder neither skips nor repeats any.',
    columns: {
      file: '',
      offset: 'the byte offset of a frame',
      next_seq: 'the sequence number of the next event to read',
      at_ns: 'the time of the last recorded event',
    },
  },
};
