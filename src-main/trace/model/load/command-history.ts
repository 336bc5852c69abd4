/** Collects what the lab's commands and faults show about the course of a run. */
import { parseRecordedCommand, type ParsedCommand } from '../commands/parse-recorded-command.ts';
import type { Nanoseconds, TraceEvent } from '../events.ts';
import type { TimeInterval } from '../time-intervals.ts';
import type { Backlog } from './backlog.ts';

/** A time in which a workload was running. */
export interface WorkloadPeriod extends TimeInterval {
  readonly clients: number;
  /** 0 for a closed loop. */
  readonly perSecond: number;
  readonly readRatio: number;
}

type Workload = Omit<WorkloadPeriod, keyof TimeInterval>;

export class CommandHistory {
  /** The commands that `feed` needs. Those that start a fault show whether a scenario caused it. */
  static readonly commandKinds: readonly unknown[] = [
    'workload',
    'stepping',
    'zero-fault',
    'measure',
    'campaign',
    'transfer',
    'inject',
    'kill',
    'stop',
    'pause',
    'logs-built',
    'fork-resumed',
    'end',
    'backlog',
  ];

  /** The end of the history that builds given logs, the fork point of a fork on real processes, or 0. */
  beginNs: Nanoseconds = 0;
  /** When each fault began, including those of size zero. */
  faultsNs: Nanoseconds[] = [];
  /** True if a scenario caused the first fault. */
  isFirstFaultScripted = false;
  /** The times of the steps `measure: start` and `measure: stop`. */
  readonly marks: { start?: Nanoseconds; stop?: Nanoseconds } = {};
  /** The transfers and campaigns before the first workload, each with the node that was to lead. */
  leaderChoices: { atNs: Nanoseconds; node: unknown }[] = [];
  /** When the first workload began. */
  firstWorkloadNs: Nanoseconds = Infinity;
  /** The last step, and the length of the final pause before it that is not measured. */
  end: { readonly atNs: Nanoseconds; readonly pauseNs: Nanoseconds } | undefined;
  /** Set for a run with many groups that ended with a backlog. */
  recordedBacklog: Backlog | undefined;
  /** Each change of the workload. `workload` is absent while no operations become due. */
  readonly #changes: { atNs: Nanoseconds; workload: Workload | undefined }[] = [];
  #workload: Workload | undefined;
  #isStepping = false;
  #isScripted = false;

  feed(event: TraceEvent): void {
    if (event.kind === 'fault-started') this.#startFault(event.atNs);
    // A node also records each command that reaches it.
    if (event.kind !== 'operator' || event.source !== 'lab' || event.refused !== undefined) return;
    if (!('kind' in event.command && CommandHistory.commandKinds.includes(event.command.kind))) return;
    this.#isScripted = event.origin === 'scenario';
    const command = parseRecordedCommand(event.command);
    if (command?.kind === 'backlog') this.recordedBacklog = command.backlog;
    else if (command !== undefined && this.end === undefined) this.#feedCommand(command, event.atNs);
  }

  /** Returns the periods between two times, in time order. */
  listWorkloads(keptNs: Nanoseconds, endNs: Nanoseconds): WorkloadPeriod[] {
    return this.#changes.flatMap(({ atNs, workload }, at) => {
      const fromNs = Math.max(atNs, keptNs);
      const toNs = Math.min(this.#changes[at + 1]?.atNs ?? Infinity, endNs);
      return workload && fromNs < toNs ? { fromNs, toNs, ...workload } : [];
    });
  }

  #startFault(atNs: Nanoseconds): void {
    if (this.end !== undefined) return;
    if (this.faultsNs.length === 0) this.isFirstFaultScripted = this.#isScripted;
    this.faultsNs.push(atNs);
  }

  #feedCommand(command: ParsedCommand, atNs: Nanoseconds): void {
    switch (command.kind) {
      case 'zero-fault':
        return this.#startFault(atNs);
      case 'measure':
        this.marks[command.edge] ??= atNs;
        return;
      case 'campaign':
      case 'transfer':
        if (this.firstWorkloadNs === Infinity) this.leaderChoices.push({ atNs, node: command.node });
        return;
      case 'logs-built':
      case 'fork-resumed':
        [this.beginNs, this.faultsNs, this.leaderChoices] = [atNs, [], []];
        return;
      case 'end':
        this.end = { atNs, pauseNs: command.pauseNs };
        return;
      case 'workload': {
        const { clients, perSecond = 0, readRatio } = command;
        this.#workload = clients >= 1 ? { clients, perSecond: Math.max(perSecond, 0), readRatio } : undefined;
        if (this.#workload) this.firstWorkloadNs = Math.min(this.firstWorkloadNs, atNs);
        break;
      }
      case 'stepping':
        this.#isStepping = command.on;
        break;
      default:
        return;
    }
    // Step mode freezes the clients' clock, so nothing becomes due.
    this.#changes.push({ atNs, workload: this.#isStepping ? undefined : this.#workload });
  }
}
