import { expect, it } from 'vitest';
import { parseExperiment } from '../../../src-main/experiments/trials/experiment.ts';
import { runSimulatedTrial } from '../../../src-main/experiments/trials/simulated-trial.ts';
import { assertPlatformSupportsScenario } from '../../../src-main/scenarios/cluster-setup.ts';
import { generateScenarioFromRun } from '../../../src-main/scenarios/generate-scenario.ts';
import { parseScenario, type Scenario } from '../../../src-main/scenarios/scenario.ts';
import { readSystem } from '../../../src-main/scenarios/system-setup.ts';
import { formatScenario, listEvents, queryScenario } from '../../outages/simulate-scenario.ts';

const CUT_OFF = [
  { after: '100ms', isolate: 'leader' },
  { after: '1s', end: 'run' },
];

function createWorkload(read: string): object {
  return { clients: 2, pause: '2ms to 12ms', readRatio: 0.5, keys: 2, read };
}

function parse(fields: object): Scenario {
  return parseScenario('reads.yaml', formatScenario({ cluster: { nodes: 3 }, steps: CUT_OFF, ...fields }));
}

async function measureStaleness(scenario: object): Promise<unknown> {
  const head = { format: 'quorum-lab/experiment', version: 1, title: 'Reads', checkRules: true };
  const text = JSON.stringify({ ...head, scenario, measures: ['staleness'] });
  const trial = await runSimulatedTrial(parseExperiment('reads.yaml', text, null), { point: 0, number: 1 });
  expect(trial).toMatchObject({ failure: null, safety: 'holds' });
  return trial.readings['staleness'];
}

it.each(['raft', 'paxos'])(
  'shows that only stale reads miss writes while a %s leader is cut off',
  async (protocol) => {
    const measure = (read: string): Promise<unknown> =>
      measureStaleness({ cluster: { nodes: 3, protocol }, workload: createWorkload(read), steps: CUT_OFF });
    expect(await measure('stale')).toBeGreaterThan(500);
    expect([await measure('read-index'), await measure('log')]).toEqual([0, 0]);
  },
);

it('sends the stale reads of basic Paxos to a node that is cut off', async () => {
  const steps = [{ after: '100ms', isolate: 'n3' }, CUT_OFF[1]];
  const cluster = { nodes: 3, protocol: 'basic-paxos' };
  expect(await measureStaleness({ cluster, workload: createWorkload('stale'), steps })).toBeGreaterThan(500);
});

it('retries a stale read on another node if its node is paused', async () => {
  const steps = [{ pause: 'follower' }, { after: '2s', end: 'run' }];
  const events = await listEvents({ cluster: { nodes: 3 }, workload: createWorkload('stale'), steps }, 1);
  const reads = events.flatMap((event) => (event.kind === 'complete' && event.isRead ? event : []));
  expect(reads.every(({ read }) => read === 'stale')).toBe(true);
  expect(reads.some(({ attempts = 1 }) => attempts > 1)).toBe(true);
});

it('keeps the mode in a later workload step, and in the scenario that repeats the run', async () => {
  const steps = [
    { after: '50ms', workload: { clients: 1 } },
    { after: '50ms', end: 'run' },
  ];
  const fields = { cluster: { nodes: 3 }, workload: createWorkload('stale'), steps };
  const info = await queryScenario(fields, 1, (ask) => ask('info', {}));
  const text = generateScenarioFromRun({ info, options: {}, events: await listEvents(fields, 1) });
  const workloads = parseScenario('again.yaml', text).steps.flatMap(({ workload }) => workload ?? []);
  expect(workloads.filter(({ clients }) => clients > 0).map(({ read }) => read)).toEqual(['stale', 'stale']);
});

it.each([
  [{ workload: createWorkload('lease') }, 'lease reads need "reads: lease" and "checkQuorum: true"'],
  [
    { cluster: { nodes: 3, protocol: 'basic-paxos' }, steps: [{ workload: createWorkload('read-index') }] },
    'Basic Paxos has no leader to confirm a read-index read; use log or stale',
  ],
  [
    { cluster: { nodes: 3, options: { reads: 'stale' } } },
    'expected log, read-index or lease; only a client can ask for stale reads, so set workload.read instead',
  ],
  [{ cluster: { nodes: 3, options: { heartbeatMs: 0 } } }, ': expected at least 1 ms'],
])('says what to write instead of %j', (fields, message) => {
  expect(() => parse(fields)).toThrow(message);
});

it('refuses a read mode for a program', () => {
  const scenario = parse({ workload: createWorkload('stale') });
  expect(() => assertPlatformSupportsScenario(scenario, undefined, readSystem('program'))).toThrow(
    'the lin-kv workload has no read modes',
  );
});
