/**
 * Summarizes the outcome of a write and which nodes have it. The inspector shows this summary when the user
 * follows a log entry or a client operation.
 */
import type { LogIndex, NodeId, Term } from '../../consensus/replica.ts';
import { formatDuration, formatTimestamp } from '../../text/time-format.ts';
import type { EventId, Nanoseconds } from '../../trace/model/events.ts';
import type { Fate } from '../../trace/model/fates/write-fate.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import type {
  EntryLifecycle,
  MissingLifecycleStep,
  OperationLifecycle,
  LifecycleStep,
  LifecycleStage,
} from '../../trace/model/queries/lifecycles.ts';
import { describeFate, describeStaleRead, getFateTone, nameFate } from '../fates/describe-fate.ts';
import { capitalize, formatCount, formatList, pluralize } from '../wording/format.ts';

export type StepDisplayStyle = 'begun' | 'plain' | 'ok' | 'fault';

/** Whether a node has an entry. `never` means that the entry never reached it. */
export type EntryPresence = 'has' | 'removed' | 'lost' | 'never';

export interface NodeEntryStatus {
  readonly node: NodeId;
  readonly holding: EntryPresence;
  /** The event that led to this state, or null if the entry never reached the node. */
  readonly event: EventId | null;
}

export interface EntryOutcome {
  readonly index: LogIndex;
  readonly term: Term;
  readonly fate: Fate;
  readonly tone: StepDisplayStyle;
  readonly sentence: string;
  readonly nodes: readonly NodeEntryStatus[];
  readonly missing: readonly MissingLifecycleStep[];
}

const HOLDINGS: Partial<Record<LifecycleStage, EntryPresence>> = {
  created: 'has',
  adopted: 'has',
  appended: 'has',
  taught: 'has',
  found: 'has',
  restored: 'has',
  truncated: 'removed',
  lost: 'lost',
};

export function summarizeEntryOutcome(story: EntryLifecycle, words: ProtocolVocabulary): EntryOutcome {
  const { index, term, fate, missing } = story;
  const nodes = nodesOf(story);
  return {
    index,
    term,
    fate,
    nodes,
    missing,
    tone: getFateTone(fate),
    sentence: describeEntry(story, nodes, words),
  };
}

function describeEntry(
  story: EntryLifecycle,
  nodes: readonly NodeEntryStatus[],
  words: ProtocolVocabulary,
): string {
  const { fate, committedNs, moments } = story;
  if (committedNs !== null) {
    const committed = committedSentence(committedNs, moments, words);
    if (fate === 'lost') return `${committed} It was lost later.`;
    const isRepeated = moments.some((moment) => moment.isRepeated === true);
    return `${committed}${isRepeated ? ' It had no effect, because the same operation had already been applied.' : ''}`;
  }
  if (fate === 'unknown') return `The trace does not show whether it was ${words.committed}.`;
  const holders = nodes.filter(({ holding }) => holding === 'has').length;
  if (fate === 'pending')
    return `Not ${words.committed}: ${pluralize(holders, 'node')} ${holders === 1 ? 'has' : 'have'} it.`;
  const gone = moments.findLast(({ stage }) => stage === 'truncated' || stage === 'lost');
  return `Not ${words.committed}, and no node has it.${gone ? ` ${gone.text}.` : ''}`;
}

/** Describes when an entry was committed: `Committed at 2.204 s, 14.3 ms after n1 wrote it.` */
function committedSentence(
  atNs: Nanoseconds,
  moments: readonly LifecycleStep[],
  { committed, created }: ProtocolVocabulary,
): string {
  const first = moments.find(({ stage }) => stage === 'created');
  const since =
    first === undefined ? '' : `, ${formatDuration(atNs - first.atNs)} after ${first.where} ${created} it`;
  return `${capitalize(committed)} at ${formatTimestamp(atNs)}${since}.`;
}

/** Lists the nodes that ever had the entry, and those that it never reached. */
function nodesOf({ moments, missing }: EntryLifecycle): NodeEntryStatus[] {
  const fates = new Map<NodeId, NodeEntryStatus>();
  for (const { node } of missing) if (node !== null) fates.set(node, { node, holding: 'never', event: null });
  for (const { where: node, stage, event } of moments) {
    const holding = HOLDINGS[stage];
    if (holding !== undefined && fates.get(node)?.holding !== holding)
      fates.set(node, { node, holding, event });
  }
  return [...fates.values()].sort((a, b) => a.node.localeCompare(b.node, 'en', { numeric: true }));
}

/** Describes the fate of a write, or what a stale read missed. Returns null for any other read. */
export function summarizeOperationOutcome(
  { fates: { writes, staleReads, isFinal }, entries }: OperationLifecycle,
  words: ProtocolVocabulary,
): string | null {
  const [[write], [read]] = [writes, staleReads];
  if (write === undefined) return read ? describeStaleRead(read, words, 'prose') : null;
  const applied = entries.filter(
    ({ fate, moments }) =>
      fate === 'committed' && moments.some(({ stage, isRepeated }) => stage === 'applied' && !isRepeated),
  );
  const places = formatList(applied.map(({ index }) => formatCount(index)));
  const twice = applied.length > 1 ? ` It was applied more than once, as ${words.entries} ${places}.` : '';
  return `${capitalize(nameFate(write.fate, words))}. ${describeFate(write, { words, isFinal })}${twice}`;
}
