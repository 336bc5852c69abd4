/** Runs `wiped-disk-returns` on any system, and counts the lost writes without the lab's checks. */
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Cluster } from '../../../src-main/cluster/cluster.ts';
import { AwaitableClusterState, findLeader } from '../../../src-main/control/live-state.ts';
import { resolveClusterSetup } from '../../../src-main/scenarios/cluster-setup.ts';
import type { ScenarioResult } from '../../../src-main/scenarios/evaluate-scenario.ts';
import { createRunHeader } from '../../../src-main/scenarios/header.ts';
import { runSteps } from '../../../src-main/scenarios/performing/run-steps.ts';
import { evaluateProcessRun, getOperationTimeoutMs } from '../../../src-main/scenarios/run-scenario.ts';
import { loadBuiltInScenario } from '../../../src-main/scenarios/scenario.ts';
import { findRunSystem } from '../../../src-main/scenarios/system-setup.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';

/** The seed determines the workload's keys. With this one they are all different. */
const SEED = 1;
const SETTLE_MS_MAX = 60_000;

interface Write {
  readonly key: string;
  readonly value: string;
}

interface WipedDiskOutcome {
  readonly result: ScenarioResult;
  /** The number of acknowledged writes whose value the surviving cluster does not return. */
  readonly missing: number;
}

/**
 * Runs the scenario, and reads back every acknowledged write before the cluster stops.
 *
 * @param folder An empty folder for the disks and the trace.
 * @param prepare Called before the scenario's first step.
 */
export async function runWipedDiskReturns(
  systemId: string,
  folder: string,
  prepare?: (cluster: Cluster) => Promise<void>,
): Promise<WipedDiskOutcome> {
  const shipped = loadBuiltInScenario('wiped-disk-returns').scenario;
  // Without its `end` step, the scenario leaves the cluster running.
  const scenario = { ...shipped, steps: shipped.steps.slice(0, -1) };
  const { system, profile, options } = resolveClusterSetup(scenario, { system: systemId });
  const {
    title,
    cluster: { nodes },
  } = scenario;
  const header = createRunHeader({
    title,
    system: await findRunSystem(system),
    profile,
    options,
    nodes,
    seed: SEED,
  });
  const run = {
    scenario,
    header,
    options,
    folder: path.join(folder, 'run'),
    traceFile: path.join(folder, 'run.qlab'),
  };
  const live = new AwaitableClusterState();
  const cluster = await Cluster.start(
    { ...run, operationTimeoutMs: getOperationTimeoutMs(options), checked: true },
    { snapshot: (snapshot) => live.take(snapshot) },
  );
  try {
    cluster.watch(30);
    await prepare?.(cluster);
    const performed = await runSteps({ scenario, options, seed: SEED }, cluster, live);
    if (performed.failure !== null) throw new Error(performed.failure);
    cluster.setWorkload({ ...cluster.workload, clients: 0 });
    // This read queues behind the workload change, so no write is invoked after it.
    const read = async (key: string): Promise<string | null> => {
      const node = findLeader(live.latest);
      const cause = cluster.recordOperator({ kind: 'get', key }, 'scenario');
      const { outcome, value, error } = await cluster.call({ call: 'get', key }, cause, node);
      if (outcome !== 'ok') throw new Error(`Could not read ${key}: ${error}`);
      return value;
    };
    await read('last');
    let missing = 0;
    const writes = await readAcknowledgedWrites(run.traceFile);
    if (new Set(writes.map(({ key }) => key)).size < writes.length)
      throw new Error('A key was written twice.');
    for (const { key, value } of writes) if ((await read(key)) !== value) missing++;
    const { verdict } = await cluster.stop('the keys were read');
    return {
      result: await evaluateProcessRun(run, performed, verdict),
      missing,
    };
  } finally {
    await cluster.stop('the test ended');
  }
}

/** Waits until the trace has the read of the key `last` and no open operation, then lists what the clients wrote. */
async function readAcknowledgedWrites(traceFile: string): Promise<Write[]> {
  const database = openDatabase(traceFile, { readonly: true });
  try {
    const isSettled = database
      .prepare("SELECT max(op_key = 'last') AND NOT max(outcome = 'open') FROM operation")
      .pluck();
    for (const untilMs = Date.now() + SETTLE_MS_MAX; isSettled.get() !== 1; await setTimeout(50))
      if (Date.now() > untilMs) throw new Error('Some operations never completed.');
    return database
      .prepare("SELECT op_key AS key, value FROM operation WHERE call = 'put' AND outcome = 'ok'")
      .all() as Write[];
  } finally {
    database.close();
  }
}
