/**
 * Exports to Chrome's JSON Trace Event Format, for ui.perfetto.dev and chrome://tracing. Each node is a
 * process with a track for its role, a track for its messages, and counters for its term and log. The cluster
 * is a separate process with elections, faults and operations. Each message is an arrow from send to receipt.
 */
import { createHash } from 'node:crypto';
import type { NodeId, Term } from '../../consensus/replica.ts';
import {
  getMeasureCertainty,
  formatMeasure,
  type RunMetricName,
} from '../../trace/model/coverage/certainty.ts';
import { describeMissingCoverage } from '../../trace/model/coverage/coverage.ts';
import { describeEvent } from '../../trace/wording/describe.ts';
import type { Nanoseconds, TraceEvent } from '../../trace/model/events.ts';
import { formatEventId, isNode } from '../../trace/model/events.ts';
import { getLeaderlessTimeMs } from '../../trace/model/elections/leaderless-periods.ts';
import { toTermTableCell, type ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import { createInitialClusterState, reduceClusterState } from '../../trace/model/state/reducer.ts';
import { getAppliedIndex } from '../../trace/model/state/state.ts';
import type { NodeState } from '../../trace/model/state/state.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import { queryElections } from '../../trace/reader/queries/elections.ts';
import { formatMessageLogIndexes } from '../../formats/importing/carried-entries.ts';
import type { TraceSource } from '../trace-source.ts';
import type { ExportOutput } from '../../formats/files/output-file.ts';
import { pickChangedRules } from '../../trace/model/run-rules.ts';
import { listChangedRuleNotes } from '../../trace/wording/describe-changed-rules.ts';

const CLUSTER = 1;
/** Offsets of thread ids from the process id. Thread ids must be unique across all processes. */
const ROLE = 0;
const MESSAGES = 1;

interface NodeTrack {
  readonly pid: number;
  /** The role or status that the node's track shows. Undefined before the node starts. */
  shown: string | undefined;
  term: number;
  commit: number;
  applied: number;
}

export function writePerfetto(from: TraceSource, output: ExportOutput): void {
  const { runId, title, startedAt, coverage } = from.header;
  const limits = describeMissingCoverage(coverage).length > 0 ? { coverage } : {};
  output.write('{"displayTimeUnit":"ns","otherData":');
  output.write(
    JSON.stringify({
      run: runId,
      title,
      startedAt,
      recordedBy: 'Quorum Lab',
      ...limits,
      ...pickChangedRules(from.info),
    }),
  );
  output.write(',"traceEvents":[\n');
  output.write(
    JSON.stringify(processName(CLUSTER, ['cluster', ...listChangedRuleNotes(from.info)].join(' · '))),
  );
  const writer = new TraceEvents(from, output);
  writer.elections();
  for (const event of from.events()) writer.take(event);
  writer.end(from.info.durationNs);
  output.write('\n]}\n');
}

class TraceEvents {
  readonly #from: TraceSource;
  readonly #output: ExportOutput;
  readonly #words;
  readonly #state;
  readonly #known = new Map<NodeId, NodeTrack>();
  /** The type of each active fault, by fault id. */
  readonly #faultTypes = new Map<string, string>();

  constructor(from: TraceSource, output: ExportOutput) {
    this.#from = from;
    this.#output = output;
    this.#words = getVocabulary(from.header.protocol, from.header.coverage);
    this.#state = createInitialClusterState(from.header.nodes);
    for (const node of from.nodes) this.#knownOf(node);
  }

  elections(): void {
    for (const election of queryElections(this.#from.trace).elections) {
      const { number, term, leader, startedNs, candidates, splitVotes } = election;
      const endNs = startedNs + Math.round(getLeaderlessTimeMs(election) * 1e6);
      const name = `election of ${this.#words.named(term)}`;
      const shown = (node: NodeId): NodeId => this.#from.redaction?.node(node) ?? node;
      const { coverage } = this.#from.header;
      const isExact = (measure: RunMetricName): boolean => getMeasureCertainty(measure, coverage) === 'exact';
      const args = {
        leader: shown(leader),
        [fieldOf(this.#words.candidates)]: candidates.map(shown).join(' '),
        [fieldOf(this.#words.splitVotesExported)]: isExact('splitVotes')
          ? splitVotes
          : formatMeasure('splitVotes', coverage, splitVotes),
        ...(isExact('leaderless')
          ? {}
          : {
              leaderless: formatMeasure(
                'leaderless',
                coverage,
                getLeaderlessTimeMs(election),
                formatMilliseconds,
              ),
            }),
      };
      this.#async('b', 'election', `e${number}`, name, startedNs, args);
      this.#async('e', 'election', `e${number}`, name, endNs);
    }
  }

  take(event: TraceEvent): void {
    reduceClusterState(this.#state, event);
    switch (event.kind) {
      case 'send':
        this.#message(event, `${event.type} to ${event.to}`, formatEventId(event), 'flow_out', {
          ...this.#numbered(event.term),
          [this.#words.entries]: formatMessageLogIndexes(event.body),
        });
        break;
      case 'deliver':
        this.#message(
          event,
          `${event.type} from ${event.from}`,
          event.message,
          'flow_in',
          this.#numbered(event.term),
        );
        break;
      case 'drop':
        this.#message(event, 'drop', event.message, 'flow_in', { reason: event.reason });
        break;
      case 'fault-started':
        this.#faultTypes.set(event.fault, event.type);
        this.#async('b', 'fault', event.fault, event.type, event.atNs, { targets: event.targets.join(' ') });
        break;
      case 'fault-ended':
        this.#endFault(event.fault, event.atNs);
        break;
      case 'invoke':
        this.#async('b', 'operation', event.operation, 'operation', event.atNs, {
          operation: event.operation,
          call: event.call,
          key: event.key,
        });
        break;
      case 'complete':
        this.#async('e', 'operation', event.operation, 'operation', event.atNs, { outcome: event.outcome });
        break;
      case 'operator':
        this.#write({
          name: describeEvent(event, this.#from.header.protocol),
          cat: 'operator',
          ph: 'i',
          s: 'p',
          pid: CLUSTER,
          ts: event.atNs,
        });
        break;
      default:
        break;
    }
    const about = 'node' in event && typeof event.node === 'string' ? event.node : event.source;
    if (isNode(about)) this.#node(about, event.atNs);
  }

  /** Closes all open slices and faults at the end of the trace. */
  end(atNs: Nanoseconds): void {
    for (const known of this.#known.values()) {
      if (known.shown !== undefined) this.#slice('E', known, known.shown, atNs);
    }
    for (const fault of this.#faultTypes.keys()) this.#endFault(fault, atNs);
  }

  #node(id: NodeId, atNs: Nanoseconds): void {
    const node = this.#state.nodes.find((candidate) => candidate.id === id);
    if (node === undefined) return;
    const known = this.#knownOf(id);
    const shown = shownAs(node, this.#words);
    if (shown !== known.shown) {
      if (known.shown !== undefined) this.#slice('E', known, known.shown, atNs);
      if (shown !== undefined) this.#slice('B', known, shown, atNs, this.#numbered(node.term));
      known.shown = shown;
    }
    for (const counter of ['term', 'commit', 'applied'] as const) {
      if (node[counter] === known[counter]) continue;
      if (counter === 'applied' && getAppliedIndex(node) === null) continue;
      known[counter] = node[counter];
      const name = counter === 'applied' ? counter : this.#words[counter];
      this.#write({ name, ph: 'C', pid: known.pid, ts: atNs, args: { value: node[counter] } });
    }
  }

  /**
   * Returns the term as the arguments of a Perfetto event: `{ term: 5 }` for Raft, or `{ ballot: '5.n2' }`
   * for Paxos.
   */
  #numbered(term: Term): object {
    return { [this.#words.term]: toTermTableCell(this.#words, term) };
  }

  #slice(ph: 'B' | 'E', { pid }: NodeTrack, name: string, atNs: Nanoseconds, args?: object): void {
    this.#write({ name, cat: 'role', ph, pid, tid: pid + ROLE, ts: atNs, args });
  }

  #message(
    event: TraceEvent,
    name: string,
    message: string,
    flow: 'flow_in' | 'flow_out',
    args: object,
  ): void {
    const { pid } = this.#knownOf(event.source);
    const bind = { bind_id: flowId(message), [flow]: true };
    const tid = pid + MESSAGES;
    this.#write({ name, cat: 'message', ph: 'X', pid, tid, ts: event.atNs, dur: 0, ...bind, args });
  }

  #async(ph: 'b' | 'e', cat: string, id: string, name: string, atNs: Nanoseconds, args?: object): void {
    this.#write({ name, cat, ph, id, pid: CLUSTER, tid: CLUSTER, ts: atNs, args });
  }

  /** Ends a fault. An async event must end with the same name that it started with. */
  #endFault(fault: string, atNs: Nanoseconds): void {
    const type = this.#faultTypes.get(fault);
    if (type !== undefined) this.#async('e', 'fault', fault, type, atNs);
    this.#faultTypes.delete(fault);
  }

  #knownOf(id: NodeId): NodeTrack {
    let known = this.#known.get(id);
    if (known === undefined) {
      known = { pid: (this.#known.size + 1) * 10, shown: undefined, term: 0, commit: 0, applied: 0 };
      this.#known.set(id, known);
      const { pid } = known;
      this.#raw(JSON.stringify(processName(pid, id)));
      this.#raw(JSON.stringify(threadName(pid, pid + ROLE, 'role')));
      this.#raw(JSON.stringify(threadName(pid, pid + MESSAGES, 'messages')));
    }
    return known;
  }

  #write({ ts, ...event }: TimedEvent): void {
    this.#raw(`{"ts":${microseconds(ts)},${JSON.stringify(event).slice(1)}`);
  }

  #raw(json: string): void {
    this.#output.write(`,\n${json}`);
  }
}

interface TimedEvent {
  readonly ts: Nanoseconds;
  readonly [field: string]: unknown;
}

/** Converts a phrase to camel case: `split votes` becomes `splitVotes`. */
function fieldOf(words: string): string {
  return words.replaceAll(/ \w/g, (begin) => begin.slice(1).toUpperCase());
}

/** Formats nanoseconds as microseconds. The digits are assembled as text to avoid rounding. */
function microseconds(atNs: Nanoseconds): string {
  return `${Math.floor(atNs / 1_000)}.${String(atNs % 1_000).padStart(3, '0')}`;
}

function shownAs(
  { status, role, asleepSinceNs }: NodeState,
  { roles }: ProtocolVocabulary,
): string | undefined {
  if (status === 'absent') return undefined;
  if (status !== 'running') return status;
  return asleepSinceNs === undefined ? roles[role] : `${roles[role]}, asleep`;
}

/**
 * Derives a Perfetto flow id (the id of an arrow) from the message id, so that the send and the receive event
 * get the same id without any shared state.
 */
function flowId(message: string): string {
  return `0x${createHash('sha1').update(message).digest('hex').slice(0, 15)}`;
}

function processName(pid: number, name: string): object {
  return { name: 'process_name', ph: 'M', pid, args: { name } };
}

function threadName(pid: number, tid: number, name: string): object {
  return { name: 'thread_name', ph: 'M', pid, tid, args: { name } };
}
