/** Documents the tables and columns of a trace for the manual. */
import { ASPECTS } from './model/coverage.ts';
interface TableWords {
  readonly says: string;
  /** The description of each column. Empty if the name is self-explanatory. */
  readonly columns: Readonly<Record<string, string>>;
}

/**
 * The description of each table. The density tables omit `slot_ns` and `slot`, which mean the same in all of
 * them.
 */
export const TABLE_WORDS: Readonly<Record<string, TableWords>> = {
  run: {
    says: 'One row.',
    columns: {
      id: '',
      run_id: 'UUIDv7',
      title: '',
      protocol: '',
      profile: '',
      options: 'the resolved options, and `bug` where one was planted',
      nodes: 'a list: those it began with',
      seed: '',
      started_at: 'the wall clock of the start',
      scenario: 'its text, or the random schedule that was simulated, as JSON',
      versions: '',
      machine: '',
      status: '`complete`, `recording` or `truncated`',
      status_reason: '',
      recorder_pid: 'the process that records',
      recorder_token: 'tells it from a later process of that pid',
      recorder_seq: 'numbers the recorder’s own events',
      duration_ns: 'time of the newest event',
      events: '',
      messages: '',
      operations: '',
      gaps: '',
    },
  },
  coverage: {
    says: 'What the trace observed: one row per aspect of the run. See [Coverage](checks.md#what-does-a-trace-record).',
    columns: {
      aspect: `${ASPECTS.map((aspect) => `\`${aspect}\``).join(', ')} or \`times\``,
      extent: '`full`, `partial` or `none`; for `times`: `exact`, `approximate` or `none`',
    },
  },
  event: {
    says: 'One row per event.',
    columns: {
      source: 'who recorded it',
      incarnation: '',
      seq: '',
      at_ns: '',
      step: 'the turn of the process that it belongs to; 0 outside any',
      cause: 'id of the event that made it happen',
      kind: '',
      term: 'where it has one',
      body: 'the whole payload',
    },
  },
  message: {
    says: 'One row per copy of a message. Of one that a fault doubled or replayed, the first time that it came; `event` has them all.',
    columns: {
      id: "that of its `send` event, where `json_extract(body, '$.body')` is what it says",
      sender: '',
      receiver: '',
      type: '',
      term: '',
      sent_ns: '',
      arrived_ns: 'at the receiver’s door',
      delivered_ns: 'taken in',
      ended_ns: 'when it was last known to be on its way; null while it is',
      fate: '`delivered`; `arrived`: at the door, not taken in yet; `dropped`: somebody recorded that it will never be delivered; `lost`: never taken in, and its receiver or the run has ended; `under-way`: sent, and nothing is known yet',
      reason: 'of that fate',
      bytes: '',
      entries: 'log entries carried',
      granted: 'of a reply: 1 or 0',
      rank: '0 elections, 1 with entries, 2 heartbeats',
      span: 'for drawing: 0 up to 50 ms under way, 1 up to 5 s, 2 longer',
    },
  },
  entry: {
    says: 'One row per range of entries that a node appended at once. It is split where only a part of it ends. Of Paxos there may be holes.',
    columns: {
      node: '',
      first: '',
      last: '',
      term: 'of Paxos the ballot in which the value was first proposed, which names it together with its slot',
      ballot:
        'of Paxos the ballot in which the node holds it: accepted again in a higher one, it has another row. Null for Raft',
      hash: 'chain hash at `last`; null for Paxos, and for a part that lost its end',
      from_ns: '',
      to_ns:
        'when it was removed (`truncate`), replaced, or let go of (`compact`, or a snapshot `installed` at that moment); null if it stood to the end. Of Paxos an `accept` or `choose` in another ballot ends what stood in its slots, and nothing else',
      commands: 'a list, one a position, at the node that created them',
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
      expected: 'of a compare-and-set',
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
      event: 'with which it began',
      applied_ns:
        'the first `fault-applied`; null if no node recorded one, and the fault then acted from `from_ns`',
      lifted_ns:
        'the first `fault-lifted`; null if no node recorded one, and the fault then acted until `to_ns`. For faults on links in traces from before version 6 it is inferred: the time at which the fault expired or its end was requested',
    },
  },
  election: {
    says: 'One row for every time that a node took office (`role` to `leader`). _Start_ is `started_ns`; detection, campaign and first commit add up to the leaderless time before it.',
    columns: {
      number: 'in order of term',
      term: '',
      leader: '',
      previous_leader: 'of the next lower term in which somebody took office',
      lost_ns:
        'the last moment at which a leader could commit; null for the first election, and where a leader could all the time',
      started_ns:
        '`lost_ns`, else `first_candidacy_ns`. Of the first election: when a majority of the voters (of Paxos as many as `quorums.prepare` says) had started, if that was earlier. Voters are those of the first configuration that a node found (of a joint one a majority of each half), else all nodes of the run',
      first_candidacy_ns:
        'when somebody first became a candidate after `lost_ns`, or before it began to ask whether they could win (PreVote) and went on until then. Where nobody did after `lost_ns`, the candidacy itself took the quorum away: then the first for a term above that of the leader before',
      elected_ns: 'when it took office',
      first_commit_ns:
        'when its commit index first rose in office, before anybody was elected in a higher term',
      detection_ms: 'start to first candidacy; 0 where the candidacy took the quorum away',
      campaign_ms: 'from there to office',
      first_commit_ms:
        'from there to the first commit; null where there was nothing to commit when it took office: leaderless time ends with the election then',
      downtime_ms:
        'the longest wait between two consecutive acknowledgements (`complete` with `ok`) of any clients, counting only time in which an operation was in flight. The interval between the two must overlap the time from start to first commit, or to office if there is no commit. Null without an acknowledged operation on both sides',
      split_votes: 'terms since the leader before in which two or more were candidates and nobody won',
      candidates: 'who stood since the leader before, up to the moment of taking office',
      voters: 'who granted the leader their vote, itself included; promises to a pre-candidate are none',
      event: 'of taking office',
    },
  },
  leaderless: {
    says: 'One row per stretch in which no leader could commit.',
    columns: {
      from_ns: '',
      to_ns: 'null while it lasts',
      leader: 'who was lost; null where somebody was elected since and could not commit either',
      ended_by:
        '`commit`: somebody committed; `election`: a leader took office; `quorum`: the same leader had a quorum again. The last two where there was nothing to commit, or the leader was lost before it had committed',
      election: 'number of the one that ended it, null without one',
    },
  },
  finding: {
    says: 'What [checks](checks.md) found, each once.',
    columns: {
      rule: 'its id, or `linearizability`',
      at_ns: '',
      event: 'with which it shows; null for what the disks showed at the end',
      text: 'a sentence',
      detail: 'JSON: `events`, the ids of all events that contradict each other',
    },
  },
  bookmark: {
    says: 'One row per moment that somebody marked.',
    columns: {
      id: 'UUIDv7',
      at_ns: '',
      event: 'what was selected',
      title: '',
      note: '',
      from_ns: 'with `to_ns` the stretch of the run that was shown',
      to_ns: '',
      created_at: 'ISO 8601',
    },
  },
  keyframe: {
    says: 'The state of the cluster after an event, so that any moment is a short fold away.',
    columns: { at_ns: '', source: '', incarnation: '', seq: '', state: 'JSON' },
  },
  density: {
    says: 'By the time of the event.',
    columns: { events: '', messages: 'sent', operations: 'completed' },
  },
  lane: {
    says: 'One row per stretch of a node’s life in which nothing of this changed. A node that was never started has none.',
    columns: {
      node: '',
      from_ns: '',
      to_ns: 'null while it lasts',
      status: '`starting`, `running`, `paused`, `killed`, `stopped`, `failed`',
      role: '',
      term: '0 in basic Paxos, where a ballot is for one slot',
      lease: '1 while a leader holds its lease',
    },
  },
  operation_density: {
    says: 'By invocation (`invoked`) and completion.',
    columns: {
      invoked: '',
      acknowledged: '',
      failed: '',
      unknown: '',
      max_ns: 'the longest acknowledged',
      latencies:
        'of those: class of latency to count; class _k_ holds what took more than 2^((_k_-1)/16) ns and up to 2^(_k_/16) ns',
    },
  },
  log_density: {
    says: 'By the time of the `append`, `accept` or `commit`.',
    columns: {
      appended: 'node to the last entry that it appended',
      committed: 'node to the highest commit index that it came to',
    },
  },
  link_density: {
    says: 'By sending.',
    columns: {
      links:
        '`n1>n2` to a list of four: copies sent of elections, with entries, of heartbeats, and how many of them all were dropped or lost',
    },
  },
  mark: {
    says: 'By the time of the event, by node and kind.',
    columns: {
      node: '',
      kind: '`configuration-adopted`, `-committed`, `-rolled-back`, `snapshot-saved`, `-installed`, `-abandoned`, `transfer-started`, `-ended`, `lease-lost`; in basic Paxos `ballot-chosen`, `ballot-outbid`',
      count: '',
      at_ns: 'of the first',
      event: 'the first',
      text: 'its sentence',
    },
  },
  spool: {
    says: 'Up to where each source’s own file has been recorded, written in the same transaction as the events: a recorder started again misses nothing and repeats nothing.',
    columns: {
      file: '',
      offset: 'of a frame',
      next_seq: 'the event wanted from it',
      at_ns: 'of the last one',
    },
  },
};
