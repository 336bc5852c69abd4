/**
 * Converts the history of a log entry, a client operation or a causal chain of events into one common format
 * for the timeline and the inspector.
 */
import type { LogIndex, OperationId, Term } from '../../consensus/replica.ts';
import { stripWorkloadValuePadding } from '../../text/words.ts';
import type { EventId, MessageId, Nanoseconds, SourceId } from '../../trace/model/events.ts';
import { RAFT_VOCABULARY, type ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import type {
  EntryLifecycle,
  MissingLifecycleStep,
  OperationLifecycle,
  LifecycleStep,
  LifecycleStage,
} from '../../trace/model/queries/lifecycles.ts';
import type { QueryResult } from '../../trace/model/queries/queries.ts';
import type { EventDetail, MessageRow } from '../../trace/model/queries/rows.ts';
import { getMessageIdOfEvent } from '../wording/events.ts';
import { capitalize, formatCount } from '../wording/format.ts';
import { layOutWaterfall, type Waterfall } from '../writes/waterfall.ts';
import type { EntryOutcome, StepDisplayStyle } from './entry-outcome.ts';
import { summarizeEntryOutcome, summarizeOperationOutcome } from './entry-outcome.ts';
import type { FollowTarget } from './follow-target.ts';

export interface FollowedStep {
  /** The id of the node on which the step happened, or `load` if it happened on a client. */
  readonly node: SourceId;
  readonly atNs: Nanoseconds;
  /** A short label, such as `durable`. */
  readonly label: string;
  readonly tone: StepDisplayStyle;
  /** A one-sentence description. */
  readonly text: string;
  readonly event: EventId;
  readonly message: MessageId | null;
}

export interface FollowedItem {
  readonly kind: FollowTarget['kind'];
  readonly target: FollowTarget;
  readonly title: string;
  /** The related messages, in the order in which they were sent. */
  readonly rows: readonly MessageRow[];
  /** The ids of those messages. */
  readonly messages: ReadonlySet<MessageId>;
  /** The steps, in time order. */
  readonly moments: readonly FollowedStep[];
  readonly missing: readonly MissingLifecycleStep[];
  /** A subtitle, such as the command or its outcome. */
  readonly note: string | null;
  /** The outcome of each log entry that belongs to the followed item. */
  readonly fates: readonly EntryOutcome[];
  /** The fate of a write, or what a stale read missed. */
  readonly outcome: string | null;
  /** The other log entries that any node held at the same index as the followed entry. */
  readonly others: readonly { readonly index: LogIndex; readonly term: Term }[];
  /** The client operation that created the entry. */
  readonly operation: OperationId | null;
  /** Where the time of a write went, if the trace shows its path. */
  readonly waterfall?: Waterfall | null;
}

const LABELS: Record<LifecycleStage, string> = {
  created: 'created',
  adopted: 're-proposed',
  appended: 'appended',
  taught: 'learned from a peer',
  found: 'found on disk',
  durable: 'durable',
  acknowledged: 'acknowledged',
  committed: 'committed',
  applied: 'applied',
  restored: 'in a snapshot',
  truncated: 'removed',
  compacted: 'compacted',
  lost: 'lost',
  invoked: 'called',
  requested: 'received',
  read: 'read',
  answered: 'replied',
  completed: 'completed',
};

/** The Paxos labels for the lifecycle stages that repeat in every ballot in which a value is proposed. */
const IN_BALLOT: Partial<Record<LifecycleStage, string>> = {
  created: 'proposed',
  adopted: 're-proposed',
  appended: 'accepted',
};

const TONES: Partial<Record<LifecycleStage, StepDisplayStyle>> = {
  created: 'begun',
  adopted: 'begun',
  invoked: 'begun',
  taught: 'ok',
  committed: 'ok',
  applied: 'ok',
  completed: 'ok',
  restored: 'ok',
  truncated: 'fault',
  lost: 'fault',
};

export function buildFollowedEntry(
  target: FollowTarget,
  story: EntryLifecycle,
  words: ProtocolVocabulary = RAFT_VOCABULARY,
): FollowedItem {
  const { index, term, otherTerms, command, moments, missing, operation } = story;
  return {
    kind: 'entry',
    // Include the term in the target, so that a URL still refers to this log entry after another entry
    // replaces it at the same index.
    target: target.kind === 'entry' ? { ...target, term } : target,
    title: `${capitalize(words.entry)} ${formatCount(index)} of ${words.named(term)}`,
    ...collectMessages([story]),
    moments: moments.map((moment) => toStep(moment, words)),
    missing,
    note: command === null ? null : stripWorkloadValuePadding(command),
    fates: [summarizeEntryOutcome(story, words)],
    outcome: null,
    others: otherTerms.map((other) => ({ index, term: other })),
    operation,
  };
}

export function buildFollowedOperation(
  target: FollowTarget,
  story: OperationLifecycle,
  words: ProtocolVocabulary = RAFT_VOCABULARY,
): FollowedItem {
  const { operation, entries, missing } = story;
  const fates = entries.map((entry) => summarizeEntryOutcome(entry, words));
  const moments = [...story.moments, ...entries.flatMap((entry) => entry.moments)].sort(inOrder);
  return {
    kind: 'operation',
    target,
    title: `Operation ${operation.id}`,
    ...collectMessages(entries),
    moments: moments.map((moment) => toStep(moment, words)),
    missing,
    note: `${formatOperation(operation)}: ${operation.outcome}`,
    fates,
    outcome: summarizeOperationOutcome(story, words),
    others: [],
    operation: null,
    waterfall: layOutWaterfall(story),
  };
}

/** Returns the time from the previous step on the same node to each step, or null for a node's first step. */
export function listStepDelaysNs(
  steps: readonly Pick<FollowedStep, 'node' | 'atNs'>[],
): (Nanoseconds | null)[] {
  const lastNs = new Map<SourceId, Nanoseconds>();
  return steps.map(({ node, atNs }) => {
    const beforeNs = lastNs.get(node);
    lastNs.set(node, atNs);
    return beforeNs === undefined ? null : atNs - beforeNs;
  });
}

/** Formats an operation as a command: `put lamp on`, `cas lamp off on`, `get lamp`. */
export function formatOperation({
  call,
  key,
  value,
  expected,
}: Pick<OperationLifecycle['operation'], 'call' | 'key' | 'value'> & { expected?: string | null }): string {
  return stripWorkloadValuePadding(
    [call, key, expected ?? null, value].filter((word) => word !== null).join(' '),
  );
}

/** Sorts steps by time. Simultaneous steps on one node keep their recorded order. */
function inOrder(a: LifecycleStep, b: LifecycleStep): number {
  if (a.atNs !== b.atNs || a.where !== b.where) return a.atNs - b.atNs;
  return seqOf(a.event) - seqOf(b.event);
}

function seqOf(event: EventId): number {
  return Number(event.slice(event.lastIndexOf('/') + 1));
}

function collectMessages(stories: readonly EntryLifecycle[]): Pick<FollowedItem, 'rows' | 'messages'> {
  const rows = new Map<MessageId, MessageRow>();
  for (const { messages, replies } of stories)
    for (const row of [...messages, ...replies]) rows.set(row.id, row);
  const copies = [...rows.values()].sort((a, b) => a.sentNs - b.sentNs);
  return { rows: copies, messages: new Set(rows.keys()) };
}

function labelOf(stage: LifecycleStage, ballot: Term | undefined, words: ProtocolVocabulary): string {
  const what = IN_BALLOT[stage];
  if (ballot !== undefined && what !== undefined) return `${what} in ${words.number(ballot)}`;
  return stage === 'committed' || stage === 'appended' ? words[stage] : LABELS[stage];
}

function toStep(
  { where, stage, atNs, event, message, outcome, ballot, text }: LifecycleStep,
  words: ProtocolVocabulary,
): FollowedStep {
  const label = labelOf(stage, ballot, words);
  const good = outcome === null || outcome === 'ok';
  return {
    node: where,
    atNs,
    label: good ? label : `${label}: ${outcome}`,
    // Do not style a rejection as a fault. It is normal for a node that is not the leader to reject a
    // request, and the client then tries another node.
    tone: good ? (TONES[stage] ?? 'plain') : outcome === 'refused' ? 'plain' : 'fault',
    text,
    event,
    message,
  };
}

/**
 * Builds the list of steps for an event's causes and effects. Message arrival events are omitted, because the
 * timeline's message arrows already show them and they have no effects of their own.
 */
export function buildFollowedCausalChain(
  target: FollowTarget,
  id: EventId,
  chain: QueryResult<'chain'>,
  words: ProtocolVocabulary = RAFT_VOCABULARY,
): FollowedItem {
  const details = new Map([...chain.causes, ...chain.effects].map((detail) => [detail.id, detail]));
  const followed = details.get(id);
  return {
    kind: 'message',
    target,
    title: followed === undefined ? 'Causes and effects' : followed.text,
    rows: chain.messages,
    messages: new Set(chain.messages.map((row) => row.id)),
    moments: [...details.values()]
      .filter(({ event }) => event.kind !== 'arrive')
      .sort((a, b) => a.event.atNs - b.event.atNs)
      .map((detail) => toChainStep(detail, words)),
    missing: [],
    note: null,
    fates: [],
    outcome: null,
    others: [],
    operation: null,
  };
}

function toChainStep(detail: EventDetail, words: ProtocolVocabulary): FollowedStep {
  const { event, id, text } = detail;
  return {
    node: event.source,
    atNs: event.atNs,
    label: chainLabel(detail, words),
    tone: toneOf(detail),
    text,
    event: id,
    message: getMessageIdOfEvent(detail),
  };
}

function chainLabel({ event }: EventDetail, words: ProtocolVocabulary): string {
  switch (event.kind) {
    case 'send':
      return `sends ${event.type} to ${event.to}`;
    case 'deliver':
      return `receives ${event.type}`;
    case 'drop':
      return 'drops the message';
    case 'role':
      return words.roles[event.to];
    case 'term':
      return `${words.named(event.to)}`;
    case 'vote':
      return `${words.vote === 'vote' ? 'votes for' : words.votedFor} ${event.candidate}`;
    default:
      return event.kind.replaceAll('-', ' ');
  }
}

function toneOf({ event }: EventDetail): StepDisplayStyle {
  if (event.kind === 'drop' || event.kind === 'refuse' || event.kind === 'truncate') return 'fault';
  if (event.kind === 'timer-fired' || event.kind === 'invoke' || event.kind === 'operator') return 'begun';
  return event.kind === 'commit' || event.kind === 'apply' ? 'ok' : 'plain';
}
