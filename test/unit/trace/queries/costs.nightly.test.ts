/** Checks the `costs` query against independent counts and against the measures of experiments. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { resolveBasicPaxosOptions } from '../../../../src-main/consensus/basic-paxos/options.ts';
import { resolvePaxosOptions } from '../../../../src-main/consensus/paxos/options.ts';
import { readMeasuresFromTrace } from '../../../../src-main/experiments/measures/from-trace.ts';
import { planScenarioRun } from '../../../../src-main/scenarios/planning/plan-scenario-run.ts';
import { withSimulatedTrace } from '../../../../src-main/scenarios/run-simulated.ts';
import { parseScenario } from '../../../../src-main/scenarios/scenario.ts';
import type { Schedule } from '../../../../src-main/simulation/schedule/schedule.ts';
import { writeSimulatedTrace } from '../../../../src-main/simulation/write-trace.ts';
import type { ConsensusCosts } from '../../../../src-main/trace/model/queries/run-metrics.ts';
import { openTrace } from '../../../../src-main/trace/reader/open.ts';
import { TraceRecording } from '../../../../src-main/trace/recorder/recording.ts';
import { openDatabase } from '../../../../src-main/trace/sqlite.ts';
import { scenarioOf } from '../../scenarios/given-logs/scenario-text.ts';
import {
  eventsOf,
  createFaultAction,
  MS,
  plainSchedule,
  runWithTrace,
  writer,
  type Plan,
  type TracedRun,
} from '../../simulation/plain-schedule.ts';
import { elect, replicate, sampleHeader, SampleRun, startNode } from '../sample-run.ts';

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-costs-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const PROTOCOLS = ['raft', 'paxos'] as const;

function scheduleOf(protocol: (typeof PROTOCOLS)[number], plan: Plan): Schedule {
  const plain = plainSchedule(plan);
  if (protocol === 'raft') return plain;
  const options = resolvePaxosOptions({ electionTimeoutMs: { min: 150, max: 300 }, heartbeatMs: 50 });
  return { ...plain, protocol, options };
}

/** True for a message that carries or acknowledges entries. This is independent of the code under test. */
function isOfEntries(type: string, body: object): boolean {
  if (type === 'Accept' || type === 'Accepted') return true;
  const { entries, matchIndex, prevLogIndex } = body as Readonly<Record<string, unknown>>;
  if (type === 'AppendEntries') return (entries as { count: number }).count > 0;
  return type === 'AppendEntriesReply' && matchIndex !== prevLogIndex;
}

/** Counts how often a node accepted a slot while the slot just below it was empty. */
function gapsIn(watched: TracedRun): number {
  const highest = new Map<string, number>();
  let gaps = 0;
  for (const event of watched.trace) {
    if (event.kind !== 'accept' && event.kind !== 'choose') continue;
    const before = highest.get(event.source) ?? 0;
    if (event.kind === 'accept' && event.first > before + 1) gaps++;
    highest.set(event.source, Math.max(before, event.last));
  }
  return gaps;
}

/** Maps each metric of the `costs` query to the name of the corresponding experiment measure. */
const MEASURED = {
  messages: 'messagesPerCommand',
  bytes: 'bytesPerCommand',
  syncs: 'syncsPerCommand',
  roundTrips: 'commitRoundTrips',
  changeMessages: 'messagesPerLeaderChange',
  changeBytes: 'bytesPerLeaderChange',
  slotsRecovered: 'slotsRecovered',
  noOps: 'noOps',
} as const satisfies Record<keyof ConsensusCosts, string>;

async function costsOf(schedule: Schedule): Promise<{ costs: ConsensusCosts; file: string }> {
  const file = path.join(mkdtempSync(path.join(folder, 'run-')), 'run.qlab');
  const { protocol, options, voters } = schedule;
  await writeSimulatedTrace(schedule, file, { ...sampleHeader([...voters]), protocol, options });
  return { costs: costsIn(file), file };
}

function costsIn(file: string): ConsensusCosts {
  const trace = openTrace(file);
  try {
    return trace.query('costs', {});
  } finally {
    trace.close();
  }
}

/**
 * Records a run in which the nodes start from another run's disks and n1 replicates four entries to both
 * followers. Returns the trace file.
 */
async function goingOnFrom(applied: Readonly<Record<string, number>>): Promise<string> {
  const place = mkdtempSync(path.join(folder, 'run-'));
  const run = new SampleRun(place);
  const last = Math.max(...Object.values(applied));
  run.record('lab', { kind: 'run-started', nodes: Object.keys(applied) });
  for (const [node, to] of Object.entries(applied)) startNode(run, node, 1, 1, last, to);
  elect(run.at(150), 'n1', 'n2', 2, 1);
  for (const [node, from] of Object.entries(applied))
    if (from < last) run.at(200).record(node, { kind: 'commit', from, to: last, hash: 1 });
  for (let at = 1; at <= 4; at++) replicate(run.at(200 + 20 * at), 'n1', ['n2', 'n3'], 2, last + at);
  run.at(400).record('lab', { kind: 'run-stopped', reason: 'over' });
  run.close();
  const file = path.join(place, 'run.qlab');
  await TraceRecording.make(file, run.spoolFolder, sampleHeader()).close('complete', 'over');
  return file;
}

describe('The cost of consensus', () => {
  it.each(PROTOCOLS.flatMap((protocol) => [3, 5].map((nodes) => ({ protocol, nodes }))))(
    'is 2(N - 1) messages, one round trip and N fsyncs per command for $protocol with one client and $nodes nodes',
    async ({ protocol, nodes }) => {
      const schedule = scheduleOf(protocol, { nodes, clients: [writer('c1', 30)] });
      const { costs } = await costsOf(schedule);
      expect(costs).toMatchObject({ messages: 2 * (nodes - 1), roundTrips: 1, syncs: nodes });
      // A new Raft leader first appends a no-op entry.
      expect(costs).toMatchObject({ noOps: protocol === 'raft' ? 1 : 0, slotsRecovered: 0 });
      expect(costs).toMatchObject({ changeMessages: null, changeBytes: null });
      const sent = eventsOf(runWithTrace(schedule), 'send').filter(({ type, body }) =>
        isOfEntries(type, body),
      );
      expect(sent).toHaveLength(2 * (nodes - 1) * (30 + (costs.noOps ?? 0)));
      expect(costs.bytes).toBeCloseTo(
        sent.reduce((sum, { bytes }) => sum + bytes, 0) / (30 + (costs.noOps ?? 0)),
        6,
      );
    },
  );

  it.each(PROTOCOLS)(
    'includes the failover after a crash in %s, and matches the measures of experiments',
    async (protocol) => {
      const schedule = scheduleOf(protocol, {
        clients: ['c1', 'c2', 'c3'].map((id) => writer(id, 60, 15)),
        actions: [createFaultAction(1_000 * MS, { type: 'kill', node: '@0' })],
        environment: {
          links: { delayNs: { min: 1 * MS, max: 9 * MS }, loss: 0.1, duplicate: 0, straggle: 0 },
        },
        untilMs: 3_000,
      });
      const { costs, file } = await costsOf(schedule);
      const watched = runWithTrace(schedule);
      const killedNs = eventsOf(watched, 'fault-started')[0]?.atNs ?? Infinity;
      const won = eventsOf(watched, 'role').find(({ to, atNs }) => to === 'leader' && atNs > killedNs);
      const after = eventsOf(watched, 'send').filter(({ atNs }) => atNs >= killedNs);
      const change = after.filter(
        ({ type, term }) => /Vote|^Prepare$|^Promise$|^Reject$/.test(type) && term <= (won?.term ?? 0),
      );
      expect(change.length).toBeGreaterThan(1);
      expect(costs.changeMessages).toBe(change.length);
      expect(costs.changeBytes).toBe(change.reduce((sum, { bytes }) => sum + bytes, 0));

      const again = eventsOf(watched, 'accept').filter(
        ({ source, term, ballot }) => ballot > term && source === won?.source,
      );
      const slots = again.reduce((sum, { first, last }) => sum + last - first + 1, 0);
      expect(costs.slotsRecovered).toBe(slots);
      if (protocol === 'paxos') expect(slots).toBeGreaterThan(0);

      const trace = openDatabase(file, { readonly: true });
      const measured = readMeasuresFromTrace(trace, [...Object.values(MEASURED), 'logGaps']);
      trace.close();
      for (const [figure, measure] of Object.entries(MEASURED))
        expect(costs[figure as keyof ConsensusCosts], measure).toBeCloseTo(Number(measured[measure]), 6);
      // Raft never leaves a gap in its log. In Paxos, a slot can be accepted before the one below it.
      expect(measured['logGaps']).toBe(gapsIn(watched));
      expect(gapsIn(watched) > 0).toBe(protocol === 'paxos');
    },
  );
});

describe('The cost of basic Paxos', () => {
  it('includes promises for every command, and matches the measures of experiments', async () => {
    const options = resolveBasicPaxosOptions({ electionTimeoutMs: { min: 150, max: 300 }, heartbeatMs: 50 });
    const plan = { nodes: 3, clients: [writer('c1', 30)] };
    const alone = { ...plainSchedule(plan), protocol: 'basic-paxos', options } as const;
    expect((await costsOf(alone)).costs).toMatchObject({ messages: 10, roundTrips: 2, syncs: 6, noOps: 0 });

    const rivals = plainSchedule({
      clients: ['c1', 'c2', 'c3'].map((id) => writer(id, 60, 15)),
      actions: [createFaultAction(1_000 * MS, { type: 'kill', node: 'n1' })],
      untilMs: 3_000,
    });
    const { costs, file } = await costsOf({ ...rivals, protocol: 'basic-paxos', options });
    const { changeMessages: _, changeBytes: __, ...measures } = MEASURED;
    const trace = openDatabase(file, { readonly: true });
    const measured = readMeasuresFromTrace(trace, Object.values(measures));
    trace.close();
    for (const [figure, measure] of Object.entries(measures))
      expect(costs[figure as keyof ConsensusCosts], measure).toBeCloseTo(Number(measured[measure]), 6);
    expect(costs.slotsRecovered).toBeGreaterThan(0);
    expect(costs).toMatchObject({ changeMessages: null, changeBytes: null });
  });
});

describe('The costs of a run', () => {
  it('exclude the entries that a fork inherited, even if a lagging node commits them again', async () => {
    for (const n3 of [405, 1, 0]) {
      const file = await goingOnFrom({ n1: 405, n2: 405, n3 });
      const cost = { messages: 4, bytes: 400, syncs: 2 };
      expect(costsIn(file), `n3 starts at ${n3}`).toMatchObject(cost);
      // Delete the client events to imitate an external trace. Costs are then computed per log entry instead
      // of per operation.
      const database = openDatabase(file);
      database.exec("DELETE FROM event WHERE kind IN ('invoke', 'complete')");
      database.close();
      expect(costsIn(file), `n3 starts at ${n3}, without clients`).toMatchObject(cost);
    }
  });

  it('are unknown if events were discarded', async () => {
    const schedule = plainSchedule({ actions: [createFaultAction(700 * MS, { type: 'kill', node: '@0' })] });
    const { costs, file } = await costsOf(schedule);
    expect(Object.values(costs)).not.toContain(null);
    const database = openDatabase(file);
    database.exec(`INSERT INTO event (source, incarnation, seq, at_ns, step, kind, body)
      VALUES ('recorder', 1, 1, 0, 0, 'forgotten', '{"kind":"forgotten","fromNs":0,"toNs":1000000}')`);
    database.close();
    expect(new Set(Object.values(costsIn(file)))).toEqual(new Set([null]));
  });

  it('are computed for a long run without parsing the body of each entry', async () => {
    const file = await goingOnFrom({ n1: 0, n2: 0, n3: 0 });
    const database = openDatabase(file);
    // Build a single-node trace in which every fourth disk write saves only a promise, giving three fsyncs
    // per two commands.
    database.exec(`DELETE FROM event WHERE kind IN ('append', 'complete', 'persist-begun');
      WITH RECURSIVE write (at) AS (SELECT 1 UNION ALL SELECT at + 1 FROM write WHERE at < 160000),
      told (place, kind) AS (VALUES (1, 'append'), (2, 'persist-begun'), (3, 'complete'))
      INSERT INTO event (source, incarnation, seq, at_ns, step, kind, body)
      SELECT 'n9', 1, 3 * at + place, 1000 * at + place, at, kind,
        iif(kind = 'append', 'no JSON, but "data":""', json_object('kind', kind, 'outcome', 'ok'))
      FROM write, told WHERE iif(kind = 'append', at % 4 > 0, kind = 'persist-begun' OR at % 2);
      UPDATE run SET duration_ns = 160001000`);
    database.close();
    expect(costsIn(file).syncs).toBeCloseTo(1.5, 2);
  });
});

describe('The cost of consensus after given logs', () => {
  const LOG = [1, 1, 2, 3];
  const ELECTION = [{ campaign: 'n2' }, { wait: 'n2 is leader' }, { after: '1s', say: 'Elected' }];
  const WRITES = [1, 2, 3].map((value) => ({ after: '100ms', put: { key: 'x', value, outcome: 'ok' } }));

  function record(steps: readonly object[]) {
    const text = scenarioOf([LOG, LOG, LOG], [...steps, { after: '1s', end: 'run' }]);
    const plan = planScenarioRun(parseScenario('t.yaml', text), { seed: 1, text });
    return withSimulatedTrace(plan, async ({ traceFile }) => {
      const trace = openDatabase(traceFile, { readonly: true });
      const measured = readMeasuresFromTrace(trace, Object.values(MEASURED));
      trace.close();
      return { costs: costsIn(traceFile), measured };
    });
  }

  it('leaves out their history, as the measures of experiments do', async () => {
    const { costs, measured } = await record([...ELECTION, ...WRITES]);
    expect(costs).toMatchObject({ messages: 4, roundTrips: 1, syncs: 3, noOps: 0 });
    for (const [cost, measure] of Object.entries(MEASURED))
      expect(costs[cost as keyof ConsensusCosts], measure).toBe(measured[measure]);
  });

  it('is unknown if only the history committed entries', async () => {
    expect((await record(ELECTION)).costs).toMatchObject({ messages: null, bytes: null, syncs: null });
  });
});
