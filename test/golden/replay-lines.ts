/** Formats the recorded events of a simulated run as a golden transcript. */
import { describeCommand } from '../../src-main/consensus/kv/command.ts';
import type {
  Entry,
  LogIndex,
  Message,
  NodeId,
  Term,
  ReplicaTransition,
} from '../../src-main/consensus/replica.ts';
import type { LogEntriesSummary } from '../../src-main/node/host/recorded-body.ts';
import type { ProtocolId } from '../../src-main/consensus/protocols.ts';
import { runSchedule } from '../../src-main/simulation/run.ts';
import type { Schedule } from '../../src-main/simulation/schedule/schedule.ts';
import { formatEventId, type EventId, type TraceEvent } from '../../src-main/trace/model/events.ts';
import { GOLDEN_BASIC_PAXOS } from './basic-paxos.ts';
import type { GoldenProtocol } from './golden-protocol.ts';
import { GOLDEN_PAXOS } from './paxos.ts';
import { GOLDEN_RAFT } from './raft.ts';
import { entryText, rangeText, type TransitionContext } from './raft-lines.ts';

export const GOLDEN: Readonly<Record<ProtocolId, GoldenProtocol>> = {
  raft: GOLDEN_RAFT,
  paxos: GOLDEN_PAXOS,
  'basic-paxos': GOLDEN_BASIC_PAXOS,
};

/** The prefix of transcript lines whose events are evidence of a rule violation. */
const MARK = '! ';
const PLAIN = '  ';

/**
 * Runs the schedule and returns its transcript. The last line states the violation, and the events that are
 * evidence of it are marked.
 */
export function replay(schedule: Schedule): string[] {
  const events: TraceEvent[] = [];
  const { finding } = runSchedule(schedule, (event) => events.push(event));
  const lines = new Replay(GOLDEN[schedule.protocol], events, new Set(finding?.events)).lines;
  const end = finding === undefined ? 'no rule is violated' : `violated: ${finding.rule}. ${finding.text}`;
  return [...lines, end];
}

class Replay {
  readonly lines: string[] = [];
  readonly #protocol: GoldenProtocol;
  readonly #marked: ReadonlySet<EventId>;
  readonly #sent = new Map<EventId, string>();
  readonly #roles = new Map<NodeId, string>();
  readonly #known = new Map<string, Pick<Entry, 'kind' | 'data'>>();

  constructor(protocol: GoldenProtocol, events: readonly TraceEvent[], marked: ReadonlySet<EventId>) {
    this.#protocol = protocol;
    this.#marked = marked;
    for (let at = 0; at < events.length;) {
      let end = at + 1;
      while (end < events.length && isSameStep(events[at]!, events[end]!)) end++;
      this.#tell(events.slice(at, end));
      at = end;
    }
  }

  #tell(step: readonly TraceEvent[]): void {
    for (const event of step) {
      const id = formatEventId(event);
      const text = this.#text(event, step);
      if (text === undefined) continue;
      const [head, body] = text;
      const at = head ? `${(event.atNs / 1e6).toFixed(1).padStart(7)} ms  ` : ' '.repeat(14);
      this.lines.push(`${this.#marked.has(id) ? MARK : PLAIN}${at}${body}`);
    }
  }

  /**
   * Returns the line for an event, or undefined to omit it. `head` is true if the line starts a step or
   * stands alone, and so gets a timestamp.
   */
  #text(event: TraceEvent, step: readonly TraceEvent[]): [head: boolean, text: string] | undefined {
    const { source } = event;
    switch (event.kind) {
      case 'send':
        this.#sent.set(formatEventId(event), this.#protocol.messageText(this.#messageOf(event)));
        // Print a `send` event only if it is evidence of the violation. Other messages are printed when they
        // are delivered.
        return this.#marked.has(formatEventId(event))
          ? [false, `${source} → ${event.to}  ${this.#sent.get(formatEventId(event)) ?? ''}`]
          : undefined;
      case 'deliver':
        return [true, `${source} ← ${event.from}  ${this.#sent.get(event.message) ?? event.type}`];
      case 'drop':
        return [
          true,
          `lost in transit to ${source}: ${this.#sent.get(event.message) ?? 'a message'} (${event.reason})`,
        ];
      case 'timer-fired':
        return [true, `${source}: the ${event.timer} timer fires`];
      case 'node-started':
        return [
          true,
          `${source} starts in term ${event.term}, log up to ${event.lastIndex}, applied up to ${event.applied}`,
        ];
      case 'process-exited':
        return [true, `${event.node} is down (${event.reason})`];
      case 'process-paused':
        return [true, `${event.node} is paused`];
      case 'process-resumed':
        return [true, `${event.node} resumes`];
      case 'operator':
        return [true, `command: ${JSON.stringify(event.command)}`];
      case 'fault-started':
        return [true, `fault ${event.fault} starts: ${event.type} ${event.targets.join(' ')}`];
      case 'fault-ended':
        return [true, `fault ${event.fault} ends`];
      case 'persist-completed':
        return [
          true,
          `${source}: synced to disk: entries up to ${event.lastIndex}, term ${event.term}, ${event.votedFor === null ? 'no vote' : `vote ${event.votedFor}`}`,
        ];
      case 'apply':
        return [false, `${source} applies ${rangeText(event.from, event.to)}`];
      case 'restore':
        return [false, `${source} restores its state from the snapshot at entry ${event.index}`];
      case 'request':
        return [true, `${source} receives operation ${event.operation}`];
      case 'answer':
        return [false, `${source} replies to ${event.operation}: ${event.outcome}`];
      case 'invoke':
        return [
          true,
          `client: ${event.operation} is ${event.call} ${event.key} ${event.value ?? ''}`.trimEnd(),
        ];
      case 'complete':
        return [
          true,
          `client: ${event.operation} ${event.outcome}${event.value === undefined || event.value === null ? '' : ` ${event.value}`}`,
        ];
      case 'hold':
        return [true, `${source} holds ${event.type} from ${event.from}`];
      case 'release':
        return [true, `${source} releases a held message: ${event.how}`];
      case 'fault-applied':
      case 'fault-lifted':
      case 'timer-armed':
      case 'arrive':
      case 'persist-begun':
      case 'process-spawned':
      case 'process-ready':
      case 'node-stopped':
      case 'link':
      case 'complaint':
      case 'run-started':
      case 'run-stopped':
      case 'machine-slept':
      case 'inherited':
      case 'gap':
      case 'forgotten':
      case 'verdict':
        return undefined;
      default: {
        if (event.kind === 'role') this.#roles.set(source, event.to);
        const text = this.#protocol.transitionText(
          event satisfies ReplicaTransition,
          this.#telling(source, step),
        );
        return text === undefined ? undefined : [false, `${source} ${text}`];
      }
    }
  }

  #telling(id: NodeId, step: readonly TraceEvent[]): TransitionContext {
    return {
      id,
      leads: this.#roles.get(id) === 'leader',
      step: step.map((each) => ({ kind: each.kind, reason: 'reason' in each ? each.reason : undefined })),
      entries: (held) => {
        if (held.kind !== 'choose') this.#learn(held);
        return this.#entries(held.first, held.last, held.term).map(entryText).join(', ');
      },
    };
  }

  /**
   * Only the node that creates an entry records its contents. Other nodes record just the index and term,
   * which identify it (Log Matching).
   */
  #learn({ first, term, entries }: Extract<ReplicaTransition, { kind: 'append' | 'accept' }>): void {
    entries?.forEach(({ data }, at) => {
      const kind = data === '' ? 'no-op' : data.startsWith('{"voters"') ? 'configuration' : 'command';
      const shown = kind === 'command' ? describeCommand(data) : data;
      this.#known.set(`${first + at}@${term}`, { kind, data: shown });
    });
  }

  #entries(first: LogIndex, last: LogIndex, term: Term): Entry[] {
    return Array.from({ length: last - first + 1 }, (_, at) => {
      const known = this.#known.get(`${first + at}@${term}`) ?? { kind: 'command', data: '?' };
      return { index: first + at, term, ...known };
    });
  }

  /** Reconstructs a sent message from its recorded body. */
  #messageOf({ source, to, type, term, body }: TraceEvent & { readonly kind: 'send' }): Message {
    const { entries, data } = body as { entries?: LogEntriesSummary; data?: number };
    const runs = entries?.terms ?? [];
    return {
      type,
      from: source,
      to,
      term,
      body: {
        ...body,
        ...(entries !== undefined && {
          entries: runs.flatMap(({ first, last, term: of, ballot = of }) =>
            this.#entries(first, last, of).map((entry) => ({ ...entry, ballot })),
          ),
        }),
        ...(data !== undefined && { data: new Uint8Array(data) }),
      },
    };
  }
}

function isSameStep(one: TraceEvent, other: TraceEvent): boolean {
  return (
    one.step !== 0 &&
    one.source === other.source &&
    one.incarnation === other.incarnation &&
    one.step === other.step
  );
}
