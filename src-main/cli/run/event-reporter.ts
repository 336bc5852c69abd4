/** Prints the faults and the new leaders of a run as they happen. */
import {
  capitalizeClause,
  describeInjection,
  describePendingFault,
} from '../../explain/wording/fault-phrases.ts';
import type { ScenarioRunOptions } from '../../scenarios/run-scenario.ts';
import { formatTimestamp } from '../../text/time-format.ts';
import { capitalize } from '../../text/words.ts';
import { parseRecordedCommand } from '../../trace/model/commands/parse-recorded-command.ts';
import type { EventOf, FaultId, TraceEvent } from '../../trace/model/events.ts';
import { getFaultEffect } from '../../trace/model/faults/effects.ts';
import { getHistoryBoundary } from '../../trace/model/given-logs-start.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import { describeEvent } from '../../trace/wording/describe.ts';
import { formatDefiniteFaultNoun } from '../../trace/wording/fault-nouns.ts';
import { escapeToOneLine, printProgress, showStatus } from '../output.ts';

/** Each kind of line has its own limit, so that many elections do not hide the first faults. */
const LINES_MAX = { faults: 12, leaders: 6 };
const TIME_COLUMNS = 8;

export const NODE_FAULT_VERBS: Readonly<Record<string, string>> = {
  kill: 'was killed',
  stop: 'was stopped',
  crash: 'crashed',
  pause: 'was paused',
};

/** The commands that disturb a cluster without a fault. */
const DISRUPTIVE_COMMANDS: ReadonlySet<string> = new Set([
  'transfer',
  'add-node',
  'remove-node',
  'replace-node',
  'change-membership',
  'force-new-cluster',
]);

export class EventReporter {
  readonly #protocol: string;
  readonly #isDetailed: boolean;
  readonly #counts = { faults: 0, leaders: 0 };
  /** The nouns for the active faults whose end is reported. */
  readonly #nouns = new Map<FaultId, string>();
  readonly #disturbedNodes = new Set<string>();
  #isBuildingLogs = false;
  #isOver = false;
  #isStopping = false;

  /** @param isDetailed Lifts the limit on lines, and adds the time of each election. */
  constructor(protocol: string, isDetailed = false) {
    this.#protocol = protocol;
    this.#isDetailed = isDetailed;
  }

  /** The listeners for a run on real processes. */
  readonly listeners: Required<Pick<ScenarioRunOptions, 'onState' | 'onStopping'>> = {
    onState: ({ notable }) => notable.forEach(({ event }) => this.report(event)),
    // Events arrive late, so the fault of the last step is still reported after this.
    onStopping: () => (this.#isStopping = true),
  };

  report(event: TraceEvent): void {
    const boundary = getHistoryBoundary(event);
    if (boundary !== undefined) this.#isBuildingLogs = boundary === 'start';
    if (this.#isBuildingLogs) return reportHistoryTerm(event);
    if (this.#isOver) return;
    if (event.kind === 'role') return this.#reportRole(event);
    const text = this.#describeFault(event);
    if (text !== undefined) this.#print('faults', text, event.atNs);
  }

  #reportRole({ to, source, term, atNs }: EventOf<'role'>): void {
    if (to !== 'leader' || this.#isStopping) return;
    const text = `${source} is the leader of ${getVocabulary(this.#protocol).named(term)}`;
    // A failover lasts until the first commit, so the time of the election would suggest a shorter one.
    this.#print('leaders', text, this.#isDetailed ? atNs : undefined);
  }

  #describeFault(event: TraceEvent): string | undefined {
    switch (event.kind) {
      case 'fault-started':
        return this.#describeStart(event);
      case 'fault-ended': {
        const noun = this.#nouns.get(event.fault);
        this.#nouns.delete(event.fault);
        return noun && `${capitalize(noun)} ended`;
      }
      case 'process-spawned':
        return this.#disturbedNodes.has(event.node) ? `${event.node} was restarted` : undefined;
      case 'process-exited':
        return event.reason === 'failed' && this.#disturbedNodes.has(event.node)
          ? `${event.node} exited with an error`
          : undefined;
      case 'process-resumed':
        return `${event.node} was resumed`;
      case 'operator': {
        const kind = parseRecordedCommand(event.command)?.kind ?? '';
        this.#isOver = kind === 'end';
        return event.source === 'lab' && DISRUPTIVE_COMMANDS.has(kind)
          ? describeEvent(event, this.#protocol)
          : undefined;
      }
      default:
        return undefined;
    }
  }

  #describeStart(event: EventOf<'fault-started'>): string {
    for (const target of event.targets) this.#disturbedNodes.add(target);
    const verb = NODE_FAULT_VERBS[event.type];
    if (verb !== undefined) return `${event.targets.join(', ')} ${verb}`;
    const fault = { ...event, targets: [...event.targets] };
    const { exits } = getFaultEffect(fault);
    // The restart of the node reports the end of a fault that took it down.
    if (exits === undefined) this.#nouns.set(event.fault, formatDefiniteFaultNoun(fault));
    if (exits === 'at-write') return describePendingFault(fault);
    return capitalizeClause(describeInjection(fault), [fault]);
  }

  #print(kind: keyof typeof LINES_MAX, text: string, atNs: number | undefined): void {
    const format = (sentence: string, time = ''): string =>
      `${time.padStart(TIME_COLUMNS)}  ${escapeToOneLine(sentence)}.`;
    const line = format(text, atNs === undefined ? '' : formatTimestamp(atNs, this.#isDetailed ? 3 : 2));
    if (this.#isDetailed) return printProgress(line);
    if (this.#counts.faults > LINES_MAX.faults) return showStatus(line);
    const excess = ++this.#counts[kind] - LINES_MAX[kind];
    if (excess <= 0) return printProgress(line);
    if (excess === 1) printProgress(format(`The trace has the later ${kind}, which are not listed here`));
    showStatus(line);
  }
}

/** Prints the caption of a term in the history of given logs, instead of the faults and leaders that build it. */
function reportHistoryTerm(event: TraceEvent): void {
  const command = event.kind === 'operator' ? parseRecordedCommand(event.command) : undefined;
  if (command?.kind === 'say') printProgress(`${' '.repeat(TIME_COLUMNS)}  ${escapeToOneLine(command.text)}`);
}
