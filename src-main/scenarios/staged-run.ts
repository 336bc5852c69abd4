/** A scenario in virtual time, from its start to its last step; whoever wants to keep its events takes them as they happen. */
import type { OptionChanges, ProtocolId, ProtocolOptions } from '../consensus/protocols.ts';
import type { NodeId } from '../consensus/replica.ts';
import type { PlantedBug } from '../node/planted-bugs.ts';
import { reasonOf } from '../runtime/reason.ts';
import { BUGS } from '../simulation/schedule/bias.ts';
import type { Environment, ForkOrigin } from '../simulation/schedule/schedule.ts';
import { eventId, type TraceEvent } from '../trace/model/events.ts';
import { isNotable, NOTABLE_KINDS } from '../trace/model/notable.ts';
import { initialState, reduce, STATE_KINDS } from '../trace/model/reducer.ts';
import { LiveState, type Seen } from '../control/live-state.ts';
import { perform, type Performed } from './performing/perform.ts';
import { TAKEN_OVER } from './performing/play.ts';
import { isSoak } from './performing/soak.ts';
import { operationTimeoutMs } from './run-scenario.ts';
import { readKeptScenario, type Scenario } from './scenario.ts';
import { withBug } from './with-bug.ts';
import { SimulatedCluster } from '../control/simulated/simulated-cluster.ts';

export interface StagedPlan {
  readonly scenario: Scenario;
  readonly nodes: readonly NodeId[];
  /** Raft unless said. */
  readonly protocol?: ProtocolId;
  readonly options: ProtocolOptions;
  readonly seed: number;
  readonly bug?: PlantedBug;
  /** What the world is like while no fault acts; as quick as loopback and a good disk, if absent. */
  readonly environment?: Environment;
  readonly signal?: AbortSignal;
  /** In virtual time, after which the run is ended, or as long as a soak goes on. */
  readonly forMs?: number;
  /** From these moments on it goes on otherwise, in order. */
  readonly forks?: readonly StagedFork[];
}

/** How a run goes on from a moment of another one: the command of an operator event. */
export interface StagedFork {
  readonly kind: 'fork';
  readonly from: ForkOrigin;
  readonly options?: OptionChanges;
  /** Seed of everything random from here on. */
  readonly seed?: number;
  /** Its text; it takes the place of what was still to come. */
  readonly scenario?: string;
  /** How long it goes on at most. */
  readonly forMs?: number;
}

/** The scenario ended before the moment of a fork. */
export class EndedBeforeFork extends RangeError {}

/** Whoever performs now. */
interface Part {
  readonly scenario: Scenario;
  readonly ended: AbortController;
  readonly signal: AbortSignal;
  readonly performing: Promise<Performed>;
  isOver: boolean;
}

const ORIGIN = 'fork';
const BREATH_MS = 50;
/** Virtual time is quick, and looking at the clock is not free. */
const ADVANCES_A_LOOK = 100;

export class StagedRun {
  readonly cluster: SimulatedCluster;
  readonly #plan: StagedPlan;
  readonly #keep: (event: TraceEvent) => void;
  readonly #live: LiveState;
  readonly #seen: Seen & { notable: Seen['notable'] };
  /** Something that somebody may wait for has happened since anybody looked. */
  #isNews = false;
  #isWoken = true;
  #failure: string | undefined;
  #part: Part | undefined;
  #forked = 0;
  /** Calls off the end that was set. */
  #stay: () => void = () => undefined;

  /** @param keep takes every event, in order */
  constructor(plan: StagedPlan, keep: (event: TraceEvent) => void) {
    this.#plan = plan;
    this.#keep = keep;
    const { nodes, protocol = 'raft', options, seed, environment } = plan;
    const bug = BUGS.find((known) => known === plan.bug);
    this.#seen = { atNs: 0, state: initialState(nodes), notable: [] };
    this.cluster = new SimulatedCluster(
      {
        ...{ nodes, protocol, options, seed, operationTimeoutMs: operationTimeoutMs(options, plan.scenario) },
        ...(bug === undefined ? {} : { bug }),
        ...(environment === undefined ? {} : { environment }),
      },
      {
        event: (event) => this.#take(event),
        woken: () => (this.#isWoken = true),
        failed: (node, error) => {
          // With a planted bug that may well happen, and the node is down, as a process would be.
          if (bug !== undefined) return;
          this.#failure ??= `${node} broke its own rules: ${reasonOf(error)}`;
        },
      },
    );
    this.#live = new LiveState(this.cluster.clock);
  }

  /**
   * Virtual time goes on only while everybody waits for it. Rejects with a RangeError where the run was over before it could be forked.
   *
   * @returns with the scenario that was performed last
   */
  async perform(): Promise<{ scenario: Scenario; performed: Performed; reason: string }> {
    const { scenario, forMs, forks = [] } = this.#plan;
    this.cluster.start(forMs === undefined ? {} : { forMs });
    // Everything of the moment itself belongs to what was.
    for (const fork of forks) this.cluster.at(fork.from.atNs + 1, () => this.#goOn(fork));
    this.#begin(scenario, forMs);
    this.#show();
    for (;;) {
      await drained();
      if (this.#part?.isOver !== false) break;
      this.#advance();
    }
    const part = this.#part;
    if (part === undefined) throw new Error('nobody performs');
    if (this.#forked < forks.length)
      throw new EndedBeforeFork(
        `The scenario was over at ${(this.cluster.nowNs / 1e9).toFixed(3)} s. Fork the run before that.`,
      );
    const performed = await part.performing;
    const failure = performed.failure ?? this.#failure ?? null;
    const reason = failure ?? (part.signal.aborted ? 'stopped by the user' : 'the scenario was over');
    this.cluster.stop(reason);
    return { scenario: part.scenario, performed: { ...performed, failure }, reason };
  }

  #begin(scenario: Scenario, forMs: number | undefined): void {
    const { seed, signal: given } = this.#plan;
    const before = this.#part;
    const ended = new AbortController();
    const signal = given === undefined ? ended.signal : AbortSignal.any([ended.signal, given]);
    // What goes on anew draws anew.
    const of = before === undefined ? '' : ` ${this.#forked}`;
    const play = {
      ...{ scenario, seed, signal, options: this.cluster.options },
      stream: (purpose: string, number: number) => this.cluster.stream(`${purpose}${of}`, number),
      ...(forMs === undefined ? {} : { forMs }),
      ...(before === undefined ? {} : { isUnderWay: true as const }),
    };
    const performing =
      before === undefined
        ? perform(play, this.cluster, this.#live)
        : // Once what has happened until now has been shown.
          Promise.resolve().then(() => perform(play, this.cluster, this.#live));
    const part: Part = { scenario, ended, signal, performing, isOver: false };
    this.#part = part;
    // What it rejects with is told by who waits for it.
    performing.then(
      () => (part.isOver = true),
      () => (part.isOver = true),
    );
    if (!isSoak(scenario.steps)) this.#endAfter(forMs);
    before?.ended.abort(TAKEN_OVER);
  }

  #endAfter(ms: number | undefined): void {
    this.#stay();
    const { ended } = this.#part ?? {};
    this.#stay = ms === undefined ? () => undefined : this.cluster.clock.after(ms, () => ended?.abort());
  }

  /** From here on the run is another one. Throws a RangeError for what cannot be. */
  #goOn(fork: StagedFork): void {
    if (this.#part?.isOver !== false) return;
    this.#isWoken = true;
    this.#forked++;
    const { options, seed, scenario, forMs } = fork;
    const flaw = options === undefined ? undefined : this.cluster.flawOfOptions(options);
    if (flaw !== undefined) throw new RangeError(`The option ${flaw}.`);
    this.cluster.recordOperator(fork, ORIGIN);
    if (seed !== undefined) this.cluster.reseed(seed);
    if (options !== undefined)
      this.cluster.setOptions(options, this.cluster.recordOperator({ kind: 'set-options', options }, ORIGIN));
    if (scenario !== undefined)
      this.#begin(withBug(readKeptScenario('fork', scenario), this.#plan.bug ?? 'none'), forMs);
    else if (forMs !== undefined) this.#endAfter(forMs);
  }

  /** Until somebody who waited can go on, or the process has to look up: nobody else is heard meanwhile, Ctrl-C included. */
  #advance(): void {
    this.#isWoken = false;
    const untilMs = performance.now() + BREATH_MS;
    for (let advanced = 1; !this.#isWoken; advanced++) {
      this.cluster.advance();
      if (this.#isNews && this.#live.waited) this.#show();
      if (advanced % ADVANCES_A_LOOK === 0 && performance.now() > untilMs) return;
    }
    if (this.#isNews) this.#show();
  }

  #show(): void {
    this.#isNews = false;
    this.#seen.atNs = this.cluster.nowNs;
    if (this.#live.take(this.#seen)) this.#isWoken = true;
    this.#seen.notable = [];
  }

  #take(event: TraceEvent): void {
    this.#keep(event);
    const isNotableEvent = NOTABLE_KINDS.has(event.kind) && isNotable(event);
    if (isNotableEvent) this.#seen.notable.push({ id: eventId(event), event, text: '' });
    if (!isNotableEvent && !STATE_KINDS.has(event.kind)) return;
    reduce(this.#seen.state, event);
    this.#isNews = true;
  }
}

/** What was waiting to be done at once has been done. */
function drained(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
