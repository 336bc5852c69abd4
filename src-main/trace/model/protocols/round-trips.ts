import type { MessageType } from './protocols.ts';

export type RoundTrip = readonly [requests: readonly MessageType[], replies: readonly MessageType[]];

/** The messages of all protocols, by their purpose. */
export const ROUND_TRIPS = {
  /** A leader stores an entry on a follower. */
  entry: [
    ['AppendEntries', 'Accept'],
    ['AppendEntriesReply', 'Accepted'],
  ],
  /** A leader and a follower hear from each other. */
  contact: [
    ['AppendEntries', 'Accept', 'Heartbeat'],
    ['AppendEntriesReply', 'Accepted', 'HeartbeatReply'],
  ],
  /** Any node commits a write. Without a leader, as in basic Paxos, each write needs a ballot too. */
  proposal: [
    ['AppendEntries', 'Accept', 'Prepare'],
    ['AppendEntriesReply', 'Accepted', 'Promise'],
  ],
  election: [
    ['PreVote', 'RequestVote', 'Prepare'],
    ['PreVoteReply', 'RequestVoteReply', 'Promise'],
  ],
  snapshot: [['InstallSnapshot'], ['InstallSnapshotReply']],
} as const satisfies Record<string, RoundTrip>;
