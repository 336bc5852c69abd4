/**
 * Summarizes the outcome of a write and which nodes have it. The inspector shows this summary when the user
 * follows a log entry or a client operation.
 */
import type {
  EntryLifecycle,
  EventId,
  LogIndex,
  MissingLifecycleStep,
  NodeId,
  OperationLifecycle,
  ProtocolVocabulary,
  LifecycleStep,
  LifecycleStage,
  Term,
} from '../../api/index.ts';
import { formatDuration, formatTimestamp } from '../../api/index.ts';
import { capitalize, formatCount, pluralize } from '../wording/format.ts';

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
  readonly isCommitted: boolean;
  /** True if the entry had no effect because the same operation had already been applied. */
  readonly isRepeated: boolean;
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
  const { index, term, moments, missing } = story;
  const nodes = nodesOf(story);
  const committed = moments.find(({ stage }) => stage === 'committed' || stage === 'restored');
  const isRepeated = moments.some((moment) => moment.isRepeated === true);
  const common = { index, term, nodes, missing, isRepeated, isCommitted: committed !== undefined };
  if (committed !== undefined)
    return {
      ...common,
      tone: 'ok',
      sentence: `${committedSentence(committed, moments, words)}${isRepeated ? ' It had no effect, because the same operation had already been applied.' : ''}`,
    };
  const holders = nodes.filter(({ holding }) => holding === 'has').length;
  const gone = moments.findLast(({ stage }) => stage === 'truncated' || stage === 'lost');
  if (holders > 0 || gone === undefined) {
    const has = `${pluralize(holders, 'node')} ${holders === 1 ? 'has' : 'have'} it`;
    return { ...common, tone: 'plain', sentence: `Not ${words.committed}: ${has}.` };
  }
  return {
    ...common,
    tone: 'fault',
    sentence: `Never ${words.committed}, and no node has it. ${gone.text}.`,
  };
}

/** Describes when an entry was committed: `Committed at 2.204 s, 14.3 ms after n1 wrote it.` */
function committedSentence(
  { atNs }: LifecycleStep,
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

/** Describes whether a write took effect and whether its client knows. Returns null for a read. */
export function summarizeOperationOutcome(
  { operation: { call, outcome, invokedNs, completedNs }, entries }: OperationLifecycle,
  fates: readonly EntryOutcome[],
  { committed, entries: places }: ProtocolVocabulary,
): { readonly tone: StepDisplayStyle; readonly sentence: string } | null {
  if (call === 'get') return null;
  const effective = fates.filter(({ isCommitted, isRepeated }) => isCommitted && !isRepeated);
  if (effective.length > 0) {
    const twice =
      effective.length === 1
        ? ''
        : ` It was ${committed} more than once, as ${places} ${effective.map(({ index }) => formatCount(index)).join(' and ')}.`;
    const after =
      outcome === 'ok' && completedNs !== null
        ? `It took effect, and the client got the reply after ${formatDuration(completedNs - invokedNs)}.`
        : COMMITTED_WRITE_TEXTS[outcome].sentence;
    return { tone: COMMITTED_WRITE_TEXTS[outcome].tone, sentence: `${after}${twice}` };
  }
  if (outcome === 'ok')
    return {
      tone: 'fault',
      sentence: `The client got a success reply, but the write is not ${committed}.`,
    };
  const isOpen = entries.length > 0 && fates.some(({ tone }) => tone === 'plain');
  if (isOpen)
    return { tone: 'plain', sentence: 'It may still take effect, because at least one node has it.' };
  return { tone: 'fault', sentence: 'It did not take effect.' };
}

/** The summary text for a committed write, for each outcome that the client may have observed. */
const COMMITTED_WRITE_TEXTS = {
  ok: { tone: 'ok', sentence: 'It took effect, and the client got the reply.' },
  fail: {
    tone: 'plain',
    sentence: 'It was applied but changed nothing, and the client got a reply that reports the failure.',
  },
  unknown: { tone: 'fault', sentence: 'It took effect, but the client never got a reply.' },
  open: { tone: 'ok', sentence: 'It took effect, and the client is still waiting for the reply.' },
} as const satisfies Record<string, { tone: StepDisplayStyle; sentence: string }>;
