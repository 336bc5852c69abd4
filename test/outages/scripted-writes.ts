/**
 * Generates runs with a few faults and a few writes by hand, some of them to nodes that are isolated or down. The
 * judge repeats a run with one more write to every node, which shows whether the cluster could commit at that time.
 */
import { loadSummary } from '../../src-main/explain/summary/load-summary.ts';
import { joinOutages } from '../../src-main/trace/model/outages/join-outages.ts';
import { Random } from '../twins/random.ts';
import { formatScenario, listEvents, queryScenario } from './simulate-scenario.ts';

const PROTOCOLS = ['raft', 'paxos', 'basic-paxos'];
/** A healthy cluster answers a write in a few milliseconds. */
const ANSWER_MS = 30;
/** An outage may include a heartbeat interval in which a write was still on its way to the leader. */
const TOLERANCE_MS = 150;
/** Within this time, some node of a cluster without an outage answers, even if all nodes propose at once. */
const PATIENCE_MS = 600;

interface Script {
  cluster: { nodes: number; profile: string; protocol: string };
  steps: { atMs: number; step: object }[];
  endMs: number;
}

function generateScript(seed: number): Script {
  const random = new Random(seed);
  const cluster = { nodes: random.pick([3, 3, 5]), profile: 'raft-paper', protocol: PROTOCOLS[seed % 3]! };
  const nodes = listNodes(cluster);
  const steps: Script['steps'] = [];
  const write = (atMs: number, target: object) =>
    steps.push({ atMs, step: { put: { key: `k${steps.length}`, value: 1, awaited: false, ...target } } });
  let atMs = 100;
  write(atMs, {});
  for (let episode = random.integer(1, 3); episode > 0; episode--) {
    atMs += random.integer(400, 1_500);
    const struck = [...new Set(Array.from({ length: random.integer(1, 3) }, () => random.pick(nodes)))];
    const lastMs = random.integer(300, 3_500);
    for (const node of struck) {
      const kind = random.pick(['isolate', 'isolate', 'kill', 'pause']);
      const fromMs = atMs + random.pick([0, random.integer(1, 250)]);
      const forMs = random.pick([lastMs, random.integer(50, lastMs)]);
      steps.push({ atMs: fromMs, step: { [kind]: node, for: `${forMs}ms` } });
      if (random.integer(0, 2) > 0)
        write(fromMs + random.integer(1, 50), { node, only: random.integer(0, 2) > 0 });
    }
    for (let count = random.integer(0, 2); count > 0; count--)
      write(atMs + random.integer(1, lastMs + 500), random.pick([{}, { node: random.pick(nodes) }]));
    atMs += lastMs + 250;
  }
  const endMs = atMs + random.pick([-300, 3_000]);
  if (endMs > atMs) write(endMs - 100, {});
  return { cluster, steps, endMs };
}

function listNodes({ nodes }: Script['cluster']): string[] {
  return Array.from({ length: nodes }, (_, index) => `n${index + 1}`);
}

function toScenario({ cluster, steps, endMs }: Script): object {
  const all = [...steps.filter(({ atMs }) => atMs < endMs), { atMs: endMs, step: { end: 'run' } }];
  all.sort((a, b) => a.atMs - b.atMs);
  return {
    cluster,
    steps: all.map(({ atMs, step }, index) => ({
      after: `${atMs - (all[index - 1]?.atMs ?? 0)}ms`,
      ...step,
    })),
  };
}

/** Returns how long the cluster needed to answer any of the writes that were sent to all nodes at that time. */
async function probeMs(script: Script, seed: number, atMs: number): Promise<number> {
  const probes = listNodes(script.cluster).map((node) => ({
    atMs,
    step: { put: { key: 'probe', value: node, node, only: true, awaited: false } },
  }));
  const probed = { ...script, steps: [...script.steps, ...probes], endMs: atMs + PATIENCE_MS };
  const events = await listEvents(toScenario(probed), seed);
  const calls = events.filter((event) => event.kind === 'invoke').filter(({ key }) => key === 'probe');
  const answer = events.find(
    (event) =>
      event.kind === 'complete' &&
      event.outcome === 'ok' &&
      calls.some(({ operation }) => operation === event.operation),
  );
  return answer ? (answer.atNs - calls[0]!.atNs) / 1e6 : Infinity;
}

export interface ScriptJudgement {
  scenario: string;
  outages: number;
  /** Each mistake is undefined if the lab was right. */
  unknownCause: string | undefined;
  falseOutage: string | undefined;
  missedOutage: string | undefined;
}

export async function judgeScriptedWrites(seed: number): Promise<ScriptJudgement> {
  const script = generateScript(seed);
  const { summary, rows, faults, startNs } = await queryScenario(toScenario(script), seed, async (ask) => {
    const all = { fromNs: 0, toNs: Number.MAX_SAFE_INTEGER, limit: 1 };
    const [first] = (await ask('events', { ...all, filter: { kinds: ['invoke'] } })).events;
    return {
      summary: await loadSummary(ask, null),
      rows: (await ask('outages', {})).outages,
      faults: (await ask('faults', {})).faults,
      startNs: first!.event.atNs - script.steps[0]!.atMs * 1e6,
    };
  });
  const toMs = (ns: number | null) => (ns === null ? script.endMs : (ns - startNs) / 1e6);
  const outages = joinOutages(rows, 0).map(({ fromNs, toNs }) => [toMs(fromNs), toMs(toNs)] as const);
  const judgement: ScriptJudgement = {
    scenario: formatScenario(toScenario(script)),
    outages: outages.length,
    unknownCause: summary.incidents.some(
      ({ outage, causes }) => outage !== null && causes.some(({ kind }) => kind === 'unknown'),
    )
      ? summary.headline
      : undefined,
    falseOutage: undefined,
    missedOutage: undefined,
  };
  for (const [fromMs, untilMs] of outages) {
    const atMs = Math.floor(Math.min(untilMs, script.endMs) - TOLERANCE_MS - ANSWER_MS);
    if (atMs > fromMs && (await probeMs(script, seed, atMs)) <= ANSWER_MS)
      judgement.falseOutage = `a write succeeded at ${atMs} ms, in the outage from ${fromMs} to ${untilMs} ms`;
  }
  for (const { fromNs } of faults) {
    const atMs = Math.ceil(toMs(fromNs)) + 20;
    const isQuiet = outages.every(([fromMs, untilMs]) => untilMs < atMs || fromMs > atMs + PATIENCE_MS);
    if (isQuiet && atMs + PATIENCE_MS < script.endMs && (await probeMs(script, seed, atMs)) === Infinity)
      judgement.missedOutage = `no write succeeded at ${atMs} ms, outside every outage`;
  }
  return judgement;
}
