/** The types and helpers that all parts of a narration share. */
import type { TransitionReason } from '../../consensus/reasons.ts';
import type { NodeId } from '../../consensus/replica.ts';
import { formatList } from '../../text/words.ts';
import type { EventOf, EventKind, Nanoseconds } from '../../trace/model/events.ts';
import type { WriteFate } from '../../trace/model/fates/write-fate.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { EventFilter } from '../../trace/model/queries/query-schemas.ts';
import type { QuorumCount } from '../../trace/model/quorums.ts';
import type { ClusterState } from '../../trace/model/state/state.ts';
import { sortNodes } from '../elections/describe-round.ts';

export type Topic =
  | 'fault'
  | 'recovery'
  | 'candidacy'
  | 'elected'
  | 'step-down'
  | 'ballot'
  | 'stored'
  | 'committed'
  | 'removed';

/** The reason that a node recorded for one of its decisions. */
export interface QuotedReason extends Pick<TransitionReason, 'reason' | 'reasonCode'> {
  readonly node: NodeId;
}

/** The voters that have stored a write, or that have voted for a candidate. */
export interface NarratedCount extends QuorumCount {
  /** The operation of the write, or the candidate. */
  readonly subject: string;
}

/** One thing that has happened. Its texts are in the past tense, so they stay true. */
export interface Happening {
  readonly topic: Topic;
  /** Tells the happenings of one topic apart, such as two writes or two terms. */
  readonly subject: string | number;
  /** The time of its latest event. */
  readonly atNs: Nanoseconds;
  /** Empty if the sentence of the incident describes it. */
  readonly text: string;
  /** A shorter text, for when a later happening follows. */
  readonly brief?: string;
  /** For an election: the text that follows the sentence of its failover. */
  readonly sequel?: string;
  /** The counts from which the texts are printed. */
  readonly counts?: readonly NarratedCount[];
  /** The reasons from which the texts are printed. */
  readonly reasons?: readonly QuotedReason[];
  /** When it began. Set only while it is in progress. */
  readonly openSinceNs?: Nanoseconds;
}

export interface NarrationSource {
  readonly ask: TraceQueryFunction;
  readonly info: TraceInfo;
  readonly words: ProtocolVocabulary;
  /** The cluster at the time that is narrated. */
  readonly state: ClusterState;
  /** Earlier events are not narrated. */
  readonly fromNs: Nanoseconds;
  /** The writes made by steps or by hand. Empty under load. */
  readonly writes: readonly WriteFate[];
}

/** Happenings that are at most this far apart share a sentence. */
export const TOGETHER_NS = 3e9;
const EVENTS_MAX = 100;

/** Returns the latest events of some kinds, oldest first. By default, the range ends at the narrated time. */
export async function loadEvents<Kind extends EventKind>(
  source: NarrationSource,
  filter: EventFilter & { kinds: Kind[] },
  fromNs = source.fromNs,
  untilNs = source.state.atNs,
): Promise<EventOf<Kind>[]> {
  const params = { fromNs, toNs: untilNs + 1, limit: EVENTS_MAX, newestFirst: true, filter };
  const { events } = await source.ask('events', params);
  return events.map(({ event }) => event as EventOf<Kind>).reverse();
}

export function formatNodes(nodes: readonly NodeId[]): string {
  return formatList(sortNodes(nodes));
}

export function quoteReason({
  source,
  reason,
  reasonCode,
}: { readonly source: NodeId } & TransitionReason): QuotedReason {
  return { node: source, reason, ...(reasonCode && { reasonCode }) };
}

/** Adds the subject that some recorded reasons lack, such as `has not heard from a quorum`. */
export function formatReason(reason: string, subject = 'it'): string {
  return reason
    .replace(/^(?:has |(?=heard |already ))/, `${subject} had `)
    .replace(/^(?=[A-Z]\w+ for (?:term|ballot) \S+ from )/, `${subject} had received `);
}

export function joinSentences(...sentences: readonly (string | false | null | undefined)[]): string {
  return sentences.filter(Boolean).join(' ');
}
