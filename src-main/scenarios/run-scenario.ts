/** Runs a scenario on real processes and evaluates the result. */
import type { RunningCluster } from '../cluster/running-cluster.ts';
import { Cluster, type ClusterConfig, type ClusterRunResult } from '../cluster/cluster.ts';
import { MemoryUsageTracker, type ProcessNamesAndPids } from '../cluster/memory-log.ts';
import type { ProtocolOptions } from '../consensus/protocols.ts';
import type { System } from '../systems/system.ts';
import { getSystem } from '../systems/systems.ts';
import type { FollowedState, LiveSnapshot } from '../trace/model/state/live-snapshot.ts';
import { assertPlatformSupportsScenario } from './cluster-setup.ts';
import { needsAckTimes } from './expectations.ts';
import { evaluateScenario, type CheckedTraceListener, type ScenarioResult } from './evaluate-scenario.ts';
import { AwaitableClusterState } from '../control/live-state.ts';
import { AwakeTimer } from '../runtime/sleep/awake-timer.ts';
import { continueFork, type ForkContinuation } from './forking/continue-fork.ts';
import { runSteps, ScenarioFailedError, type StepsOutcome } from './performing/run-steps.ts';
import type { StepRunConfig } from './performing/step-run-config.ts';
import { readRunActivity } from './run-activity.ts';
import type { Scenario } from './scenario.ts';
import { resolveZones } from './language/zones.ts';

export type { ScenarioResult } from './evaluate-scenario.ts';

/** The settings that a run passes to its cluster unchanged. */
export type ClusterPlan = Pick<
  ClusterConfig,
  'header' | 'options' | 'folder' | 'program' | 'bug' | 'fork' | 'limits' | 'windows'
> & {
  /** Set together with `fork`. The steps of a scenario follow it. */
  continuation?: ForkContinuation;
};

export interface ScenarioRunOptions extends ClusterPlan, Pick<StepRunConfig, 'source'> {
  scenario: Scenario;
  traceFile: string;
  /** The duration of a soak test. If absent, the soak steps run once. */
  forMs?: number;
  /** Receives the cluster's state as the scenario's conditions see it. */
  onState?: (state: FollowedState) => void;
  /** Receives the state of the trace, which then does not fall behind. */
  onSnapshot?: (snapshot: LiveSnapshot) => void;
  /** Called repeatedly after the run, with the size of the events that are not in the trace yet. */
  onClosing?: (backlogBytes: number) => void;
  onStarted?: (cluster: RunningCluster) => void;
  /** Called after the last step, before the lab stops the nodes. States continue to arrive. */
  onStopping?: () => void;
  onChecked?: CheckedTraceListener | undefined;
  /** Called when the machine wakes up from a sleep. */
  onSlept?: () => void;
  /** Stops the run early with a graceful shutdown. */
  signal?: AbortSignal;
  /** If true, the first finding freezes the cluster, stops the run and marks it as failed. */
  stopAtFinding?: boolean;
  /**
   * If set, the steps end this long after the first finding. Unlike `stopAtFinding`, it does not freeze the cluster,
   * so it works for every system.
   */
  endAfterFindingMs?: number | undefined;
  onWait?: StepRunConfig['onWait'];
}

/** `endedAtFinding` is set if `endAfterFindingMs` cut the steps short. Such a run is not `ok`, and not `interrupted`. */
export type ProcessRunResult = ScenarioResult & {
  /** Set if a violation ended the run early. */
  endedAtFinding?: true;
};

const SNAPSHOTS_PER_SECOND = 30;

const OPERATION_MS = { min: 2_000, max: 20_000 };

/**
 * Returns the client timeout, after which an operation's outcome is unknown. The default allows for an
 * election with a few split votes. It is capped because election timeouts may be set so high that they never
 * fire.
 */
export function getOperationTimeoutMs(
  options: ProtocolOptions,
  { patience }: Pick<Scenario, 'patience'> = {},
  { patienceMs }: Pick<System, 'patienceMs'> = {},
): number {
  return (
    patience ??
    patienceMs ??
    Math.min(OPERATION_MS.max, Math.max(OPERATION_MS.min, options.electionTimeoutMs.max * 5))
  );
}

/** Returns the configuration that runs with and without a window share. */
export function toClusterConfig(
  plan: ClusterPlan & { scenario?: Scenario },
  traceFile: string,
): ClusterConfig {
  const { scenario, continuation: _, ...config } = plan;
  const patience = scenario?.patience ?? plan.fork?.operationTimeoutMs;
  const operationTimeoutMs = getOperationTimeoutMs(
    plan.options,
    { patience },
    getSystem(plan.header.system?.id),
  );
  return { ...config, traceFile, operationTimeoutMs, zones: scenario && resolveZones(scenario.cluster) };
}

/**
 * Runs a scenario on real processes and evaluates the result. If a step fails, the run stops and is still
 * evaluated. If recording fails, the run is also evaluated, provided that the trace can be closed. Rejects if
 * the cluster cannot start or the trace cannot be closed; the data recorded so far is kept.
 */
export async function runScenario(run: ScenarioRunOptions): Promise<ProcessRunResult> {
  let processes: () => ProcessNamesAndPids = () => [];
  let auditPid: number | undefined;
  const memory = new MemoryUsageTracker(() => [...processes(), ['audit', auditPid]]);
  try {
    const { performed, verdict, endedAtFinding, written, stopped } = await record(run, true, (cluster) => {
      processes = () => cluster.processes;
    });
    const result = await evaluateProcessRun(
      { ...run, written },
      performed,
      verdict,
      memory,
      (pid) => (auditPid = pid),
    ).finally(() => stopped);
    return endedAtFinding ? { ...result, interrupted: false, endedAtFinding } : result;
  } finally {
    memory.end();
  }
}

/** Evaluates a finished run on real processes from its closed trace and, if its system has an audit, its disks. */
export function evaluateProcessRun(
  {
    scenario,
    header,
    traceFile,
    folder,
    onChecked,
    written,
  }: Pick<ScenarioRunOptions, 'onChecked' | 'scenario' | 'header' | 'traceFile' | 'folder'> &
    Partial<Pick<RecordedRun, 'written'>>,
  { faults: named, ...performed }: StepsOutcome,
  verdict?: ClusterRunResult['verdict'],
  memory?: MemoryUsageTracker,
  auditing: (pid: number | undefined) => void = () => undefined,
): Promise<ScenarioResult> {
  const judged = { scenario, traceFile, engine: 'process', named, ...performed, verdict } as const;
  const system = getSystem(header.system?.id);
  const options = { times: scenario.expect.some(needsAckTimes), spawned: auditing, after: written };
  return evaluateScenario(
    { ...judged, onChecked, written, memory: () => memory?.end() ?? [] },
    (reaper) =>
      system.audit?.({ traceFile, folder }, reaper, options) ?? readRunActivity(traceFile, reaper, options),
  );
}

/**
 * Runs the scenario and closes its trace without evaluating it. The safety rules are not checked during the
 * run, because that would distort timing measurements. Rejects in the same cases as {@link runScenario}.
 */
export async function recordScenario(run: ScenarioRunOptions): Promise<StepsOutcome> {
  return (await record(run, false)).performed;
}

/**
 * Returns how a run without a window is recorded and checked. The checks run live only if something waits for their
 * findings, or if the run has a duration, which may be too long to check at its end. Otherwise they read the spools at
 * the end, unless the scenario expects a violation: the trace of such a run is checked anyway.
 */
export function getHeadlessSettings(
  run: Pick<ScenarioRunOptions, 'stopAtFinding' | 'endAfterFindingMs' | 'windows' | 'forMs'> &
    Partial<Pick<ScenarioRunOptions, 'scenario'>> = {},
  checked = true,
): Pick<ClusterConfig, 'unwatched' | 'checked'> {
  const isLive =
    run.stopAtFinding === true || (run.endAfterFindingMs ?? run.windows ?? run.forMs) !== undefined;
  const expectsViolation = run.scenario?.expect.some(({ finding }) => finding !== undefined) === true;
  return { unwatched: true, checked: checked && (isLive || (!expectsViolation && 'at-end')) };
}

interface RecordedRun {
  performed: StepsOutcome;
  verdict: ClusterRunResult['verdict'];
  endedAtFinding: boolean;
  /** Resolves when the final trace can be read. */
  written: Promise<unknown>;
  /** Resolves when the trace is synced to disk and the spools are removed. */
  stopped: Promise<unknown>;
}

/**
 * Performs and stops the run. For a `checked` run, it resolves when the checks end, so that the processes of the evaluation can start
 * on the core that the checker has left. The caller must then await `stopped`.
 */
async function record(
  run: ScenarioRunOptions,
  checked: boolean,
  onUp?: (cluster: RunningCluster) => void,
): Promise<RecordedRun> {
  assertPlatformSupportsScenario(run.scenario, undefined, getSystem(run.header.system?.id));
  const live = new AwaitableClusterState();
  const failed = new AbortController();
  let recordingError: string | undefined;
  let limit: string | undefined;
  let frozen: Promise<unknown> | undefined;
  const found = new AbortController();
  let foundTimer: AwakeTimer | undefined;
  const written = Promise.withResolvers<undefined>();
  const judged = Promise.withResolvers<Pick<ClusterRunResult, 'verdict'>>();
  const cluster = await Cluster.start(
    { ...toClusterConfig(run, run.traceFile), ...getHeadlessSettings(run, checked) },
    {
      limitReached: (reason) => {
        limit = `The run was stopped: ${reason}.`;
        failed.abort();
      },
      stoppedAt: ({ rule, text }, done) => {
        limit ??= `The run was stopped at a violation of ${rule}: ${text}`;
        frozen = done;
        failed.abort();
      },
      found: () => {
        if (run.endAfterFindingMs !== undefined)
          foundTimer ??= new AwakeTimer(() => found.abort(), run.endAfterFindingMs).unref();
      },
      followed: (state) => {
        live.take(state);
        run.onState?.(state);
      },
      slept: () => run.onSlept?.(),
      snapshot: (snapshot) => run.onSnapshot?.(snapshot),
      closing: (backlogBytes) => run.onClosing?.(backlogBytes),
      checked: (verdict) => judged.resolve({ verdict }),
      written: () => written.resolve(undefined),
      recordingFailed: (error) => {
        recordingError = error;
        failed.abort();
      },
    },
  );
  cluster.stopsAtFinding = run.stopAtFinding === true;
  const signal = AbortSignal.any([failed.signal, found.signal, ...(run.signal ? [run.signal] : [])]);
  onUp?.(cluster);
  let performed: StepsOutcome | undefined;
  let stepError: unknown;
  const stepsEnded = new AbortController();
  try {
    if (run.onSnapshot !== undefined) cluster.watch(SNAPSHOTS_PER_SECOND);
    run.onStarted?.(cluster);
    const { scenario, source, options, header, forMs, onWait, continuation } = run;
    const soak = forMs === undefined ? {} : { forMs };
    if (continuation !== undefined) {
      const ended = AbortSignal.any([signal, stepsEnded.signal]);
      await (
        await continueFork(continuation, cluster, live, ended)
      ).repeated;
    }
    const resumed = continuation && { isAlreadyRunning: true as const };
    performed = await runSteps(
      { scenario, source, options, seed: header.seed, ...soak, ...resumed, signal, onWait },
      cluster,
      live,
    );
    if (!signal.aborted) await cluster.checked();
  } catch (error) {
    stepError = error;
  }
  stepsEnded.abort();
  // If recording failed in a run with safety checks, the checks can still use the partial trace, so just
  // report the failure as the reason for stopping. A run without checks is used only for timing measurements,
  // which a partial trace would distort, so in that case an error is thrown below.
  if (checked && recordingError !== undefined)
    limit ??= `The run was stopped: ${recordingError.replace(/\.$/, '')}.`;
  const endedAtFinding =
    limit === undefined &&
    found.signal.aborted &&
    performed?.interrupted === true &&
    performed.failure === null;
  if (endedAtFinding) limit = 'The run ended early because of a violation.';
  const reason = stopReason(limit, run.signal?.aborted === true, performed, stepError);
  await frozen;
  run.onStopping?.();
  const stopped = cluster.stop(reason).catch((error: unknown): ClusterRunResult => {
    // If recording failed, that failure is also why the trace cannot be closed. Report the recording error,
    // which is more informative.
    throw recordingError === undefined ? error : new ScenarioFailedError(recordingError, { cause: error });
  });
  const isEvaluated = checked && stepError === undefined;
  const { verdict } = await (isEvaluated ? Promise.race([judged.promise, stopped]) : stopped);
  if (!checked && recordingError !== undefined) throw new ScenarioFailedError(recordingError);
  if (stepError !== undefined) throw stepError;
  if (performed === undefined) throw new Error('the scenario did not run');
  const { blame: _blame, ...unblamed } = performed;
  return {
    performed: limit === undefined ? performed : { ...unblamed, failure: limit },
    verdict,
    endedAtFinding,
    written: Promise.race([written.promise, stopped]),
    stopped,
  };
}

function stopReason(
  limit: string | undefined,
  isStopped: boolean,
  performed: StepsOutcome | undefined,
  error: unknown,
): string {
  if (limit !== undefined) return limit;
  if (isStopped) return performed?.interrupted === false ? 'the scenario finished' : 'stopped by the user';
  if (error instanceof Error) return error.message;
  return performed?.failure ?? 'the scenario finished';
}
