/** Merges bursts of server warnings of the same kind, and about the same peer, into one event at the first line. */
import type { NodeId } from '../../consensus/replica.ts';
import type { ServerWarningKind } from '../../trace/model/events.ts';
import { WARNINGS_QUIET_NS } from '../../trace/model/server-warnings.ts';
import { SOURCE_LINES_MAX, type SourceLine } from '../../trace/model/source-lines.ts';
import { ENDING_WARNINGS, type MemberRef, type WarningFact } from '../facts/facts.ts';
import type { ServerEvent } from '../facts/server-node.ts';
import type { ClusterLogSummary } from '../servers/cluster-survey.ts';
import type { EventSink } from './event-sink.ts';

/** A burst ends after `QUIET_US` without a new warning, or after it has lasted `LASTS_MAX_US`. */
const QUIET_US = WARNINGS_QUIET_NS / 1_000;
const LASTS_MAX_US = 30_000_000;

/** The warnings that a server repeats for as long as a condition lasts, which may be days. */
const PERSISTENT: ReadonlySet<ServerWarningKind> = new Set<ServerWarningKind>([
  'peer-timeout',
  'peer-refused',
  'peer-unresolved',
  'full-buffer',
  'cluster-mismatch',
  'certificate',
  'rejected-certificate',
  'gossip-key',
  'loopback-peer',
  'membership',
  'clock',
  'quota',
  'no-leader',
  'not-joined',
  'address-changed',
  'corruption-alarm',
  'version-mismatch',
  'low-space',
  'file-limit',
  'sealed',
]);
/** A persistent warning continues its series unless it pauses for this long. etcd probes a peer every 30 s. */
const SERIES_QUIET_US = 35_000_000;
/** After this many bursts of a series, each further burst may last twice as long, up to the limit. */
const SHORT_BURSTS_MAX = 10;
const LONG_BURST_MAX_US = 3_600_000_000;

/**
 * Slow syncs share a burst only if they overlap, or are short and follow each other without a gap. A burst
 * therefore covers no healthy time, and a long sync has an event of its own.
 */
const SYNC_GAP_MAX_US = 200_000;
const SHARED_SYNC_MAX_MS = 2_000;

/** An open burst holds back later events, so it ends after this many. */
const HELD_EVENTS_MAX = 20_000;

interface Burst {
  readonly record: (event: ServerEvent) => void;
  readonly eventsBefore: number;
  readonly about: ServerWarningKind;
  readonly peer: NodeId | undefined;
  /** Warnings share a burst only if these are the same. */
  readonly details: Pick<
    WarningFact,
    'noRoute' | 'isReceiver' | 'restore' | 'expiredAtMs' | 'remote' | 'keyless'
  >;
  readonly error: string | undefined;
  /** The number of bursts before this one in its series. */
  readonly position: number;
  readonly sinceUs: number;
  /** The start of the earliest duration, or the time of the first line. */
  coveredFromUs: number;
  lastUs: number;
  times: number;
  worstMs: number | undefined;
  ends: WarningFact['ends'];
  /** The first lines, and the line with the longest duration. */
  readonly sourceLines: SourceLine[];
}

type Cluster = Pick<ClusterLogSummary, 'members' | 'nodes'>;

export class WarningBursts {
  readonly #cluster: Cluster;
  readonly #open = new Map<string, Burst>();
  /** The last burst that ended, for each node, kind and peer. */
  readonly #previous = new Map<string, Burst>();
  readonly #to: EventSink;

  constructor(cluster: Cluster, to: EventSink) {
    this.#to = to;
    this.#cluster = cluster;
  }

  add(node: NodeId, warning: WarningFact, atUs: number, line: SourceLine): void {
    const { about, tookMs, noRoute, isReceiver, restore, expiredAtMs, remote, keyless, error } = warning;
    const peer = this.#findMember(warning.peer);
    // A failure to reach a machine outside the cluster says nothing about the cluster.
    const isAboutLink = about.startsWith('peer-') || about === 'loopback-peer' || about === 'snapshot-failed';
    if (isAboutLink && (peer ?? node) === node && warning.mayBeOutsider) return;
    const key = `${node} ${about} ${peer} ${noRoute} ${isReceiver} ${restore} ${expiredAtMs} ${remote} ${keyless}`;
    const open = this.#open.get(key);
    if (open !== undefined && about === 'slow-disk' && !continuesSyncs(open, atUs, tookMs ?? 0)) {
      this.#open.delete(key);
      open.record(toEvent(open));
    }
    const burst = this.#open.get(key) ?? {
      record: this.#to.recordLater(node),
      eventsBefore: this.#to.count(),
      about,
      peer: peer === node ? undefined : peer,
      details: {
        ...(noRoute && { noRoute }),
        ...(isReceiver && { isReceiver }),
        ...(restore && { restore }),
        ...(expiredAtMs !== undefined && { expiredAtMs }),
        ...(remote && { remote }),
        ...(keyless && { keyless }),
      },
      error,
      position: findPosition(this.#previous.get(key), atUs),
      sinceUs: atUs,
      coveredFromUs: atUs,
      lastUs: atUs,
      times: 0,
      worstMs: undefined,
      ends: undefined,
      sourceLines: [],
    };
    this.#open.set(key, burst);
    burst.lastUs = atUs;
    burst.ends ??= warning.ends;
    if (++burst.times <= SOURCE_LINES_MAX) burst.sourceLines.push(line);
    else if ((tookMs ?? 0) > (burst.worstMs ?? 0)) burst.sourceLines[SOURCE_LINES_MAX - 1] = line;
    if (tookMs === undefined) return;
    burst.worstMs = Math.max(burst.worstMs ?? 0, tookMs);
    // A clock offset is not time that has passed.
    if (about !== 'clock') burst.coveredFromUs = Math.min(burst.coveredFromUs, atUs - tookMs * 1_000);
  }

  /** Records the bursts that have ended by `nowUs`. */
  recordEnded(nowUs: number): void {
    for (const [key, burst] of this.#open) {
      if (nowUs < findEndUs(burst) && this.#to.count() - burst.eventsBefore < HELD_EVENTS_MAX) continue;
      this.#open.delete(key);
      this.#previous.set(key, burst);
      burst.record(toEvent(burst));
    }
  }

  /** Returns the node that a warning is about, if it names one and that node is part of the run. */
  #findMember(peer: MemberRef | undefined): NodeId | undefined {
    const { members, nodes } = this.#cluster;
    const node = peer === undefined ? undefined : members.nodeOf(peer);
    return node !== undefined && nodes.includes(node) ? node : undefined;
  }
}

function continuesSyncs({ lastUs, worstMs = 0 }: Burst, atUs: number, tookMs: number): boolean {
  const gapUs = atUs - tookMs * 1_000 - lastUs;
  return (
    gapUs < -SYNC_GAP_MAX_US || (gapUs <= SYNC_GAP_MAX_US && Math.max(worstMs, tookMs) < SHARED_SYNC_MAX_MS)
  );
}

function findPosition(previous: Burst | undefined, atUs: number): number {
  const continues =
    previous !== undefined && PERSISTENT.has(previous.about) && atUs - previous.lastUs < SERIES_QUIET_US;
  return continues ? previous.position + 1 : 0;
}

function findEndUs({ about, ends, position, sinceUs, lastUs }: Burst): number {
  if (ENDING_WARNINGS.has(about) || ends === 'process') return lastUs;
  if (position < SHORT_BURSTS_MAX) return Math.min(lastUs + QUIET_US, sinceUs + LASTS_MAX_US);
  const lastsUs = Math.min(LASTS_MAX_US * 2 ** (position - SHORT_BURSTS_MAX + 1), LONG_BURST_MAX_US);
  return Math.min(lastUs + SERIES_QUIET_US, sinceUs + lastsUs);
}

function toEvent(burst: Burst): ServerEvent {
  const { about, peer, details, error, sinceUs, coveredFromUs, lastUs, times, worstMs, sourceLines } = burst;
  const toNs = (us: number): number => Math.round(us * 1_000);
  return {
    kind: 'complaint',
    about,
    times,
    forNs: toNs(lastUs - sinceUs),
    ...(worstMs !== undefined && { worstNs: toNs(worstMs * 1_000) }),
    agoNs: toNs(sinceUs - lastUs),
    coversNs: toNs(lastUs - coveredFromUs),
    ...(peer !== undefined && { peer }),
    ...details,
    ...(burst.ends && { ends: burst.ends }),
    ...(error !== undefined && { error }),
    via: 'log',
    sourceLines,
  };
}
