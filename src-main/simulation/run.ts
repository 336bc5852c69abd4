/** Simulates one schedule (a plan of client calls and faults) to completion and returns the result. */
import { createInvariantChecker } from '../checks/model/checks.ts';
import { getErrorMessage } from '../runtime/error-message.ts';
import type { EventHeader, EventPayload, Nanoseconds, TraceEvent } from '../trace/model/events.ts';
import type { SimulationViolation } from './engine/finding.ts';
import { LivenessChecker, LIVENESS_PROBE_CLIENT_ID } from './engine/stable-liveness.ts';
import { Simulation } from './engine/simulation.ts';
import { beginStablePhase } from './engine/stable-phase.ts';
import type { Schedule, LivenessCheckPhase } from './schedule/schedule.ts';

export interface ScheduleRunResult {
  /** A hash over the content of all events, in order. */
  readonly hash: string;
  /** The number of messages that reached a replica. */
  readonly messages: number;
  readonly events: number;
  /** The first rule violation, which ended the run, or undefined if there was none. */
  readonly finding: SimulationViolation | undefined;
  readonly endedNs: Nanoseconds;
}

/**
 * Simulates a schedule while checking the safety and liveness rules.
 *
 * @param keep Receives every event, for writing a trace.
 */
export function runSchedule(schedule: Schedule, keep?: (event: TraceEvent) => void): ScheduleRunResult {
  return new Run(schedule, keep).run();
}

class Run {
  readonly #schedule: Schedule;
  readonly #keep: ((event: TraceEvent) => void) | undefined;
  readonly #checks: ReturnType<typeof createInvariantChecker>;
  readonly #simulation: Simulation;
  #liveness: LivenessChecker | undefined;
  #finding: SimulationViolation | undefined;
  #endsNs: Nanoseconds;

  constructor(schedule: Schedule, keep: ((event: TraceEvent) => void) | undefined) {
    this.#schedule = schedule;
    this.#keep = keep;
    this.#endsNs = schedule.untilNs;
    const { protocol, options } = schedule;
    this.#checks = createInvariantChecker({ facts: { protocol, ...options } });
    const take = (payload: EventPayload, head: EventHeader): void => this.#take(payload, head);
    this.#simulation = new Simulation(schedule, take, (node, error, at) => {
      const text = `${node}: ${getErrorMessage(error)}`;
      this.#finding ??= { rule: 'replica-failed', atNs: this.#simulation.timeline.nowNs, text, events: [at] };
    });
  }

  run(): ScheduleRunResult {
    const simulation = this.#simulation;
    const { stable } = this.#schedule;
    simulation.start();
    if (stable !== null) simulation.timeline.at(stable.atNs, () => this.#beginStablePhase());
    for (const action of this.#schedule.actions)
      if (action.kind === 'fork' && action.endsStablePhase)
        simulation.timeline.at(action.atNs, () => this.#endStablePhase());
    const { timeline } = simulation;
    while (
      this.#finding === undefined &&
      timeline.next(Math.min(this.#endsNs, this.#liveness?.endsNs ?? Infinity))
    );
    const finding = this.#finish(timeline.nowNs);
    simulation.record({ kind: 'run-stopped', reason: finding?.rule ?? 'the schedule has ended' });
    const { hash, delivered, events } = simulation.journal;
    return { hash, messages: delivered, events, finding, endedNs: timeline.nowNs };
  }

  #take(payload: EventPayload, head: EventHeader): void {
    this.#keep?.({ ...head, ...payload });
    this.#liveness?.feed(payload, head);
    if (!this.#checks.wants(payload)) return;
    this.#checks.feedParts(payload, head);
    if (this.#checks.findings.length > 0) this.#finding ??= this.#checks.findings[0];
  }

  #finish(nowNs: Nanoseconds): SimulationViolation | undefined {
    this.#finding ??= this.#liveness?.finish(nowNs);
    if (this.#finding !== undefined) return this.#finding;
    this.#checks.finish(nowNs);
    return this.#checks.findings[0];
  }

  #beginStablePhase(): void {
    const { stable } = this.#schedule;
    if (stable === null) return;
    const begun = beginStablePhase(this.#simulation, stable, this.#simulation.options);
    if (begun === undefined) {
      this.#endsNs = this.#simulation.timeline.nowNs + stable.calmNs;
      return;
    }
    this.#liveness = new LivenessChecker(stable, begun.healthy, begun.isCalm);
    this.#probe(stable);
  }

  #endStablePhase(): void {
    this.#liveness = undefined;
    this.#endsNs = this.#schedule.untilNs;
  }

  /**
   * Adds a client that writes during the final phase of the run, so that the liveness check has commits to
   * observe.
   */
  #probe({ settleWithinNs, calmNs, probeNs }: LivenessCheckPhase): void {
    const calls = Math.ceil((settleWithinNs + calmNs) / probeNs);
    const plan = {
      id: LIVENESS_PROBE_CLIENT_ID,
      calls: Array.from({ length: calls }, (_, at) => ({
        number: at + 1,
        afterNs: probeNs,
        call: 'put' as const,
        key: LIVENESS_PROBE_CLIENT_ID,
        read: 'log' as const,
      })),
      attemptNs: this.#schedule.options.electionTimeoutMs.max * 1e6,
      attemptsMax: 10_000,
    };
    this.#simulation.addClient(plan).start();
  }
}
