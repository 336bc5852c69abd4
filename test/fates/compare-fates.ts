/** Compares the fates that the lab derives from a trace with what the nodes really had. */
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { readDisk } from '../../src-main/checks/disks/disk.ts';
import { resolveClusterSetup } from '../../src-main/scenarios/cluster-setup.ts';
import { planScenarioRun } from '../../src-main/scenarios/planning/plan-scenario-run.ts';
import { runScenario } from '../../src-main/scenarios/run-scenario.ts';
import { withSimulatedTrace } from '../../src-main/scenarios/run-simulated.ts';
import { parseScenario } from '../../src-main/scenarios/scenario.ts';
import { FATES, LISTED_FATES_MAX, type WriteFate } from '../../src-main/trace/model/fates/write-fate.ts';
import type { TraceQueryFunction } from '../../src-main/trace/model/queries/query-function.ts';
import { withTraceQueries } from '../../src-main/trace/reader/open.ts';
import { RUN_FOLDERS } from '../../src-main/trace/run-files.ts';
import { Random } from '../twins/random.ts';
import type { FateRun } from './generate-writes.ts';
import { LogOracle } from './log-oracle.ts';
import { getQuorumSize, readQuorums } from '../../src-main/trace/model/quorums.ts';

export interface FateComparison {
  /** The true fate of each write at each time that was compared. */
  readonly fates: string[];
  readonly errors: string[];
}

/** Simulated events of one instant get timestamps that are a few nanoseconds apart. */
export const INSTANT_NS = 500;

export function planFateRun({ protocol, text, seed }: FateRun) {
  const scenario = parseScenario('fates.yaml', text);
  return planScenarioRun(scenario, { text, seed, setup: resolveClusterSetup(scenario, { protocol }) });
}

/** Compares every write at the end, at a random time, and just after two random changes of a log. */
export async function compareWithOracle(run: FateRun): Promise<FateComparison> {
  const planned = planFateRun(run);
  const oracle = new LogOracle(
    getQuorumSize(planned.header.nodes.length, readQuorums(planned.options).commit),
  );
  const stopWatching = oracle.watch(run.protocol);
  const ids: string[] = [];
  const onClusterEvent = (event: { kind: string; call?: string; operation?: string }) => {
    if (event.kind === 'invoke' && event.call !== 'get') ids.push(event.operation!);
  };
  return withSimulatedTrace({ ...planned, onClusterEvent }, ({ traceFile }) => {
    stopWatching();
    return withTraceQueries(traceFile, { foreign: false }, async (ask) => {
      const { durationNs } = await ask('info', {});
      const random = new Random(run.seed);
      const afterChange = () => random.pick(oracle.changes).atNs + INSTANT_NS;
      const result: FateComparison = { fates: [], errors: [] };
      for (const atNs of [random.integer(0, durationNs), afterChange(), afterChange(), durationNs])
        await compareFatesAt(ask, oracle, ids, atNs, planned.options.quorums?.accept, result);
      return result;
    });
  }).finally(stopWatching);
}

export async function compareFatesAt(
  ask: TraceQueryFunction,
  oracle: LogOracle,
  ids: readonly string[],
  atNs: number,
  quorum: number | undefined,
  { fates, errors }: FateComparison,
): Promise<void> {
  const findTruth = oracle.at(atNs);
  const counts = Object.fromEntries(FATES.map((fate) => [fate, 0]));
  for (const write of await readFates(ask, ids, atNs)) {
    const { operation, outcome, fate, nodes, tookEffect } = write;
    const truth = findTruth(operation, outcome === 'ok');
    const wrong = (text: string) => errors.push(`${operation} at ${atNs} ns ${text}`);
    fates.push(truth.fate);
    counts[truth.fate]!++;
    if (fate !== truth.fate) wrong(`is ${truth.fate}, and is said to be ${fate}`);
    else if (nodes.some((node) => !truth.nodes.includes(node))) wrong(`is not on all of ${nodes.join(', ')}`);
    else if (fate === 'committed' && tookEffect === !((oracle.effects.get(operation) ?? Infinity) <= atNs))
      wrong(`is wrongly said to have ${tookEffect ? 'an' : 'no'} effect`);
    else compareDisks(write, oracle, atNs, quorum).forEach(wrong);
  }
  const counted = (await ask('fateCounts', { atNs })).counts;
  if (FATES.some((fate) => counted[fate] !== counts[fate]))
    errors.push(`the counts at ${atNs} ns are ${JSON.stringify(counts)}, not ${JSON.stringify(counted)}`);
}

/** @param quorum The size of a flexible quorum. */
function compareDisks(
  write: WriteFate,
  oracle: LogOracle,
  atNs: number,
  quorum: number | undefined,
): string[] {
  const { entry, nodes, storedOn, mostNodes, mostVoters } = write;
  if (entry === null) return [];
  const { spreads, disks } = oracle.followDisks({ ...entry, id: write.operation }, atNs);
  const counts = spreads.map(({ disks, configuration: { voters, outgoing } }) => {
    const sets = [outgoing, voters].filter((set) => set.length > 0);
    const shares = sets.map(
      (set) => [set.filter((node) => disks.includes(node)).length, set.length] as const,
    );
    const isQuorum = shares.every(([count, all]) => (quorum ? count >= quorum : count * 2 > all));
    return { isQuorum, shares, voters: disks.filter((node) => sets.flat().includes(node)).length };
  });
  const [best] = counts.sort((a, b) => Number(b.isQuorum) - Number(a.isQuorum) || b.voters - a.voters);
  const said = {
    storedOn: nodes.filter((node) => storedOn.includes(node)),
    mostNodes,
    isQuorum: mostVoters?.isQuorum,
    shares: mostVoters?.sets.map(({ counted, voters }) => [counted.length, voters.length]),
  };
  const truth = {
    storedOn: nodes.filter((node) => disks.includes(node)),
    mostNodes: Math.max(0, ...spreads.map(({ disks }) => disks.length)),
    isQuorum: best?.isQuorum,
    shares: best?.shares,
  };
  return isDeepStrictEqual(said, truth) ? [] : [`has ${JSON.stringify(truth)}, not ${JSON.stringify(said)}`];
}

/** Runs real processes in `folder`. A write must be committed exactly if every node has applied an entry with it. */
export async function compareWithDisks(run: FateRun, folder: string): Promise<FateComparison> {
  const planned = planFateRun(run);
  const traceFile = path.join(folder, 'run.qlab');
  const { failure } = await runScenario({ ...planned, folder, traceFile });
  if (failure) throw new Error(`Seed ${run.seed}: ${failure}`);
  const disks = planned.header.nodes.map((node) => {
    const disk = readDisk(path.join(folder, RUN_FOLDERS.nodes, node));
    return new Set(Array.from({ length: disk.applied }, (_, at) => disk.operationAt(at + 1)));
  });
  const writes = await withTraceQueries(traceFile, { foreign: false }, async (ask) => {
    const { operations } = await ask('operations', {
      fromNs: 0,
      toNs: Number.MAX_SAFE_INTEGER,
      limit: 5_000,
    });
    return readFates(
      ask,
      operations.map(({ id }) => id),
    );
  });
  const errors = writes.flatMap(({ operation, fate }) => {
    const count = disks.filter((disk) => disk.has(operation)).length;
    return count === (fate === 'committed' ? disks.length : 0)
      ? []
      : `${operation} is ${fate}, and on ${count} disks`;
  });
  return { fates: writes.map(({ fate }) => fate), errors };
}

async function readFates(
  ask: TraceQueryFunction,
  ids: readonly string[],
  atNs?: number,
): Promise<WriteFate[]> {
  const writes: WriteFate[] = [];
  for (let at = 0; at < ids.length; at += LISTED_FATES_MAX)
    writes.push(...(await ask('fates', { atNs, operations: ids.slice(at, at + LISTED_FATES_MAX) })).writes);
  return writes;
}
