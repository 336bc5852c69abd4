/**
 * Runs a scenario in the simulation and evaluates the result. The same seed always produces the same trace.
 */
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import type { CheckProgress, TraceCheckResult } from '../checks/model/verdict.ts';
import { parseProtocolId } from '../consensus/protocols.ts';
import { auditDisks } from '../checks/disks/audit.ts';
import { readAckTimesAndElectionTerms } from '../checks/disks/run-activity.ts';
import { toRunVerdict } from '../checks/model/run-verdict.ts';
import { checkTrace } from '../checks/trace/check-trace.ts';
import { createScratchFolder } from '../runtime/scratch.ts';
import { tryRemoveFolder } from '../runtime/busy-files.ts';
import { WorkKeptError } from '../runtime/finished-work.ts';
import type { MultiGroupSimulation } from '../simulation/groups/multi-group-simulation.ts';
import { SimulatedEventSpoolWriter } from '../simulation/spools.ts';
import { storeGroupOverview } from '../trace/group-rows.ts';
import type { TraceEvent } from '../trace/model/events.ts';
import type { GroupOverview } from '../trace/model/groups.ts';
import type { TraceBuildProgress } from '../trace/recorder/trace-builder.ts';
import { TraceRecording } from '../trace/recorder/recording.ts';
import { RUN_FOLDERS } from '../trace/run-files.ts';
import { countWriteLosses, type WriteLosses } from './check-finished-run.ts';
import { addViolations, checkGroups, chooseGroupToOpen } from './check-groups.ts';
import { sumGroupTotals, type GroupTotals } from './group-totals.ts';
import { createInitialNodeIds } from './language/names.ts';
import { evaluateScenario, type ScenarioResult } from './evaluate-scenario.ts';
import type { StepsOutcome } from './performing/run-steps.ts';
import type { ScenarioRunOptions } from './run-scenario.ts';
import type { Scenario } from './scenario.ts';
import { VirtualTimeScenarioRun, type VirtualTimeScenarioPlan } from './virtual-run.ts';

/** Progress of the work that follows the last step: writing the trace and checking it. */
export interface TraceFinalizationProgress {
  readonly phase: TraceBuildProgress['phase'] | CheckProgress['phase'];
  /** The fraction of the phase that is done, if known. */
  readonly share?: number;
}

export type SimulatedRunOptions = Pick<
  ScenarioRunOptions,
  'scenario' | 'source' | 'header' | 'options' | 'bug' | 'folder' | 'traceFile' | 'signal' | 'onChecked'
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
  run: Omit<SimulatedRunOptions, 'folder' | 'traceFile'>,
  use: (recorded: SimulatedTrace) => Promise<Result>,
  place: { readonly traceFile?: string | undefined; readonly scratch?: string | undefined } = {},
): Promise<Result> {
  const { folder, remove } = createScratchFolder('simulation', place.scratch);
  try {
    const traceFile = place.traceFile ?? path.join(folder, 'run.qlab');
    return await use(await recordSimulatedScenario({ ...run, folder, traceFile }));
  } finally {
    remove();
  }
}

/**
 * Simulates a scenario and writes its trace. Rejects if the trace cannot be written, or with a RangeError if
 * a fork is invalid.
 */
export async function recordSimulatedScenario(run: SimulatedRunOptions): Promise<SimulatedTrace> {
  const spoolFolder = path.join(run.folder, RUN_FOLDERS.spool);
  try {
    const first = await simulate(run, spoolFolder, true);
    const { cluster, scenario, performed, reason } = first;
    const opened = cluster.groups && (await openGroup(run, first, cluster.groups));
    const { folder, events } = opened?.pass ?? first;
    const { traceFile } = run;
    const nodes = opened?.overview.groups[opened.overview.selected]?.members ?? run.header.nodes;
    const recording = TraceRecording.make(
      traceFile,
      folder,
      { ...run.header, nodes: [...nodes] },
      {
        onProgress: (made) =>
          run.onProgress?.(
            made.phase === 'writing' ? { phase: made.phase, share: made.events / events } : made,
          ),
      },
    );
    await recording.close('complete', reason).catch((error: unknown) => {
      if (opened && error instanceof WorkKeptError) storeGroupOverview(error.keptFile, opened.overview);
      throw error;
    });
    if (opened) storeGroupOverview(traceFile, opened.overview);
    return { traceFile, scenario, performed, cluster, totals: opened?.totals };
  } finally {
    tryRemoveFolder(spoolFolder);
  }
}

/** One simulation of a scenario, whose events are in the spools in `folder`. */
type SimulationPass = Awaited<ReturnType<VirtualTimeScenarioRun['perform']>> &
  Pick<SimulatedTrace, 'cluster'> & { readonly folder: string; readonly events: number };

async function simulate(
  run: SimulatedRunOptions,
  folder: string,
  checksGroups: boolean,
): Promise<SimulationPass> {
  mkdirSync(folder, { recursive: true });
  const spools = new SimulatedEventSpoolWriter(folder);
  const { header, scenario } = run;
  // The header of a group's trace lists only the members of that group.
  const nodes =
    scenario.cluster.groups === undefined ? header.nodes : createInitialNodeIds(scenario.cluster.nodes);
  const plan = { ...run, nodes, seed: header.seed, protocol: parseProtocolId(header.protocol), checksGroups };
  let events = 0;
  const staged = new VirtualTimeScenarioRun(plan, (event) => {
    events++;
    spools.take(event);
    run.onEvent?.(event);
  });
  const outcome = await staged.perform().finally(() => spools.close());
  return { ...outcome, cluster: staged.cluster, folder, events };
}

/**
 * Checks all groups and selects one. If the first pass recorded another group, the run is simulated again. An
 * interrupted run cannot be repeated, so it keeps the group that was recorded.
 */
async function openGroup(
  run: SimulatedRunOptions,
  first: SimulationPass,
  simulation: MultiGroupSimulation,
): Promise<{ pass: SimulationPass; overview: GroupOverview; totals: GroupTotals }> {
  const checks = checkGroups(simulation);
  const recorded = addViolations(simulation.getOverview(run.group ?? 0), checks);
  const group = run.group ?? chooseGroupToOpen(recorded, checks);
  const isInterrupted = (): boolean => run.signal?.aborted === true;
  let [pass, overview] = [first, recorded];
  if (group !== recorded.selected && !isInterrupted()) {
    const second = await simulate(
      { ...run, group, onStep: undefined, onClusterEvent: undefined },
      path.join(first.folder, 'selected'),
      false,
    );
    if (second.cluster.hash === first.cluster.hash)
      [pass, overview] = [second, { ...recorded, selected: group }];
    else if (!isInterrupted()) throw new Error(`The run could not be repeated to record range ${group}.`);
  }
  return { pass, overview, totals: sumGroupTotals(simulation, overview, checks) };
}

/** Counts the lost writes of a run with one group as its evaluation does, but without starting any process. */
export async function countSimulatedLosses({ traceFile, cluster }: SimulatedTrace): Promise<WriteLosses> {
  const check = await checkTrace(traceFile);
  return countWriteLosses(auditDisks(traceFile, cluster.readDisks()), toRunVerdict(check), check);
}

export function evaluateSimulatedRun(
  run: SimulatedTrace & Pick<ScenarioRunOptions, 'onChecked'> & { readonly check?: TraceCheckResult },
  onChecking?: (progress: CheckProgress) => void,
): Promise<ScenarioResult> {
  const { traceFile, scenario, cluster, totals, check, onChecked } = run;
  const { faults: named, ...performed } = run.performed;
  return evaluateScenario(
    {
      scenario,
      traceFile,
      engine: 'simulation',
      named,
      check,
      onChecking,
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
