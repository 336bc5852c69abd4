/**
 * The texts of the built-in claims as an earlier release had them. The hash that identifies an interrupted run
 * includes these texts, so add a text here before you reword it.
 */
import type { Claim } from '../model/claim.ts';
import type { ClaimFile, MetricDefinition } from './claim-file.ts';

interface ClaimWording {
  readonly claim?: Partial<Pick<Claim, 'says' | 'how'>>;
  /** By position in the claim's `figures`. */
  readonly figures?: Readonly<Record<number, Partial<Pick<MetricDefinition, 'text' | 'elseOnlyWhen'>>>>;
}

const EARLIER_WORDING: Readonly<Record<string, ClaimWording>> = {
  cockroachdb: {
    claim: {
      how: "The lab's Raft runs with CockroachDB's real default timers and with the claimed ones. The leader of three servers is killed at a random point in its heartbeat interval. Write latency is also measured with and without a 100 ms delay on every message of the slowest replica.",
    },
    figures: { '3': { text: 'Write latency with a slow replica' } },
  },
  consul: {
    claim: {
      how: "The lab's Raft runs with Consul's real default timers and options, and with the claimed ones. One experiment kills the leader of three servers. Another writes 17,000 entries while a follower is down, counts the snapshots, and measures how long the follower takes to catch up from one. A third reads locally from every server while other clients write.",
    },
    figures: { '3': { text: 'Time for a server that missed all entries to catch up from a snapshot' } },
  },
  etcd: {
    claim: {
      how: "The lab's Raft runs with etcd's timers and options. The leader of three servers is killed at a random point in its heartbeat interval. Write latency is also measured with all three servers up and with one follower down.",
    },
    figures: {
      '0': { text: 'Median downtime' },
      '1': { text: 'Crashes with a downtime of at most 1.5 s' },
      '3': { text: 'Median downtime with the claimed heartbeat interval' },
    },
  },
  gaps: {
    claim: {
      how: 'Eight clients write while 10% of all messages are lost, many are reordered, and the leader is killed. The experiment counts how often a server stores an entry without having the previous one, and how much the next leader has to recover. At the end, all logs must be identical.',
    },
  },
  'implicit-leader': {
    claim: {
      says: 'In Paxos, every server may propose values. In Raft, only the one leader of a term may.',
      how: 'Five clients write to five servers, and the experiment counts the servers whose proposals were chosen. In a second experiment the leader fails, and a server that missed the latest decisions starts an election.',
    },
    figures: {
      '0': { text: 'Paxos: servers that proposed, out of five' },
      '1': { text: 'Basic Paxos: servers that proposed, out of five' },
      '2': { text: 'Raft: servers that proposed, out of five' },
    },
  },
  influxdb: { figures: { '1': { text: 'Median downtime after the leader of three servers crashes' } } },
  livelock: {
    claim: {
      how: 'Two basic Paxos servers, 10 ms apart, propose at the same time and have one second to decide, with and without random backoff. In a second experiment the leader of five servers is killed, with random election timeouts of 150 to 300 ms and with a fixed timeout of 150 ms.',
    },
    figures: {
      '0': { text: 'Duels decided within one second, with random backoff' },
      '1': { text: 'Duels decided within one second, without backoff' },
    },
  },
  'message-complexity': {
    claim: {
      says: 'With N servers, Paxos sends O(N²) messages, whereas a Raft heartbeat costs O(N).',
      how: 'One client writes to clusters of 3 to 9 servers, and the experiment counts the messages between servers. The exponent shows how the count grows with the number of servers: 1 for O(N), 2 for O(N²). In a second experiment there is one client per server, and all servers propose at once.',
    },
    figures: {
      '0': {
        elseOnlyWhen:
          'every server notifies all others of what it accepted, or all servers propose at once with little backoff',
      },
      '1': { text: 'Paxos where every server notifies all others: growth exponent of messages per command' },
      '2': { text: 'Basic Paxos with all servers proposing: growth exponent of messages per command' },
      '7': { text: 'Messages per command, with all servers proposing' },
      '10': { text: 'Bytes per command, five servers' },
      '11': { text: 'Fsyncs per command, five servers' },
    },
  },
  minority: {
    claim: {
      how: 'Five servers are partitioned into groups of two and three, with the leader in the minority. A write to the old leader must not succeed. The majority must elect a new leader and keep committing writes. After the partition heals, the old leader must discard its uncommitted entries, and all logs must be identical.',
    },
  },
  quorum: {
    claim: {
      how: 'Servers are killed one after another while a client writes. Writes must continue after each of the first f kills, and stop after one more. When all servers are back, writes must resume and the log must contain every acknowledged write.',
    },
    figures: {
      '0': { text: 'Servers down while writes continued, maximum' },
      '1': { text: 'Servers down while writes continued, minimum' },
    },
  },
  'raft-recovery': {
    claim: {
      how: 'The leader of three servers is killed at a random point in its heartbeat interval, with election timeouts of 150 to 300 ms and a heartbeat every 75 ms. The experiment measures the time until a client is served again, with and without writes before the crash. A round trip on this machine takes well under a millisecond. In a second experiment, Raft and Paxos lose the leader of five servers, with and without two lagging followers.',
    },
    figures: {
      '0': { text: 'Median downtime' },
      '1': { text: 'Crashes with a downtime of at most 320 ms' },
      '5': { text: 'Median downtime with lagging followers' },
    },
  },
  tikv: {
    claim: {
      how: "The lab's Raft runs with TiKV's timers and three replicas in Virginia, Ireland and Tokyo, using the measured delays between these regions. Write latency is measured with the leader in each region and the client next to the leader. A second experiment uses eight replicas in eight regions.",
    },
  },
  'two-round-trips': {
    claim: {
      how: 'Every message between servers takes 10 ms, and the leader of five servers is killed (basic Paxos has no leader to kill). Round trips are counted along the causal chain in the trace, as half the number of messages that had to arrive in sequence. The round trip between the client and its server is not included.',
    },
  },
};

export function withEarlierWording(file: ClaimFile): ClaimFile {
  const { claim, figures } = EARLIER_WORDING[file.claim.id] ?? {};
  return {
    ...file,
    claim: { ...file.claim, ...claim },
    figures: file.figures.map((figure, at) => ({ ...figure, ...figures?.[at] })),
  };
}
