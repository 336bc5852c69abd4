/** A run whose cluster is up: executes the window's commands and hands out live snapshots. */
import { setTimeout } from 'node:timers/promises';
import type { Exercise } from '../exercises/exercise.ts';
import type { Command, CommandResult, Note, RecordedCommand } from '../trace/model/commands.ts';
import { Cluster } from '../cluster/cluster.ts';
import type { RunningCluster } from '../cluster/running-cluster.ts';
import { MemoryLog } from '../cluster/memory-log.ts';
import type { ForkedStart } from '../cluster/restore-disks.ts';
import type { Nanoseconds } from '../trace/model/events.ts';
import type { LiveSnapshot } from '../trace/model/live-snapshot.ts';
import type { ForkedFrom } from '../trace/model/queries.ts';
import type { BookmarkChange } from '../trace/model/rows.ts';
import { LiveState } from '../control/live-state.ts';
import { areLeftOpen } from '../scenarios/language/step.ts';
import type { MetExpectation } from '../scenarios/performing/met.ts';
import { Performer } from '../control/performer.ts';
import { perform, type Performed } from '../scenarios/performing/perform.ts';
import { leftUnjudged } from '../scenarios/performing/unjudged.ts';
import { judgeRun, operationTimeoutMs, type ScenarioResult } from '../scenarios/run-scenario.ts';
import type { Scenario } from '../scenarios/scenario.ts';
import type { NodeId } from '../consensus/replica.ts';
import type { ProtocolOptions } from '../consensus/protocols.ts';
import type { PlantedBug } from '../node/planted-bugs.ts';
import type { RunHeader, TraceLimits } from '../trace/trace-messages.ts';
import { traceFileOf } from './run-folder.ts';

const SNAPSHOTS_PER_SECOND = 30;
/** Without a window the snapshots only serve a scenario or a command that waits for something. */
const SNAPSHOTS_PER_SECOND_UNWATCHED = 10;
/** How long a command may take that needs the replicas' consent. */
const COMMAND_MS_MAX = 30_000;
/** So much of a command that cannot be read is kept. */
const REFUSED_LENGTH_MAX = 2_000;
/** A scenario that is called off ends at once, unless it waits for an answer of a node. */
const PERFORMED_MS_MAX = 1_000;

export interface LiveRunPlan {
  header: RunHeader;
  options: ProtocolOptions;
  folder: string;
  scenario?: Scenario;
  /** The scenario prepares it, or shows how it is done. */
  exercise?: Exercise;
  /** The run begins where another one was at a moment. */
  fork?: ForkedStart;
  bug?: PlantedBug;
  /** The cluster is frozen at the first finding. */
  stopAtFinding?: boolean;
  limits?: TraceLimits;
}

export interface LiveRunEvents {
  /** Anything that the list of runs shows has changed. */
  changed(): void;
  /** The scenario is through, or could not go on. */
  scenarioEnded(error?: string): void;
  /** The recording cannot go on, or the trace is as large as it may be: the run is to be stopped. */
  recordingFailed(error: string): void;
}

export class LiveRun {
  /** The planted bug, unless an exercise asks for it. */
  readonly toldBug: PlantedBug | undefined;
  readonly header: RunHeader;
  readonly traceFile: string;
  readonly folder: string;
  readonly forkedFrom: ForkedFrom | undefined;
  readonly exercise: Exercise | undefined;
  title: string;
  readonly #cluster: RunningCluster;
  readonly #live: LiveState<LiveSnapshot>;
  readonly #watchers: Set<(snapshot: LiveSnapshot) => void>;
  readonly #aborted = new AbortController();
  /** What a scenario would do next is not done to a cluster that is frozen for somebody to look at. */
  readonly #frozen: AbortSignal;
  readonly #scenario: Scenario | undefined;
  readonly #options: ProtocolOptions;
  readonly #memory: MemoryLog | undefined;
  #performing: Promise<Performed | undefined> = Promise.resolve(undefined);
  readonly #performer: Performer;
  #commandsUnderWay = 0;
  #hz = 0;

  private constructor(
    plan: LiveRunPlan,
    cluster: RunningCluster,
    live: LiveState<LiveSnapshot>,
    watchers: Set<(snapshot: LiveSnapshot) => void>,
    frozen: AbortSignal,
  ) {
    this.#frozen = frozen;
    this.header = plan.header;
    this.title = plan.header.title;
    this.folder = plan.folder;
    this.forkedFrom = plan.fork?.from;
    this.traceFile = traceFileOf(plan.folder);
    this.#cluster = cluster;
    this.#live = live;
    this.#watchers = watchers;
    this.#scenario = plan.scenario;
    this.exercise = plan.exercise;
    this.#options = plan.options;
    this.toldBug = plan.exercise === undefined ? plan.bug : undefined;
    if (plan.scenario !== undefined) this.#memory = new MemoryLog(() => cluster.processes);
    this.#performer = new Performer(cluster, live);
  }

  /** Rejects with the reason when the cluster cannot start; nothing is left behind then. */
  static async start(plan: LiveRunPlan, events: LiveRunEvents): Promise<LiveRun> {
    const live = new LiveState<LiveSnapshot>();
    const watchers = new Set<(snapshot: LiveSnapshot) => void>();
    const frozen = new AbortController();
    const cluster: RunningCluster = await Cluster.start(
      {
        header: plan.header,
        options: plan.options,
        folder: plan.folder,
        traceFile: traceFileOf(plan.folder),
        operationTimeoutMs: operationTimeoutMs(plan.options, plan.scenario),
        checked: true,
        patientClients: plan.scenario === undefined,
        ...(plan.fork === undefined ? {} : { fork: plan.fork }),
        ...(plan.bug === undefined ? {} : { bug: plan.bug }),
        ...(plan.limits === undefined ? {} : { limits: plan.limits }),
      },
      {
        snapshot: (snapshot) => {
          live.take(snapshot);
          for (const watch of watchers) watch(snapshot);
        },
        changed: () => events.changed(),
        stoppedAt: ({ rule }, standsStill) => {
          frozen.abort();
          void standsStill.then((refused) => {
            if (refused !== undefined && run.#isAdrift)
              events.scenarioEnded(`The cluster could not be frozen at a finding of ${rule}: ${refused}`);
          });
        },
        recordingFailed: (error) => events.recordingFailed(error),
        limitReached: (reason) => events.recordingFailed(reason),
      },
    );
    const run = new LiveRun(plan, cluster, live, watchers, frozen.signal);
    run.#adjustWatch();
    cluster.stopsAtFinding = plan.stopAtFinding === true;
    if (plan.scenario) run.#perform(plan, plan.scenario, events);
    return run;
  }

  #perform({ options, header }: LiveRunPlan, scenario: Scenario, events: LiveRunEvents): void {
    const signal = AbortSignal.any([this.#aborted.signal, this.#frozen]);
    const ended = (error?: string): void => {
      // Steps without an end leave the cluster to somebody.
      if (error === undefined && areLeftOpen(scenario.steps)) return;
      if (!this.#frozen.aborted) events.scenarioEnded(error);
    };
    const performing = perform({ scenario, options, seed: header.seed, signal }, this.#cluster, this.#live);
    this.#performing = performing.catch(() => undefined);
    performing
      .then(
        ({ failure, met }) => failure ?? complaintOf(met),
        (error: Error) => error.message,
      )
      .then(async (complaint) => {
        await this.#cluster.checked();
        ended(complaint);
      })
      .catch((error: Error) => ended(error.message));
  }

  /** The nodes of a forked run that hold the entries committed in the first one. */
  get sameCommitted(): readonly NodeId[] {
    return this.#cluster.sameCommitted;
  }

  /** How many take part now, or may. */
  get nodes(): number {
    return this.#cluster.nodes.length;
  }

  /** Since its start. */
  get nowNs(): Nanoseconds {
    return this.#cluster.nowNs;
  }

  get latest(): LiveSnapshot | undefined {
    return this.#live.latest;
  }

  /** The newest snapshot at once, then each new one, until the returned function is called. */
  watch(onSnapshot: (snapshot: LiveSnapshot) => void): () => void {
    this.#watchers.add(onSnapshot);
    this.#adjustWatch();
    if (this.latest) onSnapshot(this.latest);
    return () => {
      this.#watchers.delete(onSnapshot);
      this.#adjustWatch();
    };
  }

  /** Carries out a command and records it with its origin, also when it is refused. Rejects with a sentence. */
  execute(command: Command, origin: string): Promise<CommandResult> {
    const asker = { origin, msMax: COMMAND_MS_MAX, signal: this.#aborted.signal };
    return this.#watched(() => this.#performer.ask(command, asker));
  }

  /** Whoever waits for something to come about needs snapshots. */
  async #watched<T>(work: () => Promise<T>): Promise<T> {
    this.#commandsUnderWay++;
    this.#adjustWatch();
    try {
      return await work();
    } finally {
      this.#commandsUnderWay--;
      this.#adjustWatch();
    }
  }

  /** Does a scenario's steps to the cluster as it is now. Rejects with a sentence at the first that cannot be done. */
  async perform(scenario: Scenario): Promise<void> {
    const play = { scenario, options: this.#options, seed: this.header.seed, signal: this.#aborted.signal };
    const { failure } = await this.#watched(() =>
      perform({ ...play, isUnderWay: true }, this.#cluster, this.#live),
    );
    if (failure !== null) throw new Error(failure);
  }

  /** Writes down what does nothing to the cluster. */
  note(note: Note, origin: string): void {
    this.#cluster.recordOperator(note, origin);
  }

  /** Records a command that cannot be one, with the reason; of one that is very long, the beginning. */
  refuse(command: unknown, origin: string, reason: string): void {
    const text = JSON.stringify(command) ?? '';
    const isShort = typeof command === 'object' && command !== null && text.length <= REFUSED_LENGTH_MAX;
    this.#cluster.recordOperator(
      // What is refused is told as it came.
      isShort
        ? (command as RecordedCommand)
        : { kind: 'unreadable', text: text.slice(0, REFUSED_LENGTH_MAX) },
      origin,
      reason,
    );
  }

  /** Marks a moment in the trace being recorded. Rejects with a sentence when it cannot be. */
  bookmark(change: BookmarkChange): Promise<void> {
    return this.#cluster.bookmark(change);
  }

  /** Stops the cluster and closes the trace. @returns what judges its scenario, if it had one */
  async stop(reason: string): Promise<(() => Promise<ScenarioResult>) | undefined> {
    this.#aborted.abort();
    const isLeft = this.#scenario !== undefined && areLeftOpen(this.#scenario.steps);
    // What comes now is nobody's doing.
    if (isLeft) this.note({ kind: 'end' }, 'lab');
    // The scenario records its own end, which is to be in the trace.
    const performed = await Promise.race([
      this.#performing,
      setTimeout(PERFORMED_MS_MAX, undefined, { ref: false }),
    ]);
    const { verdict } = await this.#cluster.stop(reason).finally(() => this.#memory?.end());
    const { traceFile, folder } = this;
    const [scenario, memory] = [this.#scenario, this.#memory];
    if (scenario === undefined || memory === undefined || isLeft) return undefined;
    const met = leftUnjudged(scenario, new Set(), this.#cluster.protocol);
    const seen = performed ?? { failure: null, interrupted: true, met, faults: {} };
    return () => judgeRun({ scenario, traceFile, folder }, seen, verdict, memory);
  }

  /** Nobody goes on with its scenario nor would end it, and it does not stand still for somebody to look at. */
  get #isAdrift(): boolean {
    return this.#scenario !== undefined && !this.#cluster.stepping && !this.#aborted.signal.aborted;
  }

  #adjustWatch(): void {
    const waits = this.#scenario !== undefined || this.#commandsUnderWay > 0;
    const hz = this.#watchers.size > 0 ? SNAPSHOTS_PER_SECOND : waits ? SNAPSHOTS_PER_SECOND_UNWATCHED : 0;
    if (hz === this.#hz) return;
    this.#hz = hz;
    this.#cluster.watch(hz);
  }
}

/** The first thing that was not as expected, while the cluster ran; what the disks hold in the end nobody looks at here. */
function complaintOf(expectations: readonly MetExpectation[]): string | undefined {
  const unmet = expectations.find(({ met }) => !met);
  return unmet && `Not as the scenario expects: ${unmet.text}; ${unmet.measured}.`;
}
