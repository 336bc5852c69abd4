import type { LogIndex, NodeId, OperationId } from '../../../consensus/replica.ts';
import type { EventHeader, Nanoseconds } from '../../../trace/model/events.ts';
import {
  parseRecordedCommand,
  type ParsedCommand,
} from '../../../trace/model/commands/parse-recorded-command.ts';
import { toEventRef } from '../finding.ts';
import type { ForcedCluster } from '../forced-clusters.ts';
import type { EventRef } from '../finding.ts';
import type { RuleHandlers, InvariantRule, RuleContext } from '../rule.ts';

/**
 * A period in which a connected majority stays healthy and clients keep writing. The other nodes may be
 * crashed, or fully or partly partitioned.
 */
export interface HealthyMajorityPeriod {
  readonly fromNs: Nanoseconds;
  readonly healthy: readonly NodeId[];
  /** The time allowed for committing a new entry and for settling on a leader. */
  readonly boundNs: Nanoseconds;
  /**
   * True if no new leader may be elected after `boundNs`. PreVote and CheckQuorum guarantee this; plain Raft
   * does not.
   */
  readonly leaderMustStay: boolean;
  /** The end of the phase. The default is the end of the run. */
  readonly untilNs?: Nanoseconds;
}

type RecordedStablePhase = Extract<ParsedCommand, { readonly kind: 'stable-phase' }>;

/**
 * Checks liveness during a stable phase (a period with a healthy majority): a healthy node must commit within
 * the time limit, and no healthy node may become leader after that limit. A commit counts only if it exceeds
 * every commit index from before the phase, because catching up is not progress. A leader that no client
 * asks for a write has nothing to commit, so the verdict is then unknown.
 */
export class LivenessRule implements InvariantRule {
  readonly id = 'liveness';
  checked = 0;
  readonly #watch: RuleContext;
  #phase: HealthyMajorityPeriod | undefined;
  #healthy: ReadonlySet<NodeId> = new Set();
  /** The highest commit index of any node before the phase. `#committedSince` is the highest during it. */
  #committedBefore: LogIndex = 0;
  #committedSince: LogIndex = 0;
  #firstCommit: EventRef | undefined;
  #lastLeader: EventRef | undefined;
  readonly #writesInFlight = new Set<OperationId>();
  readonly #leaders = new Set<NodeId>();
  /** True if a write was in flight at any time between the start of the phase and its time limit. */
  #hadWrite = false;
  /** True if a healthy node was the leader at the time limit. */
  #hadLeader = false;

  constructor(watch: RuleContext) {
    this.#watch = watch;
  }

  /**
   * True if liveness is being checked: a stable phase (a period with a healthy majority) was declared, and a
   * fork did not end it before anything was checked.
   */
  get isAsked(): boolean {
    return this.#phase !== undefined || this.checked > 0;
  }

  /** Starts a stable phase and ends the previous one. Call this before feeding the events of the phase. */
  begin(phase: HealthyMajorityPeriod): void {
    if (this.#phase !== undefined) this.#judgeCommit(this.#phase, phase.fromNs);
    this.#phase = phase;
    this.#healthy = new Set(phase.healthy);
    this.#committedBefore = Math.max(this.#committedBefore, this.#committedSince);
    this.#firstCommit = undefined;
    this.#hadWrite = this.#writesInFlight.size > 0;
    this.#hadLeader = this.#hasHealthyLeader();
  }

  readonly on: RuleHandlers = {
    operator: ({ command: given, refused }, { atNs }) => {
      const command = parseRecordedCommand(given);
      // A fork starts a different run, to which the stable phase does not apply.
      if (command?.kind === 'fork') this.#phase = undefined;
      if (command?.kind === 'stable-phase' && refused === undefined) this.begin(phaseOf(command, atNs));
    },
    // This handler does nothing. It is registered so that the checker receives the event and learns how long
    // the run lasted.
    'run-stopped': () => undefined,
    invoke: ({ call, operation }, { atNs }) => {
      if (call === 'get') return;
      this.#writesInFlight.add(operation);
      this.#hadWrite ||= this.#isBeforeLimit(atNs);
    },
    complete: ({ operation }) => {
      this.#writesInFlight.delete(operation);
    },
    'node-started': (_event, at) => this.#setLeader(at, false),
    commit: (event, at) => {
      const phase = this.#phase;
      if (phase === undefined || at.atNs < phase.fromNs) {
        if (event.to > this.#committedBefore) this.#committedBefore = event.to;
        return;
      }
      if (event.to > this.#committedSince) this.#committedSince = event.to;
      if (this.#firstCommit !== undefined || event.to <= this.#committedBefore) return;
      if (this.#healthy.has(at.source)) this.#firstCommit = toEventRef(at);
    },
    role: (event, at) => {
      this.#setLeader(at, event.to === 'leader');
      if (event.to !== 'leader' || !this.#healthy.has(at.source)) return;
      const phase = this.#phase;
      if (phase === undefined) return;
      const before = this.#lastLeader;
      this.#lastLeader = toEventRef(at);
      const { fromNs, boundNs, leaderMustStay, untilNs = Infinity } = phase;
      if (!leaderMustStay || at.atNs <= fromNs + boundNs || at.atNs > untilNs) return;
      this.checked++;
      const lateMs = milliseconds(at.atNs - fromNs);
      const sentence = `${at.source} became leader of ${this.#watch.words.named(event.term)} at ${lateMs} ms into the stable phase, but the leader must not change after ${milliseconds(boundNs)} ms`;
      this.#watch.findings.report(this.id, sentence, at, [before]);
    },
  };

  rollBack({ keptIndex }: ForcedCluster): void {
    this.#committedBefore = Math.min(this.#committedBefore, keptIndex);
    this.#committedSince = Math.min(this.#committedSince, keptIndex);
  }

  finish(endNs: Nanoseconds): void {
    const phase = this.#phase;
    if (phase !== undefined) this.#judgeCommit(phase, endNs);
    else if (this.checked === 0) this.#watch.markUnknown(this.id, 'no stable phase was declared');
  }

  #isBeforeLimit(atNs: Nanoseconds): boolean {
    return this.#phase !== undefined && atNs < this.#phase.fromNs + this.#phase.boundNs;
  }

  #hasHealthyLeader(): boolean {
    return [...this.#leaders].some((node) => this.#healthy.has(node));
  }

  #setLeader({ source, atNs }: EventHeader, isLeader: boolean): void {
    if (isLeader) this.#leaders.add(source);
    else this.#leaders.delete(source);
    if (this.#isBeforeLimit(atNs)) this.#hadLeader = this.#hasHealthyLeader();
  }

  #judgeCommit({ fromNs, boundNs, healthy }: HealthyMajorityPeriod, endNs: Nanoseconds): void {
    const first = this.#firstCommit;
    if (first === undefined && endNs < fromNs + boundNs) {
      this.#watch.markUnknown(this.id, 'the stable phase ended before its time limit');
      return;
    }
    const isInTime = first !== undefined && first.atNs <= fromNs + boundNs;
    const lackedLeader = !this.#hadLeader && this.#watch.facts.protocol !== 'basic-paxos';
    if (!isInTime && !this.#hadWrite && !lackedLeader) {
      this.#watch.markUnknown(
        this.id,
        'no client asked for a write within the time limit of the stable phase',
      );
      return;
    }
    this.checked++;
    if (isInTime) return;
    const committed =
      first === undefined
        ? 'nothing'
        : `its first new ${this.#watch.words.value} after ${milliseconds(first.atNs - fromNs)} ms`;
    const sentence = `The healthy majority (${healthy.join(', ')}) ${this.#watch.words.learned} ${committed} in the stable phase, but must make progress within ${milliseconds(boundNs)} ms`;
    const at = first ?? this.#watch.lastEvent;
    if (at !== undefined) this.#watch.findings.report(this.id, sentence, at, [this.#lastLeader]);
  }
}

/** Builds a stable phase from a recorded command, which may come from an external trace. */
function phaseOf(
  { healthy, boundMs, calmMs }: RecordedStablePhase,
  fromNs: Nanoseconds,
): HealthyMajorityPeriod {
  const boundNs = boundMs * 1e6;
  const untilNs = calmMs === undefined ? Infinity : fromNs + boundNs + calmMs * 1e6;
  return { fromNs, healthy, boundNs, leaderMustStay: calmMs !== undefined, untilNs };
}

function milliseconds(ns: Nanoseconds): number {
  return Math.round(ns / 1e6);
}
