import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { parseExperiment } from '../../../../src-main/experiments/trials/experiment.ts';
import { recordSimulatedTrial } from '../../../../src-main/experiments/trials/simulated-trial.ts';
import { loadWritesAnswer } from '../../../../src-main/explain/slowdowns/load-writes-answer.ts';
import { layOutWaterfall } from '../../../../src-main/explain/writes/waterfall.ts';
import { withTraceQueries } from '../../../../src-main/trace/reader/open.ts';
import { checkRelations } from '../../../load/check-relations.ts';
import { compareRoutes } from '../../../load/compare-routes.ts';
import { isRight, judgeGeneratedLoad } from '../../../load/generate-load.ts';
import { callCli } from '../../../support/call-cli.ts';
import { Comparisons } from '../../../twins/twin.ts';
import { sized } from '../../../support/full-size.ts';

let folder: string;
let files = 0;
beforeAll(() => (folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-load-'))));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const createPath = (extension = '') => path.join(folder, `${++files}${extension}`);
const toText = (format, fields) =>
  stringify({ format: `quorum-lab/${format}`, version: 1, title: 'Load', ...fields });
const toExperiment = (fields) =>
  toText('experiment', { trials: 2, quantiles: [50], traces: 'none', ...fields });
const toOneLine = (text) => text.replace(/\s+/g, ' ');

function writeFile(text) {
  const file = createPath('.yaml');
  writeFileSync(file, text);
  return file;
}

async function runExperiment(fields, ...flags) {
  const command = ['experiment', writeFile(toExperiment(fields)), '--out', createPath()];
  const { stdout } = await callCli(...command, ...flags);
  return { text: toOneLine(stdout), rows: JSON.parse((await callCli(...command, '--json')).stdout).points };
}

async function runScenario(fields) {
  const trace = createPath('.qlab');
  const file = writeFile(toText('scenario', fields));
  const { stdout } = await callCli('run', file, '--engine', 'simulation', '--seed', '1', '--trace', trace);
  return {
    file,
    trace,
    text: toOneLine(stdout),
    diagnosis: JSON.parse((await callCli('diagnose', trace, '--json')).stdout),
  };
}

const cluster = { nodes: 3, profile: 'etcd' };
const end = (after) => ({ after, end: 'run' });
const delay = (by) => ({ delay: { on: 'all', by } });
const inZones = (roundTrip) => ({
  ...cluster,
  zones: {
    nodes: { a: 1, b: 1, c: 1 },
    roundTrips: { a: { b: roundTrip, c: roundTrip }, b: { c: roundTrip } },
    clients: 'a',
  },
});
const farAway = (roundTrip, workload) => ({
  cluster: inZones(roundTrip),
  workload: { perSecond: 50, ...workload },
  steps: [{ transfer: 'n2' }, end('20s')],
});
const noQuorum = {
  cluster: { ...cluster, options: { checkQuorum: false, preVote: true } },
  workload: { perSecond: 50 },
  steps: [{ after: '1s', pause: 'followers', for: '15s' }, end('25s')],
};

describe('a sweep of the distance', () => {
  const sweep = (workload) => ({
    scenario: farAway('<rtt>', workload),
    grid: { rtt: ['20ms', '50ms', '100ms', '150ms'] },
    measures: ['commitLatency', 'throughput'],
  });

  it('takes two round trips with the clients that its rate implies', async () => {
    const { rows } = await runExperiment(sweep({}));
    for (const [at, ms] of [41, 101, 201, 301].entries())
      expect(Math.abs(rows[at].p50 / ms - 1)).toBeLessThan(0.02);
    expect(rows.filter((row) => row.overload ?? row.latencyParts)).toEqual([]);
  });

  it('says first that eight clients are too few, and compares no overloaded row', async () => {
    const figure = createPath('.svg');
    const { text, rows } = await runExperiment(sweep({ clients: 8 }), '--figure', figure);
    expect(text).toMatch(
      /^The load of 50 writes per second was not sustained with rtt = 100 ms and 150 ms\./,
    );
    expect(text).toContain('Set workload.clients to 32.');
    expect(text).toContain('ranged from 40.7 ms with rtt = 20 ms to 101 ms with rtt = 50 ms');
    expect(text).toMatch(/100ms 39 of 50 not sustained .* 150ms 26 of 50 not sustained/);
    expect(rows.map(({ p50 }) => p50 === null)).toEqual([false, false, true, true]);
    expect(rows[3].latencyParts.answerMs).toBeCloseTo(301, -1);
    expect(rows[3].measures.throughput.p50).toBeCloseTo(26, 0);
    expect(readFileSync(figure, 'utf8')).toContain('was not sustained');
    expect(readFileSync(figure.replace('.svg', '.csv'), 'utf8')).toMatch(
      /Overloaded trials,At least\s[^]*,2,[\d.]+\s*$/,
    );
  });
});

it.each(['2s', '6s'])('finds the capacity of a cluster in trials of %s', async (length) => {
  const { text } = await runExperiment({
    scenario: {
      cluster: { ...cluster, options: { maxEntriesPerMessage: 10, maxInflightMessages: 1 } },
      workload: { perSecond: '<rate>' },
      steps: [delay('10ms'), end(length)],
    },
    grid: { rate: [300, 450, 600] },
    measures: ['writeLatency'],
  });
  expect(text).toMatch(
    /^A load of 450 writes per second was sustained, and 600 was not\. The highest rate reached was 4[678]\d per second\./,
  );
});

it('does not call the lowest rate sustained if it is just above the capacity', async () => {
  const { text } = await runExperiment({
    scenario: {
      cluster: { ...cluster, options: { maxEntriesPerMessage: 1, maxInflightMessages: 1 } },
      workload: { perSecond: '<rate>', clients: 32 },
      steps: [delay('10ms'), end('4s')],
    },
    grid: { rate: [50, 200] },
    measures: ['writeLatency'],
  });
  expect(text).toMatch(
    /^A load of 200 writes per second was not sustained, and the cluster may have been falling behind at 50 per second\. The highest rate reached was 4[678] per second\./,
  );
});

it('counts the operations that a short outage at the end left unsent', async () => {
  const { file, text } = await runScenario({
    cluster,
    workload: { perSecond: 100, clients: 8 },
    steps: [{ after: '2s', kill: 'followers' }, end('505ms')],
  });
  expect(text).toMatch(/\d+ of \d+ sent operations succeeded\./);
  const { stdout } = await callCli('run', file, '--engine', 'simulation', '--seed', '1', '--json');
  const { operations, backlog } = JSON.parse(stdout);
  expect(backlog).toBeUndefined();
  // 2.505 s at 100 per second, from a random offset.
  expect(operations.invoked + operations.unsent).toBeOneOf([250, 251]);
  expect(operations.unsent).toBeOneOf([42, 43]);
});

it('gives the slowest write of a stall, which waited for the cluster and not for a client', async () => {
  const { text } = await runScenario({
    cluster,
    workload: { perSecond: 100, clients: 2 },
    steps: [{ after: '1s', pause: 'leader', for: '200ms' }, end('3s')],
  });
  expect(text).toMatch(/The slowest write took (?:19|20)\d ms\./);
});

it.each([
  ['100000', '32 clients were not clearly faster than 8, so the number of clients is not the limit.'],
  ['100000000', 'The load was sustained with c = 32.'],
])('takes its advice from a sweep of the clients, at %s bytes per second', async (bytes, advice) => {
  const { text } = await runExperiment({
    scenario: {
      cluster,
      workload: { perSecond: 200, valueBytes: 1_000, clients: '<c>' },
      steps: [delay('25ms'), { rate: { on: 'all', bytesPerSecond: Number(bytes) } }, end('3s')],
    },
    grid: { c: [8, 32] },
    measures: ['throughput'],
  });
  expect(text).toContain(advice);
});

it('keeps the latency of an outage whose backlog drains', async () => {
  const { text, rows } = await runExperiment({ scenario: noQuorum, measures: ['writeLatency'] });
  expect(rows[0].overload).toBeUndefined();
  expect(rows[0].p50).toBeGreaterThan(2_400);
  expect(rows[0].p50).toBeLessThan(2_800);
  expect(text).toContain('waiting for a free client');
});

it('says that the load was not sustained in an experiment about something else', async () => {
  const scenario = { cluster, workload: { clients: 1, perSecond: 20 }, steps: [delay('50ms'), end('3s')] };
  expect((await runExperiment({ scenario, measures: ['leaderChanges'] })).text).toMatch(
    /^The load of 20 writes/,
  );
});

it('gives writeLatency the value of commitLatency, and measures reads', async () => {
  const { text, rows } = await runExperiment({
    scenario: {
      cluster: { ...inZones('60ms'), options: { reads: '<reads>' } },
      steps: [
        { transfer: 'n1' },
        { after: '1s', workload: { clients: 1, pause: '2ms to 12ms', readRatio: '<ratio>' } },
        end('3s'),
      ],
    },
    grid: { reads: ['read-index', 'lease'], ratio: [0.5, 1] },
    measures: ['writeLatency', 'commitLatency', 'readLatency'],
  });
  expect(rows.map(({ p50 }) => p50)).toEqual(rows.map(({ measures }) => measures.commitLatency.p50));
  expect(rows.map(({ measures }) => Math.round(measures.readLatency.p50))).toEqual([61, 61, 1, 1]);
  expect(text).toContain('4 of 4 trials gave no value (no write was due in the measured time)');
});

it('refuses a read latency if no row has reads', () => {
  const scenario = { cluster, workload: { clients: 1, pause: '2ms to 12ms' }, steps: [end('1s')] };
  expect(() => parseExperiment('a.yaml', toExperiment({ scenario, measures: ['readLatency'] }))).toThrow(
    'the workload has no reads',
  );
});

describe('one run', () => {
  it('opens with its overload in run, Summary and the report', async () => {
    const { text, diagnosis, trace } = await runScenario(farAway('150ms', { clients: 8 }));
    const { due, sent } = diagnosis.backlog;
    // The transfer comes before the 20 s.
    expect([Math.round(due / 50), sent]).toEqual([20, 535]);
    expect(diagnosis.headline).toBe('The load of 50 writes per second was not sustained');
    expect(text).toContain(
      `${diagnosis.headline}. ${due - sent} of ${due.toLocaleString('en')} operations were due but never sent.`,
    );
    const report = createPath('.md');
    await callCli('report', trace, '--out', report);
    expect(readFileSync(report, 'utf8')).toContain('operations were due but never sent');
  });

  it('keeps an outage as its headline', async () => {
    const { diagnosis } = await runScenario({
      ...noQuorum,
      steps: [{ after: '1s', kill: 'followers' }, end('5s')],
    });
    expect(diagnosis.headline).toContain('leader');
    expect(diagnosis.caveats[0]).toMatch(
      /^The load of 50 writes per second was not sustained: 24\d of 300 operations/,
    );
  });

  it('shows the overload of many groups in the trace of one', async () => {
    const scenario = {
      cluster: { ...cluster, groups: 4 },
      workload: { clients: 2, perSecond: 50 },
      steps: [delay('50ms'), end('5s')],
    };
    const { text, diagnosis } = await runScenario(scenario);
    expect(diagnosis.backlog).toMatchObject({ trend: 'saturated', due: 250 });
    expect(text).toContain(`${250 - diagnosis.backlog.sent} of 250 operations were due but never sent`);
    expect((await runExperiment({ scenario, measures: ['writeLatency'] })).rows[0].overload.due).toBe(250);
  });

  it("adds the clients' queue to a slowdown, and to What if", async () => {
    const steps = [{ after: '2s', ...delay('50ms'), for: '6s' }, end('10s')];
    const { file, text, diagnosis } = await runScenario({
      cluster,
      workload: { clients: 4, perSecond: 100 },
      steps,
    });
    expect(diagnosis.backlog).toBeUndefined();
    expect(diagnosis.slowdowns[0].answerMs).toBeCloseTo(101, 0);
    expect(text).toMatch(/A typical write took 1\.\d+ s instead of/);
    expect(text).toContain(
      'The load was not sustained: the cluster typically answered in 101 ms, and the rest was',
    );
    expect(text).not.toContain('Throughput fell');
    const { stdout } = await callCli('what-if', file, '--nodes', '5', '--trials', '2');
    expect(toOneLine(stdout)).toMatch(/two parts: 3\.6\d s waiting for a free client/);
  });

  it('gets no What if verdict from two overloaded latencies', async () => {
    const scenario = {
      cluster,
      workload: { clients: 4, perSecond: 100 },
      steps: [{ after: '2s', ...delay('50ms') }, end('4s')],
    };
    const { stdout } = await callCli(
      'what-if',
      writeFile(toText('scenario', scenario)),
      '--nodes',
      '5',
      '--trials',
      '4',
      '--json',
    );
    expect(JSON.parse(stdout)).toMatchObject({
      headline: expect.stringMatching(/^The load was not sustained/),
      baseline: { isLowerBound: true },
      changes: [{ verdictText: 'Not compared: load not sustained' }],
    });
  });
});

describe('a trial and the views of its trace', () => {
  async function record(scenario, number = 1) {
    const text = toExperiment({ scenario, measures: ['commitLatency', 'commitLatencyP99'] });
    const trace = createPath('.qlab');
    const { readings } = await recordSimulatedTrial(
      parseExperiment('a.yaml', text),
      { point: 0, number },
      trace,
    );
    return { readings, trace, query: (work) => withTraceQueries(trace, { foreign: false }, work) };
  }

  const late = (step) => [{ after: '2s', ...step }, end('4s')];
  it.each([
    ['a closed loop', { cluster, workload: { clients: 4, pause: '2ms to 12ms' }, steps: [end('1s')] }],
    [
      'a closed loop with a late delay',
      { cluster, workload: { clients: 2, pause: '2ms to 12ms' }, steps: late(delay('30ms')) },
    ],
    [
      'a closed loop without a quorum',
      { cluster, workload: { clients: 2, pause: '2ms to 12ms' }, steps: late({ kill: 'followers' }) },
    ],
    ['a sustained rate', { cluster, workload: { perSecond: 100 }, steps: [delay('100ms'), end('3s')] }],
    ['a sustained rate with reads', farAway('80ms', { readRatio: 0.5 })],
    ['an overload', { cluster, workload: { clients: 1, perSecond: 20 }, steps: [delay('50ms'), end('3s')] }],
    ['a late overload', { cluster, workload: { clients: 2, perSecond: 50 }, steps: late(delay('50ms')) }],
    ['a failover', { cluster, workload: { perSecond: 50 }, steps: late({ kill: 'leader' }) }],
    ['a long outage', noQuorum],
    [
      'a chosen window',
      { ...noQuorum, steps: [{ after: '1s', measure: 'start' }, ...late({ measure: 'stop' })] },
    ],
    ['a timed fault without an end', { ...noQuorum, steps: [{ after: '1s', ...delay('30ms'), for: '1s' }] }],
    ['an outage until the end', { cluster, workload: { perSecond: 50 }, steps: late({ kill: 'followers' }) }],
  ])('agree for %s', async (_, scenario) => {
    const comparisons = new Comparisons();
    for (const number of [1, 2]) {
      const { readings, trace } = await record(scenario, number);
      const values = await compareRoutes(trace, comparisons);
      expect(values).toMatchObject({
        writeLatency: readings.commitLatency,
        writeLatencyP99: readings.commitLatencyP99,
      });
    }
    expect(comparisons.differences).toEqual([]);
    expect(comparisons.count).toBeGreaterThan(1);
  });

  it('show the wait for a client as the first row of the waterfall', async () => {
    const { readings, query } = await record({
      cluster,
      workload: { clients: 1, perSecond: 20 },
      steps: [delay('50ms'), end('3s')],
    });
    const { rows, sentence } = await query(async (ask) =>
      layOutWaterfall(await ask('operationStory', { id: (await loadWritesAnswer(ask)).typicalWrite })),
    );
    expect(rows[0].label).toBe('Waiting for a free client');
    expect(sentence).toMatch(/waiting for a free client$/);
    const totalMs = rows.reduce((sum, row) => sum + (row.isOnPath ? Number.parseFloat(row.text) : 0), 0);
    expect(totalMs).toBeCloseTo(readings.commitLatencyQueued + readings.commitLatencyAnswer, 0);
  });
});

it.each([1, 2, 3, 4])('gives the generated experiment %d its computed latency, or marks it', async (seed) => {
  expect((await judgeGeneratedLoad(seed)).filter((row) => !isRight(row))).toEqual([]);
});

it.each(sized([2], [1, 2, 3]))(
  'changes no measure of the generated scenario %d with a harmless step',
  async (seed) => {
    const comparisons = new Comparisons();
    await checkRelations(seed, folder, comparisons);
    expect(comparisons.differences).toEqual([]);
    expect(comparisons.count).toBeGreaterThan(30);
  },
);
