/** A run with a running cluster. It executes commands from the UI and publishes live snapshots. */
import { setTimeout } from 'node:timers/promises';
import { allowForElection } from '../../control/command-deadline.ts';
import type { Exercise } from '../../exercises/exercise-fields.ts';
import type {
  Command,
  CommandResult,
  RunAnnotation,
  RecordedCommand,
} from '../../trace/model/commands/commands.ts';
import { Cluster } from '../../cluster/cluster.ts';
import type { RunningCluster } from '../../cluster/running-cluster.ts';
import { MemoryUsageTracker } from '../../cluster/memory-log.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { LiveSnapshot } from '../../trace/model/state/live-snapshot.ts';
import type { ForkSourceRun } from '../../trace/model/queries/queries.ts';
import type { RequestRejectedError } from '../../trace/model/commands/rejected-error.ts';
import type { BookmarkChange } from '../../trace/model/queries/rows.ts';
import { AwaitableClusterState } from '../../control/live-state.ts';
import { continueFork, type ForkContinuation } from '../../scenarios/forking/continue-fork.ts';
import { leavesClusterRunning } from '../../scenarios/language/step.ts';
import type { ExpectationResult } from '../../scenarios/performing/expectation-result.ts';
import { CommandExecutor } from '../../control/command-executor.ts';
import { runSteps, type StepsOutcome } from '../../scenarios/performing/run-steps.ts';
import type { StepRunConfig } from '../../scenarios/performing/step-run-config.ts';
import { listUnevaluatedExpectations } from '../../scenarios/performing/unevaluated-expectations.ts';
import {
  evaluateProcessRun,
  toClusterConfig,
  type ScenarioResult,
  type ClusterPlan,
} from '../../scenarios/run-scenario.ts';
import type { Scenario } from '../../scenarios/scenario.ts';
import type { NodeId } from '../../consensus/replica.ts';
import type { ProtocolOptions } from '../../consensus/protocols.ts';
import type { PlantedBug } from '../../node/planted-bugs.ts';
import type { RunHeader } from '../../trace/trace-messages.ts';
import { getTraceFilePath } from './run-folder.ts';
import { SnapshotRate, SNAPSHOTS_PER_SECOND_MAX } from './live-snapshot-interval.ts';

/**
 * How many times per second the recorder sends the cluster's state when the UI is not showing the run and
 * only a scenario or command is waiting for that state.
 */
const SNAPSHOTS_PER_SECOND_UNWATCHED = 10;
/** The timeout for a command that needs the replicas' agreement. */
const COMMAND_MS_MAX = 30_000;
/** The maximum length of an invalid command that is recorded in the trace. Longer commands are truncated. */
const REFUSED_LENGTH_MAX = 2_000;
/**
 * How long to wait for a cancelled scenario to end. A scenario normally ends immediately, unless it is
 * waiting for a node's reply.
 */
const PERFORMED_MS_MAX = 1_000;

export interface LiveRunPlan extends ClusterPlan, Pick<StepRunConfig, 'source'> {
  scenario?: Scenario;
  /** The exercise that the scenario sets up or demonstrates. */
  exercise?: Exercise;
  /** Whether to freeze the cluster at the first rule violation. */
  stopAtFinding?: boolean;
}

interface LiveRunEvents {
  /** Called when anything shown in the list of runs has changed. */
  changed(): void;
  /** Called when the scenario has finished or failed. */
  scenarioEnded(error?: string): void;
  /** Called when recording has failed or the trace has reached a limit. The run must then be stopped. */
  recordingFailed(error: string, pastReason?: string): void;
}

export class LiveRun {
  /** The injected bug to show to the user. Undefined in an exercise, where the student has to find it. */
  readonly visibleBug: PlantedBug | undefined;
  readonly header: RunHeader;
  readonly traceFile: string;
  readonly folder: string;
  readonly forkedFrom: ForkSourceRun | undefined;
  readonly exercise: Exercise | undefined;
  title: string;
  readonly #cluster: RunningCluster;
  readonly #live: AwaitableClusterState<LiveSnapshot>;
  readonly #watchers: Set<(snapshot: LiveSnapshot) => void>;
  readonly #rate = new SnapshotRate();
  readonly #aborted = new AbortController();
  /** Aborted when a rule violation freezes the cluster, so that the scenario performs no further steps. */
  readonly #frozen: AbortSignal;
  readonly #scenario: Scenario | undefined;
  readonly #options: ProtocolOptions;
  readonly #memory: MemoryUsageTracker | undefined;
  #performing: Promise<StepsOutcome | undefined> = Promise.resolve(undefined);
  readonly #performer: CommandExecutor;
  #commandsInFlight = 0;
  #hz = 0;
  #isLeftRunning = false;

  private constructor(
    plan: LiveRunPlan,
    cluster: RunningCluster,
    live: AwaitableClusterState<LiveSnapshot>,
    watchers: Set<(snapshot: LiveSnapshot) => void>,
    frozen: AbortSignal,
  ) {
    this.#frozen = frozen;
    this.header = plan.header;
    this.title = plan.header.title;
    this.folder = plan.folder;
    this.forkedFrom = plan.fork?.from;
    this.traceFile = getTraceFilePath(plan.folder);
    this.#cluster = cluster;
    this.#live = live;
    this.#watchers = watchers;
    this.#scenario = plan.scenario;
    this.exercise = plan.exercise;
    this.#options = plan.options;
    this.visibleBug = plan.exercise === undefined ? plan.bug : undefined;
    if (plan.scenario !== undefined) this.#memory = new MemoryUsageTracker(() => cluster.processes);
    this.#performer = new CommandExecutor(cluster, live);
  }

  /** Starts the cluster. On failure, rejects with the reason and leaves nothing behind. */
  static async start(plan: LiveRunPlan, events: LiveRunEvents): Promise<LiveRun> {
    const live = new AwaitableClusterState<LiveSnapshot>();
    const watchers = new Set<(snapshot: LiveSnapshot) => void>();
    const frozen = new AbortController();
    const cluster: RunningCluster = await Cluster.start(
      {
        ...toClusterConfig(plan, getTraceFilePath(plan.folder)),
        checked: true,
        freezeClientsWhileStepping: plan.scenario === undefined,
      },
      {
        snapshot: (snapshot) => {
          live.take(snapshot);
          for (const watch of watchers) watch(snapshot);
        },
        changed: () => events.changed(),
        stoppedAt: ({ rule }, freezing) => {
          frozen.abort();
          void freezing.then((refused) => {
            if (refused !== undefined && run.#isAbandoned)
              events.scenarioEnded(`Could not freeze the cluster at a violation of ${rule}: ${refused}`);
          });
        },
        recordingFailed: (error, pastReason) => events.recordingFailed(error, pastReason),
        limitReached: (reason) => events.recordingFailed(reason),
      },
    );
    const run = new LiveRun(plan, cluster, live, watchers, frozen.signal);
    run.#adjustWatch();
    cluster.stopsAtFinding = plan.stopAtFinding === true;
    if (plan.scenario) run.#perform(plan, plan.scenario, events);
    if (plan.continuation) await run.#continueFork(plan.continuation);
    return run;
  }

  /** Resolves at the fork point. The later actions of the original then follow while the user watches. */
  async #continueFork(continuation: ForkContinuation): Promise<void> {
    const signal = AbortSignal.any([this.#aborted.signal, this.#frozen]);
    const { repeated } = await this.#watched(() =>
      continueFork(continuation, this.#cluster, this.#live, signal),
    );
    void this.#watched(() => repeated);
  }

  #perform({ source, options, header }: LiveRunPlan, scenario: Scenario, events: LiveRunEvents): void {
    const signal = AbortSignal.any([this.#aborted.signal, this.#frozen]);
    const ended = (error?: string): void => {
      // An open-ended scenario leaves the cluster running for the user.
      if (error === undefined && leavesClusterRunning(scenario.steps)) this.#isLeftRunning = true;
      else if (!this.#frozen.aborted) events.scenarioEnded(error);
    };
    const play = { scenario, source, options, seed: header.seed, signal };
    const performing = runSteps(play, this.#cluster, this.#live);
    this.#performing = performing.catch(() => undefined);
    performing
      .then(
        ({ failure, met }) => failure ?? describeFirstFailure(met),
        (error: Error) => error.message,
      )
      .then(async (problem) => {
        await this.#cluster.checked();
        ended(problem);
      })
      .catch((error: Error) => ended(error.message));
  }

  /** For a forked run, the nodes whose logs contain all entries that were committed in the original run. */
  get sameCommitted(): readonly NodeId[] {
    return this.#cluster.sameCommitted;
  }

  /** True if only the user would stop the cluster: it has no scenario, or its scenario has left it running. */
  get isManual(): boolean {
    return this.#scenario === undefined || this.#isLeftRunning;
  }

  /** The current number of nodes. */
  get nodes(): number {
    return this.#cluster.nodes.length;
  }

  /** The time since the run started. */
  get nowNs(): Nanoseconds {
    return this.#cluster.nowNs;
  }

  get latest(): LiveSnapshot | undefined {
    return this.#live.latest;
  }

  /** Calls `onSnapshot` with the latest snapshot and each new one. Returns a function that unsubscribes. */
  watch(onSnapshot: (snapshot: LiveSnapshot) => void): () => void {
    const watcher = (snapshot: LiveSnapshot): void => {
      onSnapshot(snapshot);
      this.#rate.take(snapshot);
      this.#adjustWatch();
    };
    this.#watchers.add(watcher);
    this.#adjustWatch();
    if (this.latest) onSnapshot(this.latest);
    return () => {
      this.#watchers.delete(watcher);
      this.#adjustWatch();
    };
  }

  /**
   * Executes a command. The command and its origin are recorded in the trace even if it is not allowed. On
   * failure, rejects with a user-facing message.
   */
  execute(command: Command, origin: string): Promise<CommandResult> {
    const msMax = allowForElection(COMMAND_MS_MAX, this.#cluster.options);
    const asker = { origin, msMax, signal: this.#aborted.signal };
    return this.#watched(() => this.#performer.execute(command, asker));
  }

  /**
   * Runs `work` while the recorder sends live snapshots of the cluster's state, which `work` needs in order
   * to wait for conditions.
   */
  async #watched<T>(work: () => Promise<T>): Promise<T> {
    this.#commandsInFlight++;
    this.#adjustWatch();
    try {
      return await work();
    } finally {
      this.#commandsInFlight--;
      this.#adjustWatch();
    }
  }

  /** Runs a scenario's steps on the cluster in its current state. Rejects at the first step that fails. */
  async perform(scenario: Scenario): Promise<void> {
    const play = { scenario, options: this.#options, seed: this.header.seed, signal: this.#aborted.signal };
    const { failure } = await this.#watched(() =>
      runSteps({ ...play, isAlreadyRunning: true }, this.#cluster, this.#live),
    );
    if (failure !== null) throw new Error(failure);
  }

  /** Records an annotation, which does not affect the cluster. */
  note(note: RunAnnotation, origin: string): void {
    this.#cluster.recordOperator(note, origin);
  }

  /** Records a rejected command with the reason. A very long command is truncated. */
  refuse(command: unknown, origin: string, rejection: RequestRejectedError): void {
    const text = JSON.stringify(command) ?? '';
    const isShort = typeof command === 'object' && command !== null && text.length <= REFUSED_LENGTH_MAX;
    this.#cluster.recordOperator(
      // A rejected command is recorded exactly as it was received.
      isShort
        ? (command as RecordedCommand)
        : { kind: 'unreadable', text: text.slice(0, REFUSED_LENGTH_MAX) },
      origin,
      rejection,
    );
  }

  /** Edits a bookmark in the live trace. Rejects with a user-facing message on failure. */
  bookmark(change: BookmarkChange): Promise<void> {
    return this.#cluster.bookmark(change);
  }

  /**
   * Stops the cluster and closes the trace. Returns a function that evaluates the run's scenario, if it had
   * one.
   */
  async stop(reason: string): Promise<(() => Promise<ScenarioResult>) | undefined> {
    this.#aborted.abort();
    const isLeft = this.#scenario !== undefined && leavesClusterRunning(this.#scenario.steps);
    // Record an end marker, so that the shutdown events after it are not mistaken for the user's actions.
    if (isLeft) this.note({ kind: 'end' }, 'lab');
    // Give the scenario time to record its own end in the trace.
    const performed = await Promise.race([
      this.#performing,
      setTimeout(PERFORMED_MS_MAX, undefined, { ref: false }),
    ]);
    const { verdict } = await this.#cluster.stop(reason).finally(() => this.#memory?.end());
    const { header, traceFile, folder } = this;
    const [scenario, memory] = [this.#scenario, this.#memory];
    if (scenario === undefined || memory === undefined || isLeft) return undefined;
    const met = listUnevaluatedExpectations(scenario, new Set(), this.#cluster);
    const seen = performed ?? { failure: null, interrupted: true, met, faults: {} };
    return () => evaluateProcessRun({ scenario, header, traceFile, folder }, seen, verdict, memory);
  }

  /** True if the run's scenario has been aborted, but the cluster is neither frozen nor being stopped. */
  get #isAbandoned(): boolean {
    return this.#scenario !== undefined && !this.#cluster.stepping && !this.#aborted.signal.aborted;
  }

  #adjustWatch(): void {
    const waits = this.#scenario !== undefined || this.#commandsInFlight > 0;
    const shownHz = waits ? SNAPSHOTS_PER_SECOND_MAX : this.#rate.perSecond;
    const hz = this.#watchers.size > 0 ? shownHz : waits ? SNAPSHOTS_PER_SECOND_UNWATCHED : 0;
    if (hz === this.#hz) return;
    this.#hz = hz;
    this.#cluster.watch(hz);
  }
}

/**
 * Describes the first expectation that failed during the run. The final contents of the disks are not checked
 * here.
 */
function describeFirstFailure(expectations: readonly ExpectationResult[]): string | undefined {
  const unmet = expectations.find(({ met }) => !met);
  return unmet && `An expectation of the scenario failed: ${unmet.text}; ${unmet.measured}.`;
}
