/**
 * Runs a scenario in the simulation and evaluates the result. The same seed always produces the same trace.
 */
import path from 'node:path';
import type { CheckProgress, TraceCheckResult } from '../checks/model/verdict.ts';
import { parseProtocolId } from '../consensus/protocols.ts';
import { auditDisks } from '../checks/disks/audit.ts';
import { readAckTimesAndElectionTerms } from '../checks/disks/run-activity.ts';
import { toRunVerdict } from '../checks/model/run-verdict.ts';
import { checkTrace } from '../checks/trace/check-trace.ts';
import { readProtocolSettings } from '../checks/trace/run-options.ts';
import { createInvariantChecker, type InvariantChecker } from '../checks/model/checks.ts';
import { createScratchFolder } from '../runtime/scratch.ts';
import { WorkKeptError } from '../runtime/finished-work.ts';
import { SimulatedTraceWriter } from '../simulation/simulated-trace-writer.ts';
import { storeGroupOverview } from '../trace/group-rows.ts';
import type { TraceEvent } from '../trace/model/events.ts';
import type { GroupOverview } from '../trace/model/groups.ts';
import { countWriteLosses, type WriteLosses } from './check-finished-run.ts';
import { addViolations, checkGroups, chooseGroupToOpen } from './check-groups.ts';
import { sumGroupTotals, type GroupTotals } from './group-totals.ts';
import { createInitialNodeIds } from './language/names.ts';
import { evaluateScenario, type ScenarioResult } from './evaluate-scenario.ts';
import type { StepsOutcome } from './performing/run-steps.ts';
import type { ScenarioRunOptions } from './run-scenario.ts';
import type { Scenario } from './scenario.ts';
import { VirtualTimeScenarioRun, type VirtualTimeScenarioPlan } from './virtual-run.ts';
import { createFolder } from '../runtime/data-folder.ts';

/** Progress of the work that follows the last step: indexing the trace and checking it. */
export interface TraceFinalizationProgress {
  readonly phase: 'indexing' | CheckProgress['phase'];
  /** The fraction of the phase that is done, if known. */
  readonly share?: number;
}

export type SimulatedRunOptions = Pick<
  ScenarioRunOptions,
  'scenario' | 'source' | 'header' | 'options' | 'bug' | 'traceFile' | 'signal' | 'onChecked'
> &
  Pick<VirtualTimeScenarioPlan, 'forMs' | 'forks' | 'onSimulated' | 'onStep' | 'onClusterEvent'> & {
    /**
     * With many Raft groups, the one whose trace is written. By default, it is the group with the first finding, or
     * else the one with the longest outage.
     */
    readonly group?: number | undefined;
    /** Receives every recorded event. A run with many groups may be simulated twice, and reports both passes. */
    readonly onEvent?: ((event: TraceEvent) => void) | undefined;
    readonly onProgress?: (progress: TraceFinalizationProgress) => void;
  };

/** A simulated run whose trace has been written but not yet evaluated. */
export interface SimulatedTrace {
  readonly traceFile: string;
  /** The last scenario that ran. A fork can replace the original one. */
  readonly scenario: Scenario;
  readonly performed: StepsOutcome;
  readonly cluster: VirtualTimeScenarioRun['cluster'];
  /** Has checked the events of the trace, but is not finished. */
  readonly rules: InvariantChecker;
  /** Set for a run with many Raft groups. */
  readonly totals?: GroupTotals | undefined;
}

/** Simulates a scenario and evaluates it. Rejects if the trace cannot be written. */
export async function runSimulatedScenario(
  run: SimulatedRunOptions,
): Promise<ScenarioResult & { hash: string }> {
  const recorded = await recordSimulatedScenario(run);
  return {
    ...(await evaluateSimulatedRun({ ...recorded, onChecked: run.onChecked }, run.onProgress)),
    hash: recorded.cluster.hash,
  };
}

/**
 * Simulates a scenario in a scratch folder, which is removed when `use` has finished.
 * @param place Set `traceFile` to keep the trace. A caller that may be killed sets `scratch`, the folder's parent.
 */
export async function withSimulatedTrace<Result>(
  run: Omit<SimulatedRunOptions, 'traceFile'>,
  use: (recorded: SimulatedTrace) => Promise<Result>,
  place: { readonly traceFile?: string | undefined; readonly scratch?: string | undefined } = {},
): Promise<Result> {
  const { folder, remove } = createScratchFolder('simulation', place.scratch);
  try {
    const traceFile = place.traceFile ?? path.join(folder, 'run.qlab');
    return await use(await recordSimulatedScenario({ ...run, traceFile }));
  } finally {
    remove();
  }
}

/**
 * Simulates a scenario and writes its trace. Rejects if the trace cannot be written, or with a RangeError if
 * a fork is invalid.
 */
export async function recordSimulatedScenario(run: SimulatedRunOptions): Promise<SimulatedTrace> {
  createFolder(path.dirname(run.traceFile));
  await using first = await simulate(run, true);
  const { cluster, scenario, performed } = first;
  const recorded = { traceFile: run.traceFile, scenario, performed, cluster, rules: first.rules };
  if (cluster.groups === undefined) {
    await finishTrace(run, first);
    return recorded;
  }
  const checks = checkGroups(cluster.groups);
  let overview = addViolations(cluster.groups.getOverview(run.group ?? 0), checks);
  await finishTrace(run, first, overview);
  const group = run.group ?? chooseGroupToOpen(overview, checks);
  // To record another group, the run is simulated again. An interrupted run cannot be repeated, so it keeps its trace.
  const isInterrupted = (): boolean => run.signal?.aborted === true;
  if (group !== overview.selected && !isInterrupted()) {
    await using second = await simulate(
      { ...run, group, onStep: undefined, onClusterEvent: undefined },
      false,
    );
    if (second.cluster.hash === cluster.hash) {
      overview = { ...overview, selected: group };
      recorded.rules = second.rules;
      await finishTrace(run, second, overview);
    } else if (!isInterrupted()) throw new Error(`The run could not be repeated to record range ${group}.`);
  }
  return { ...recorded, totals: sumGroupTotals(cluster.groups, overview, checks) };
}

/** One simulation of a scenario. Disposing of it removes its trace, unless that is finished. */
type SimulationPass = Awaited<ReturnType<VirtualTimeScenarioRun['perform']>> &
  Pick<SimulatedTrace, 'cluster' | 'rules'> &
  AsyncDisposable & { readonly trace: SimulatedTraceWriter };

async function simulate(run: SimulatedRunOptions, checksGroups: boolean): Promise<SimulationPass> {
  const { header, scenario } = run;
  // The header of a group's trace lists only the members of that group.
  const nodes =
    scenario.cluster.groups === undefined ? header.nodes : createInitialNodeIds(scenario.cluster.nodes);
  const onSimulated = (atNs: number): void => {
    trace.throwIfFailed();
    run.onSimulated?.(atNs);
  };
  const protocol = parseProtocolId(header.protocol);
  const plan = { ...run, nodes, seed: header.seed, protocol, checksGroups, onSimulated };
  const staged = new VirtualTimeScenarioRun(plan, (event, payload) => {
    trace.add(event, payload);
    run.onEvent?.(event);
  });
  const { cluster } = staged;
  const members = cluster.groupMembers?.[run.group ?? 0] ?? header.nodes;
  await using owned = new AsyncDisposableStack();
  const trace = owned.use(new SimulatedTraceWriter(run.traceFile, { ...header, nodes: [...members] }));
  const rules = createInvariantChecker({ facts: readProtocolSettings(trace.database) });
  trace.onWritten = (events) => {
    for (const event of events) if (rules.wants(event)) rules.feed(event);
  };
  const outcome = await staged.perform();
  return Object.assign(owned.move(), { ...outcome, cluster, rules, trace });
}

async function finishTrace(
  { traceFile, onProgress }: SimulatedRunOptions,
  { trace, reason }: SimulationPass,
  overview?: GroupOverview,
): Promise<void> {
  onProgress?.({ phase: 'indexing' });
  await trace.finish(reason).catch((error: unknown) => {
    if (overview && error instanceof WorkKeptError) storeGroupOverview(error.keptFile, overview);
    throw error;
  });
  if (overview) storeGroupOverview(traceFile, overview);
}

/** Counts the lost writes of a run with one group as its evaluation does, but without starting any process. */
export async function countSimulatedLosses({
  traceFile,
  cluster,
  rules,
}: SimulatedTrace): Promise<WriteLosses> {
  const check = await checkTrace(traceFile, { fed: rules });
  return countWriteLosses(auditDisks(traceFile, cluster.readDisks()), toRunVerdict(check), check);
}

export async function evaluateSimulatedRun(
  run: SimulatedTrace & Pick<ScenarioRunOptions, 'onChecked'> & { readonly check?: TraceCheckResult },
  onChecking: (progress: CheckProgress) => void = () => undefined,
): Promise<ScenarioResult> {
  const { traceFile, scenario, cluster, totals, onChecked } = run;
  const check = run.check ?? (await checkTrace(traceFile, { fed: run.rules, tell: onChecking }));
  const { faults: named, ...performed } = run.performed;
  return evaluateScenario(
    {
      scenario,
      traceFile,
      engine: 'simulation',
      named,
      check,
      onChecked,
      cluster: totals,
      ...performed,
    },
    () => ({
      ...auditDisks(traceFile, cluster.readDisks(totals?.groups.selected)),
      ...readAckTimesAndElectionTerms(traceFile),
    }),
  );
}
