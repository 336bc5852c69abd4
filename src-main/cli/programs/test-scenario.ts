/** Translates Maelstrom's flags into a scenario. */
import { stringify } from 'yaml';
import { NODES_MAX, NODES_MIN } from '../../cluster/cluster-config.ts';
import type { UserProgram } from '../../node/node-messages.ts';
import { formatCliCommand } from '../../runtime/command-text.ts';
import { createInitialNodeIds, firstNodeSchema, type FirstNode } from '../../scenarios/language/names.ts';
import { readScenarioText, type BuiltInScenario } from '../../scenarios/scenario.ts';
import { parseChoiceFlag, parseIntegerFlag, UsageError } from '../output.ts';
import { NEMESIS_FAULTS, TEST_DEFAULTS, type TestScenarioFlags } from '../definitions/maelstrom-flags.ts';

type NemesisFault = keyof typeof NEMESIS_FAULTS;

const CLIENTS_MAX = 256;
const SECONDS_MAX = 86_400;
/** How long the healed cluster runs before the final reads. Some programs have election timeouts of 4 s. */
const RECOVERY = '5s';

export function readWorkloadFlag(given: string = TEST_DEFAULTS.workload): UserProgram['workload'] {
  if (given === 'lin-kv' || given === 'echo') return given;
  throw new UsageError(
    `The lab runs the workloads lin-kv and echo, not "${given}". Run other workloads in Maelstrom. To view a history that it recorded, use "${formatCliCommand('trace import')}".`,
  );
}

/** Returns the scenario of a test. Throws {@link UsageError} for an invalid flag. */
export function createTestScenario(given: TestScenarioFlags, programName: string): BuiltInScenario {
  const flags = { ...TEST_DEFAULTS, ...given };
  const workload = readWorkloadFlag(flags.workload);
  const cluster = readNodes(flags);
  const clients = readConcurrency(flags.concurrency, cluster.nodes);
  const perSecond = Number(flags.rate) === 0 ? 0 : parseNumberFlag('--rate', flags.rate, 0.1, 100_000);
  const keys = parseIntegerFlag('--key-count', flags.keyCount, 1, 1_000);
  const latencyMs = parseIntegerFlag('--latency', flags.latency, 0, 60_000);
  const limitMs = 1_000 * parseNumberFlag('--time-limit', flags.timeLimit, 0.1, SECONDS_MAX);
  const intervalMs = 1_000 * parseNumberFlag('--nemesis-interval', flags.nemesisInterval, 0.1, SECONDS_MAX);
  const faults = readFaults(flags.nemesis);
  const by = toDelay(latencyMs, flags.latencyDist);
  const text = stringify({
    format: 'quorum-lab/scenario',
    version: 1,
    title: `${workload} test of ${programName.slice(0, 80)}`,
    cluster: { ...cluster, system: 'program', profile: 'workshop', awaitLeader: false },
    engines: ['process'],
    ...(perSecond > 0 && { workload: { clients, perSecond, keys, readRatio: 0.5 } }),
    patience: toDuration(workload === 'echo' ? 5_000 : Math.max(1_000, 10 * latencyMs)),
    steps: [
      ...(latencyMs > 0 && cluster.nodes > 1 ? [{ delay: { on: 'all', by } }] : []),
      ...(faults.length > 0 ? [createNemesisStep(faults, intervalMs, limitMs)] : []),
      { after: faults.length > 0 ? RECOVERY : toDuration(limitMs), end: 'run' },
    ],
    expect: [
      { noFinding: true },
      ...(perSecond > 0 ? [{ acknowledged: 1 }] : []),
      ...(flags.availability === undefined ? [] : [{ acknowledged: readAvailability(flags.availability) }]),
    ],
  });
  return { name: 'test', ...readScenarioText('the scenario of this test', text) };
}

/** On average a fault lasts one interval, and its kind returns one interval later. The nemesis heals all at its end. */
function createNemesisStep(faults: readonly NemesisFault[], intervalMs: number, limitMs: number): object {
  const calmMs = Math.min(intervalMs / 2, limitMs / 4);
  const range = (min: number, max: number): object => ({
    min: toDuration(min * intervalMs),
    max: toDuration(max * intervalMs),
  });
  return {
    after: toDuration(calmMs),
    nemesis: {
      for: toDuration(limitMs - calmMs),
      every: range(1.6 / faults.length, 2.4 / faults.length),
      lasting: range(0.5, 1.5),
      atOnce: faults.length,
      weights: Object.fromEntries(faults.flatMap((fault) => Object.entries(NEMESIS_FAULTS[fault]))),
      stable: 'healed',
    },
  };
}

function readNodes({ nodes, nodeCount }: { nodes: string; nodeCount?: string }): {
  nodes: number;
  firstNode: FirstNode;
} {
  if (nodeCount !== undefined)
    return { nodes: parseIntegerFlag('--node-count', nodeCount, NODES_MIN, NODES_MAX), firstNode: 'n0' };
  const names = splitList(nodes);
  const firstNode = firstNodeSchema.safeParse(names[0]).data;
  if (
    firstNode === undefined ||
    names.length > NODES_MAX ||
    names.join() !== createInitialNodeIds(names.length, firstNode).join()
  )
    throw new UsageError(
      `--nodes must list up to ${NODES_MAX} consecutive names from n0 or n1, such as n1,n2,n3, not "${nodes}". For a number of nodes, use --node-count.`,
    );
  return { nodes: names.length, firstNode };
}

function readConcurrency(text: string, nodes: number): number {
  const [, number, perNode] = /^(\d+)(n)?$/.exec(text) ?? [];
  const clients = Number(number) * (perNode === undefined ? 1 : nodes);
  if (clients >= 1 && clients <= CLIENTS_MAX) return clients;
  throw new UsageError(
    `--concurrency must give 1 to ${CLIENTS_MAX} clients, as a number such as 10 or as a multiple of the nodes such as 2n, not "${text}".`,
  );
}

function readFaults(text = ''): NemesisFault[] {
  const known = Object.keys(NEMESIS_FAULTS) as NemesisFault[];
  return [...new Set(splitList(text))].map((word) => parseChoiceFlag('--nemesis', known, word));
}

function readAvailability(text: string): string {
  const share = text === 'total' ? 1 : parseNumberFlag('--availability', text, 0, 1, ' or total');
  return `${Number((100 * share).toFixed(4))}%`;
}

function toDelay(meanMs: number, distribution: string): string | object {
  const mean = toDuration(meanMs);
  return {
    constant: mean,
    uniform: { uniform: { min: '0ms', max: toDuration(2 * meanMs) } },
    exponential: { exponential: { mean } },
  }[parseChoiceFlag('--latency-dist', ['constant', 'uniform', 'exponential'], distribution)];
}

function parseNumberFlag(name: string, text: string, min: number, max: number, alternative = ''): number {
  const value = Number(text);
  if (/^\d*\.?\d+$/.test(text) && value >= min && value <= max) return value;
  throw new UsageError(`${name} must be a number from ${min} to ${max}${alternative}, not "${text}".`);
}

function splitList(text: string): string[] {
  return text.split(/[\s,]+/).filter((word) => word !== '');
}

function toDuration(ms: number): string {
  return ms % 1_000 === 0 ? `${ms / 1_000}s` : `${Math.round(ms)}ms`;
}
