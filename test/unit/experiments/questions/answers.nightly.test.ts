/** Runs ordinary experiments whose first answer used to mislead. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { queryHandlers } from '../../../../src-main/experiments/results/query-handlers.ts';
import { callCli } from '../../../support/call-cli.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'answers-'));
afterAll(() => rmSync(folder, { recursive: true }));
let count = 0;

/** Returns the sentences of the terminal, after checking that the window has the same. */
async function answer(fields, ...flags) {
  const id = `study/${++count}`;
  const file = path.join(folder, `${count}.yaml`);
  const head = {
    format: 'quorum-lab/experiment',
    version: 1,
    title: 'T',
    trials: 4,
    traces: 'none',
  };
  writeFileSync(file, JSON.stringify({ ...head, ...fields }));
  const command = ['experiment', file, '--out', path.join(folder, id)];
  const { stdout, stderr } = await callCli(...command, ...flags);
  const { conclusion, limits, title } = JSON.parse((await callCli(...command, '--json')).stdout);
  const window = await queryHandlers.outcome(folder, { id });
  const [measure] = fields.measures;
  expect([window.conclusions[measure], window.limits[measure]]).toEqual([conclusion, limits]);
  const printed = stdout.replace(/\s+/g, ' ');
  expect(printed).toContain([...conclusion, ...limits.map(({ text }) => text)].join(' '));
  return {
    conclusion,
    title,
    printed,
    hints: stderr.replace(/\s+/g, ' '),
    limits: limits.map((limit) => limit.id),
  };
}

const writeFor = (after, workload, nodes = 3) => ({
  cluster: { nodes },
  workload,
  steps: [{ after, end: 'run' }],
});
const crash = (cluster, ...steps) => ({
  cluster,
  steps: [...steps, { wait: 'leader elected' }, { end: 'run' }],
});

describe('a simulated answer', () => {
  it('claims nothing about the size of values, in the terminal or in a figure', async () => {
    const figure = path.join(folder, 'bytes.svg');
    const scenario = writeFor('100ms', { clients: 2, pause: '2ms to 12ms', valueBytes: '<size>' });
    const fields = { scenario, grid: { size: [16, 65_536] }, measures: ['commitLatency'] };
    const { conclusion, hints } = await answer(fields, '--figure', figure);
    expect(conclusion[0]).toMatch(/^The simulation leaves out the cost of bytes, so it cannot tell/);
    expect(hints).toMatch(/about \d+ seconds\): .* experiment .* --engine process --trials 4 --quantiles 50/);
    expect(readFileSync(figure, 'utf8')).toContain('no time for bytes');
  });

  it('blames the model for a throughput that ignores the size of the cluster', async () => {
    const scenario = writeFor('100ms', { clients: 8 }, '<nodes>');
    const { conclusion, limits } = await answer({
      scenario,
      grid: { nodes: [3, 5, 9] },
      measures: ['throughput'],
    });
    expect(conclusion[0]).toMatch(
      /^The simulation shows (little|no clear) effect of nodes .*, but it leaves out CPU time\.$/,
    );
    expect(limits).toEqual(['cpu-time']);
  });

  it.each([
    ['it can run the experiment', {}, [], {}, true],
    ['the protocol is Paxos', { protocol: 'paxos' }, [], {}, false],
    ['it lacks a step', {}, [{ snapshot: 'all' }], {}, false],
    ['it hides a measure', {}, [], { measures: ['writeLatency', 'commitRoundTrips'] }, false],
    [
      'it cannot vary the option',
      { options: { clientSessions: '<x>' } },
      [],
      { grid: { x: [true, false] } },
      false,
    ],
  ])('decides whether to suggest a real etcd if %s', async (_, cluster, step, fields, isSuggested) => {
    const scenario = {
      cluster: { nodes: 3, profile: 'etcd', ...cluster },
      workload: { perSecond: 20 },
      steps: [{ delay: { on: 'to n1', by: '5ms' } }, ...step, { after: '300ms', end: 'run' }],
    };
    const { limits, hints } = await answer({ scenario, measures: ['writeLatency'], ...fields });
    expect(limits).toContain('leader-clients');
    expect(hints.includes(' --system etcd ')).toBe(isSuggested);
  });

  it.each([
    ['consul', 102],
    ['consul-documented', 202],
  ])('gives %s the syncs of its log store', async (profile, ms) => {
    const steps = [
      { slowDisk: { node: 'all', write: '50ms' } },
      { after: '1s', workload: { perSecond: 2 } },
      { after: '2s', end: 'run' },
    ];
    const { conclusion } = await answer({
      scenario: { cluster: { nodes: 3, profile }, steps },
      measures: ['writeLatency'],
    });
    expect(conclusion[0]).toContain(` ${ms} ms`);
  });

  it('gives the message rate of one idle group', async () => {
    const options = { heartbeatMs: '<ms>', electionTimeoutMs: { min: 1_000, max: 2_000 } };
    const scenario = { cluster: { nodes: 5, options }, steps: [{ after: '5s', end: 'run' }] };
    const { conclusion } = await answer({ scenario, grid: { ms: [10, 100] }, measures: ['clusterMessages'] });
    // Each heartbeat takes four requests and four replies.
    expect(conclusion[0]).toMatch(/\b800 per second.*\b80 per second/);
  });

  it('measures the leadership transfer of an etcd leader that stops', async () => {
    const scenario = {
      cluster: { nodes: 3, profile: 'etcd' },
      steps: [
        { after: '1s', stop: 'leader' },
        { after: '1s', end: 'run' },
      ],
    };
    const { conclusion, limits } = await answer({ scenario, measures: ['leaderless'] });
    expect(conclusion[0]).toMatch(/ was \d\.\d+ ms/);
    expect(limits).toEqual([]);
  });

  it('mentions the tail of the writes under message loss', async () => {
    const { conclusion, limits } = await answer({
      scenario: {
        cluster: { nodes: 3, profile: 'etcd' },
        workload: { clients: 4, perSecond: 50 },
        steps: [{ loss: { on: 'all', share: '<loss>' } }, { after: '2s', end: 'run' }],
      },
      grid: { loss: ['0%', '20%'] },
      trials: 8,
      measures: ['commitLatency', 'commitLatencyP99'],
    });
    expect(conclusion[1]).toMatch(
      /^The tail .* p99 write latency was [\d.]+ ms with 20% loss, \d+ times as long/,
    );
    expect(limits).toEqual(['packet-loss']);
  });
});

describe('the fastest election timeout', () => {
  const compareTimeouts = (...faults) => {
    const options = { electionTimeoutMs: '<t>', heartbeatMs: 10 };
    return answer({
      scenario: crash({ nodes: 3, options }, ...faults, { after: '2s', kill: 'leader' }),
      grid: { t: { short: { min: 20, max: 40 }, long: { min: 300, max: 600 } } },
      measures: ['election'],
    });
  };

  it('is not the best if it deposes healthy leaders', async () => {
    const { conclusion } = await compareTimeouts({ loss: { on: 'all', share: '20%' } });
    expect(conclusion[1]).toBe(
      'The fastest setting is not the best, because it deposed a healthy leader in 4 of 4 trials with t = short.',
    );
  });

  it('is not blamed for a transfer, a commanded election or an earlier crash', async () => {
    const steps = [{ transfer: 'follower' }, { after: '100ms', campaign: 'follower' }];
    const { conclusion } = await compareTimeouts(...steps, { after: '100ms', kill: 'leader', for: '1s' });
    expect(conclusion[1]).toMatch(/^The shortest timeout need not be the best/);
  });
});

describe('a sweep of the rate', () => {
  const sweep = (workload, ...flags) =>
    answer(
      {
        scenario: {
          cluster: {
            nodes: 3,
            profile: 'etcd',
            options: { maxInflightMessages: 1, maxEntriesPerMessage: 2 },
          },
          steps: [{ delay: { on: 'all', by: '10ms' } }, { workload }, { after: '2s', end: 'run' }],
        },
        grid: { rate: [150, 20, 80] },
        trials: 2,
        measures: ['writeLatency', 'throughput'],
      },
      ...flags,
    );

  it('is drawn against the throughput, which ends at two entries per round trip and sync', async () => {
    const figure = path.join(folder, 'load.svg');
    const { conclusion, limits } = await sweep(
      { perSecond: '<rate>' },
      '--figure',
      figure,
      '--figure-x',
      'throughput',
    );
    expect(conclusion[0]).toBe('A load of 80 writes per second was sustained, and 150 was not.');
    expect(limits).toEqual(['cpu-time', 'even-arrivals']);
    expect(readFileSync(figure, 'utf8')).toMatch(
      /Acknowledged writes per second.*not sustained: 9\d of 150/s,
    );
    const [, ...rows] = readFileSync(figure.replace('.svg', '.csv'), 'utf8').trim().split(/\r?\n/);
    const points = rows.map((row) => row.split(',').slice(1, 3));
    expect(points.map(([x, y]) => [Math.round(x / 10), y !== ''])).toEqual([
      [2, true],
      [8, true],
      [expect.toBeOneOf([9, 10]), false],
    ]);
  });

  it.each(['throughput', 'writeLatency'])(
    'is not called sustained by its %s if every write fails',
    async (measure) => {
      const steps = [
        { kill: 'followers' },
        { workload: { perSecond: '<rate>', clients: 32 } },
        { after: '2s', end: 'run' },
      ];
      const scenario = { cluster: { nodes: 3 }, patience: '200ms', steps };
      const { printed } = await answer({
        scenario,
        grid: { rate: [10, 20] },
        trials: 2,
        measures: [measure],
      });
      expect(printed).not.toMatch(/rate was sustained/);
    },
  );

  it('is not called sustained if the clients give up on the queue', async () => {
    const steps = [
      { delay: { on: 'all', by: '10ms' } },
      { workload: { perSecond: '<rate>', clients: 256 } },
      { after: '3s', end: 'run' },
    ];
    const cluster = { nodes: 3, options: { maxEntriesPerMessage: 1, maxInflightMessages: 1 } };
    const scenario = { cluster, patience: '300ms', steps };
    const { printed } = await answer({
      scenario,
      grid: { rate: [20, 80] },
      trials: 2,
      measures: ['throughput'],
    });
    expect(printed).not.toMatch(/rate was sustained/);
  });

  it('is not called sustained because many clients hide the queue', async () => {
    const { printed } = await sweep({ perSecond: '<rate>', clients: 256 });
    expect(printed).toContain('The cluster may have been falling behind at 150 per second');
    expect(printed).not.toContain('was sustained');
  });

  it.each([[['writeLatency', 'throughput']], [['throughput', 'writeLatency']]])(
    'is called sustained by %s if batching only raises the latency to a level',
    async (measures) => {
      const steps = [
        { slowDisk: { node: 'all', write: '10ms' } },
        { workload: { perSecond: '<load>' } },
        { after: '1s', end: 'run' },
      ];
      const scenario = { cluster: { nodes: 3, profile: 'etcd' }, steps };
      const { printed } = await answer({ scenario, grid: { load: [20, 500, 1_000] }, measures });
      expect(printed).toContain('Every rate was sustained, up to 1,000 per second.');
      expect(printed).not.toContain('the opposite');
    },
  );
});

describe('the time in outages', () => {
  it('does not include the transfer that placed the leader', async () => {
    const steps = [{ transfer: '<leader>' }, { after: '500ms', isolate: 'n1' }, { after: '1s', end: 'run' }];
    const scenario = { cluster: { nodes: 3 }, steps };
    const { conclusion } = await answer({
      scenario,
      grid: { leader: ['n1', 'n2'] },
      measures: ['unavailable'],
    });
    expect(conclusion).toEqual([
      expect.stringMatching(/had an outage .* but in none with (leader = )?n2\.$/),
    ]);
  });

  it('does not hide the writes that fail below its threshold', async () => {
    const steps = [{ slowDisk: { node: 'leader', write: '<sync>' } }, { after: '8s', end: 'run' }];
    const { printed } = await answer({
      scenario: { cluster: { nodes: 3 }, workload: { perSecond: 20 }, steps },
      grid: { sync: ['100ms', '700ms', '1500ms'] },
      trials: 8,
      measures: ['unavailable', 'throughput'],
    });
    expect(printed).toMatch(
      /^With sync = 1,500 ms, 8 of 8 trials ended during an outage.* throughput .* sync = 700 ms/,
    );
  });
});
