/** Reads from a trace what the user's program sent and printed. All of these texts are untrusted. */
import type { Role, Term } from '../../consensus/replica.ts';
import { ChildProcessReaper } from '../../processes/reaper.ts';
import type { ScenarioResult } from '../../scenarios/evaluate-scenario.ts';
import { ErrorExcerpt, type ExcerptLine } from '../../systems/program/error-excerpt.ts';
import { TraceReaderProcess } from '../../trace-tasks/reader-process.ts';
import { parseRecordedCommand } from '../../trace/model/commands/parse-recorded-command.ts';
import {
  isNode,
  type EventId,
  type EventKind,
  type Nanoseconds,
  type ProgramMistake,
  type TraceEvent,
} from '../../trace/model/events.ts';
import type { EventFilter } from '../../trace/model/queries/query-schemas.ts';
import type { EventDetail } from '../../trace/model/queries/rows.ts';
import type { NodeState } from '../../trace/model/state/state.ts';
import { findCauses } from './causes/find-causes.ts';
import { HISTORY_KINDS, MessageHistory } from './causes/message-history.ts';

export interface EvidenceLine {
  readonly atMs: number;
  readonly node: string;
  readonly text: string;
}

export type SaidLine = ExcerptLine<EvidenceLine>;

export interface FindingEvidence {
  readonly rule: string;
  readonly text: string;
  readonly atMs: number;
  /** The events that contradict each other. `own` is the message or the line as the program wrote it. */
  readonly events: readonly (EvidenceLine & { readonly own?: string })[];
  /** The last lines of standard error of the nodes in those events, and the exceptions of all nodes. */
  readonly said: readonly SaidLine[];
}

/** What the trace shows of a node at one time. */
export interface NodeReport {
  readonly node: string;
  readonly status: 'starting' | 'running' | 'paused' | 'down';
  /** The role and term as of its last Raft message. Null if it is down or has sent none since it started. */
  readonly role: Role | null;
  readonly term: Term | null;
  /** Its last message to another node. `text` is the line as the program wrote it. */
  readonly lastSent: (EvidenceLine & { readonly to: string; readonly type: string }) | null;
  /** Its exceptions and last lines of standard error. */
  readonly said: readonly SaidLine[];
}

export interface FailureEvidence {
  readonly atMs: number;
  readonly nodes: readonly NodeReport[];
}

const RAFT_MESSAGE_TYPES = ['PreVote', 'RequestVote', 'AppendEntries', 'InstallSnapshot'].flatMap((type) => [
  type,
  `${type}Reply`,
]);
const SAID_LINES_PER_NODE = 4;
/** The scenario's `end` is among this many of the last operator events. */
const LAST_COMMANDS = 100;
const EVENTS_MAX = 10;
const SAID_NODES_MAX = 3;
const SAID_LINES = 6;
/** A program that has exited may have said why in a form that is not recognised as an exception. */
const SAID_LINES_AT_EXIT = 20;
/** Standard error has its own pipe, so a line may be recorded slightly after the message that followed it. */
const SAID_LATE_NS = 5e6;
const PAGE_EVENTS = 1_000;
/** The search for causes reads this many of the last events. That covers the longest wait of a stage. */
const HISTORY_EVENTS_MAX = 20_000;

export function readFindingEvidence(
  traceFile: string,
  { rule, text, atMs, events: ids }: ScenarioResult['findings'][number],
): Promise<FindingEvidence> {
  return withReader(traceFile, async (reader) => {
    const found = await Promise.all(ids.slice(-EVENTS_MAX).map((id) => reader.query('event', { id })));
    const details = found.filter((one) => one !== null).sort((a, b) => a.event.atNs - b.event.atNs);
    const events = await Promise.all(
      details.map(async (detail) => {
        const own = await readOwnText(reader, detail.event);
        return { ...toLine(detail), ...(own !== undefined && { own }) };
      }),
    );
    const nodes = [...new Set(details.map(({ event }) => getInvolvedNode(event)).reverse())].filter(isNode);
    const hasExited = details.some(({ event }) => event.kind === 'mistake' && event.about === 'exited');
    const limit = hasExited ? SAID_LINES_AT_EXIT : SAID_LINES;
    const excerpts = await readExcerpts(reader, Math.round(atMs * 1e6) + SAID_LATE_NS, limit);
    const involved = nodes.slice(0, SAID_NODES_MAX);
    const said = [...new Set([...involved, ...excerpts.keys()])].flatMap(
      (node) => excerpts.get(node)?.list(involved.includes(node)) ?? [],
    );
    return { rule, text, atMs, events, said };
  });
}

/** Describes each node at `atMs`, or by default at the time when the steps ended. */
export function readFailureEvidence(traceFile: string, atMs?: number): Promise<FailureEvidence> {
  return withReader(traceFile, async (reader) => {
    const atNs = atMs === undefined ? await readEndNs(reader) : Math.round(atMs * 1e6);
    const { nodes } = await reader.query('stateAt', { atNs });
    const reports: NodeReport[] = [];
    const excerpts = await readExcerpts(reader, atNs, SAID_LINES_PER_NODE);
    for (const node of nodes)
      reports.push({
        ...(await readNodeReport(reader, node, atNs)),
        said: excerpts.get(node.id)?.list() ?? [],
      });
    return { atMs: atNs / 1e6, nodes: reports };
  });
}

/** Returns the mistakes that the messages show at `atMs`, or by default at the time when the steps ended. */
export function readCauses(traceFile: string, atMs?: number): Promise<string[]> {
  return withReader(traceFile, async (reader) => {
    const endNs = atMs === undefined ? await readEndNs(reader) : Math.round(atMs * 1e6);
    const { nodes } = await reader.query('stateAt', { atNs: endNs });
    // Pages overlap, because several events can have the same time.
    const events = new Map<EventId, TraceEvent>();
    for (let toNs = endNs; events.size < HISTORY_EVENTS_MAX;) {
      const page = await readLastEvents(reader, toNs, PAGE_EVENTS, { kinds: HISTORY_KINDS });
      const [oldest] = page;
      if (oldest === undefined || events.has(oldest.id)) break;
      for (const { id, event } of page.toReversed()) events.set(id, event);
      toNs = oldest.event.atNs + 1;
    }
    const ids = nodes.map(({ id }) => id);
    return findCauses(new MessageHistory([...events.values()].reverse(), ids, endNs));
  });
}

/** Returns an excerpt for each node that wrote to standard error up to `toNs`. */
async function readExcerpts(
  reader: TraceReaderProcess,
  toNs: Nanoseconds,
  lastLines: number,
): Promise<Map<string, ErrorExcerpt<EvidenceLine>>> {
  const excerpts = new Map<string, ErrorExcerpt<EvidenceLine>>();
  await forEachEvent(reader, toNs, ['said'], (detail) => {
    const line = toLine(detail);
    const excerpt = excerpts.get(line.node) ?? new ErrorExcerpt(lastLines);
    excerpts.set(line.node, excerpt);
    excerpt.add(line);
  });
  return excerpts;
}

async function readEndNs(reader: TraceReaderProcess): Promise<Nanoseconds> {
  const { durationNs } = await reader.query('info', {});
  const commands = await readLastEvents(reader, durationNs, LAST_COMMANDS, { kinds: ['operator'] });
  const end = commands.find(
    ({ event }) => event.kind === 'operator' && parseRecordedCommand(event.command)?.kind === 'end',
  );
  return end?.event.atNs ?? durationNs;
}

async function readNodeReport(
  reader: TraceReaderProcess,
  state: NodeState,
  atNs: Nanoseconds,
): Promise<Omit<NodeReport, 'said'>> {
  const { id: node, status, role, term, incarnation } = state;
  const sends: EventFilter = { kinds: ['send'], sources: [node] };
  const sent = (await readLastEvents(reader, atNs, 1, sends))[0]?.event;
  const raft = (await readLastEvents(reader, atNs, 1, { ...sends, types: RAFT_MESSAGE_TYPES }))[0]?.event;
  const isUp = status === 'starting' || status === 'running' || status === 'paused';
  // A message that the lab did not recognise keeps the program's own type, and has no term.
  const isKnown = isUp && raft?.kind === 'send' && raft.term > 0 && raft.incarnation === incarnation;
  return {
    node,
    status: isUp ? status : 'down',
    role: isKnown ? role : null,
    term: isKnown ? term : null,
    lastSent:
      sent?.kind === 'send'
        ? { atMs: sent.atNs / 1e6, node, to: sent.to, type: sent.type, text: getOwnText(sent) ?? '' }
        : null,
  };
}

/** Returns the kinds of protocol mistakes that the program made. */
export function readMistakes(traceFile: string): Promise<ProgramMistake[]> {
  return withReader(traceFile, async (reader) => {
    const { durationNs } = await reader.query('info', {});
    const events = await readLastEvents(reader, durationNs, PAGE_EVENTS, { kinds: ['mistake'] });
    return [...new Set(events.flatMap(({ event }) => (event.kind === 'mistake' ? [event.about] : [])))];
  });
}

/** Returns the last matching events up to `toNs`, oldest first. */
async function readLastEvents(
  reader: TraceReaderProcess,
  toNs: Nanoseconds,
  limit: number,
  filter: EventFilter,
): Promise<EventDetail[]> {
  const { events } = await reader.query('events', { fromNs: 0, toNs, limit, newestFirst: true, filter });
  return events.toReversed();
}

/** Passes all events of these kinds to `take`, in time order. */
export function readEventLines(
  traceFile: string,
  kinds: EventKind[],
  take: (line: EvidenceLine) => void,
): Promise<void> {
  return withReader(traceFile, async (reader) => {
    const toNs = (await reader.query('info', {})).durationNs + 1;
    await forEachEvent(reader, toNs, kinds, (detail) => {
      const line = toLine(detail);
      take({ ...line, text: getOwnText(detail.event) ?? line.text });
    });
  });
}

async function forEachEvent(
  reader: TraceReaderProcess,
  toNs: Nanoseconds,
  kinds: EventKind[],
  take: (detail: EventDetail) => void,
): Promise<void> {
  // Pages overlap, because several events can have the same time.
  let taken = new Set<EventId>();
  for (let fromNs = 0; ;) {
    const { events } = await reader.query('events', { fromNs, toNs, limit: PAGE_EVENTS, filter: { kinds } });
    const fresh = events.filter(({ id }) => !taken.has(id));
    if (fresh.length === 0) return;
    for (const detail of fresh) {
      take(detail);
      fromNs = detail.event.atNs;
    }
    taken = new Set(events.map(({ id }) => id));
  }
}

/** For a client's event, returns the node that answered. */
function getInvolvedNode(event: TraceEvent): string {
  return (event.kind === 'complete' ? event.node : undefined) ?? event.source;
}

function toLine({ event, text }: EventDetail): EvidenceLine {
  return { atMs: event.atNs / 1e6, node: event.source, text: event.kind === 'said' ? event.text : text };
}

async function readOwnText(reader: TraceReaderProcess, event: TraceEvent): Promise<string | undefined> {
  if (event.kind !== 'deliver') return getOwnText(event);
  const sent = await reader.query('event', { id: event.message });
  return sent === null ? undefined : getOwnText(sent.event);
}

function getOwnText(event: TraceEvent): string | undefined {
  if (event.kind === 'mistake') return event.line;
  const own = event.kind === 'send' && 'own' in event.body ? event.body.own : undefined;
  return typeof own === 'string' ? own : undefined;
}

async function withReader<T>(
  traceFile: string,
  work: (reader: TraceReaderProcess) => Promise<T>,
): Promise<T> {
  const reaper = new ChildProcessReaper();
  try {
    const reader = await TraceReaderProcess.open(traceFile, reaper);
    return await work(reader).finally(() => reader.close());
  } finally {
    reaper.close();
  }
}
