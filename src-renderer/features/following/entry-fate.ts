/**
 * Summarizes the outcome of a write and which nodes have it. The summary appears above the steps of the
 * followed item. Pure.
 */
import type {
  EntryStory,
  EventId,
  LogIndex,
  NodeId,
  OperationStory,
  ProtocolWords,
  StoryMoment,
  StoryStage,
  Term,
} from '../../../src-main/api/index.ts';
import { formatDuration, formatTimestamp } from '../../../src-main/api/index.ts';
import { capital, count, counted } from '../../wording/figures.ts';
import type { MomentTone } from './followed-story.ts';

/** Whether a node has an entry. `never` means that the entry never reached it. */
export type Holding = 'has' | 'removed' | 'lost' | 'never';

export interface NodeFate {
  readonly node: NodeId;
  readonly holding: Holding;
  /** The event that led to this state, or null for `never`. */
  readonly event: EventId | null;
}

export interface EntryFate {
  readonly index: LogIndex;
  readonly term: Term;
  readonly isCommitted: boolean;
  /** True if the entry had no effect because the same operation had already been applied. */
  readonly isRepeated: boolean;
  readonly tone: MomentTone;
  readonly sentence: string;
  readonly nodes: readonly NodeFate[];
}

const HOLDINGS: Partial<Record<StoryStage, Holding>> = {
  created: 'has',
  adopted: 'has',
  appended: 'has',
  taught: 'has',
  found: 'has',
  restored: 'has',
  truncated: 'removed',
  lost: 'lost',
};

export function entryFate(story: EntryStory, words: ProtocolWords): EntryFate {
  const { index, term, moments } = story;
  const nodes = nodesOf(story);
  const committed = moments.find(({ stage }) => stage === 'committed' || stage === 'restored');
  const isRepeated = moments.some((moment) => moment.isRepeated === true);
  const common = { index, term, nodes, isRepeated, isCommitted: committed !== undefined };
  if (committed !== undefined)
    return {
      ...common,
      tone: 'ok',
      sentence: `${committedSentence(committed, moments, words)}${isRepeated ? ' It had no effect, because the same operation had already been applied.' : ''}`,
    };
  const holders = nodes.filter(({ holding }) => holding === 'has').length;
  const gone = moments.findLast(({ stage }) => stage === 'truncated' || stage === 'lost');
  if (holders > 0 || gone === undefined) {
    const has = `${counted(holders, 'node')} ${holders === 1 ? 'has' : 'have'} it`;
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
  { atNs }: StoryMoment,
  moments: readonly StoryMoment[],
  { committed, created }: ProtocolWords,
): string {
  const first = moments.find(({ stage }) => stage === 'created');
  const since =
    first === undefined ? '' : `, ${formatDuration(atNs - first.atNs)} after ${first.where} ${created} it`;
  return `${capital(committed)} at ${formatTimestamp(atNs)}${since}.`;
}

/** Lists the nodes that ever had the entry, and those that it never reached. */
function nodesOf({ moments, missing }: EntryStory): NodeFate[] {
  const fates = new Map<NodeId, NodeFate>();
  for (const { node } of missing) if (node !== null) fates.set(node, { node, holding: 'never', event: null });
  for (const { where: node, stage, event } of moments) {
    const holding = HOLDINGS[stage];
    if (holding !== undefined && fates.get(node)?.holding !== holding)
      fates.set(node, { node, holding, event });
  }
  return [...fates.values()].sort((a, b) => a.node.localeCompare(b.node, 'en', { numeric: true }));
}

/** Describes whether a write took effect and whether its client knows. Returns null for a read. */
export function operationFate(
  { operation: { call, outcome, invokedNs, completedNs }, entries }: OperationStory,
  fates: readonly EntryFate[],
  { committed, entries: places }: ProtocolWords,
): { readonly tone: MomentTone; readonly sentence: string } | null {
  if (call === 'get') return null;
  const effective = fates.filter(({ isCommitted, isRepeated }) => isCommitted && !isRepeated);
  if (effective.length > 0) {
    const twice =
      effective.length === 1
        ? ''
        : ` It was ${committed} more than once, as ${places} ${effective.map(({ index }) => count(index)).join(' and ')}.`;
    const after =
      outcome === 'ok' && completedNs !== null
        ? `It took effect, and the client got the reply after ${formatDuration(completedNs - invokedNs)}.`
        : KNOWN[outcome].sentence;
    return { tone: KNOWN[outcome].tone, sentence: `${after}${twice}` };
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

/** Describes a committed write for each outcome that its client can see. */
const KNOWN = {
  ok: { tone: 'ok', sentence: 'It took effect, and the client got the reply.' },
  fail: { tone: 'plain', sentence: 'It was decided but changed nothing, and the client knows why.' },
  unknown: { tone: 'fault', sentence: 'It took effect, but the client never got a reply.' },
  open: { tone: 'ok', sentence: 'It took effect, and the client is still waiting for the reply.' },
} as const satisfies Record<string, { tone: MomentTone; sentence: string }>;
