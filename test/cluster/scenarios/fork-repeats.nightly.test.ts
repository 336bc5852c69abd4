/** Tests that a fork on real processes keeps the active faults of its original, and repeats the later ones. */
import { afterAll, expect, it } from 'vitest';
import type { ForkJson } from '../../../src-main/cli/json/run-json.ts';
import { compareTraces, listFaults, queryTraceFile } from '../../support/compare-traces.ts';
import { ExchangeFolder } from '../../unit/exchange/exchange-helpers.ts';
import { simulate } from '../../unit/report/report-helpers.ts';
import { runCli } from '../harness/run-cli.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

/** An expectation of a scenario can fail on a busy machine, so only a usage error fails the test. */
async function lab(...args: string[]): Promise<ForkJson> {
  const { code, stdout, stderr } = await runCli(...args, '--json');
  expect(code < 2 && stdout !== '', stderr).toBe(true);
  return JSON.parse(stdout) as ForkJson;
}

function fork(traceFile: string, atNs: number, ...flags: string[]): Promise<ForkJson> {
  const place = ['--at', `${Math.round(atNs / 1e6)}ms`, '--trace', folder.file('qlab')];
  return lab('fork', traceFile, '--engine', 'process', ...place, ...flags);
}

it.each([
  ['leader-crash', '150–300'],
  ['partition-and-heal', '600–1200'],
])('repeats the fault of %s with longer timeouts, and Compare names them', async (name, timeouts) => {
  const original = folder.file('qlab');
  await lab('run', name, '--seed', '1', '--trace', original);
  const [fault] = await listFaults(original);
  const longer = ['min=1500', 'max=2000'].flatMap((bound) => ['--option', `electionTimeoutMs.${bound}`]);
  const { trace, notRepeated } = await fork(original, fault.fromNs - 0.5e9, ...longer);
  expect(notRepeated).toEqual([]);
  const { b, ...said } = await compareTraces(original, trace);
  expect(said).toMatchObject({
    notRepeated: [],
    differences: [`B changes electionTimeoutMs from ${timeouts} to 1500–2000.`],
  });
  expect(b.faults).toMatchObject([
    { type: fault.type, targets: { length: fault.targets.length }, toNs: expect.any(Number) },
  ]);
  // Only a fault that hits the leader causes an outage, and no election can end it before a timeout.
  expect(Math.max(...b.outages.map(({ fromNs, toNs }) => (toNs ?? Infinity) - fromNs))).toBeGreaterThan(
    1.3e9,
  );
});

it('keeps a partition, so that nothing is committed', async () => {
  const original = await simulate(folder, {
    cluster: { nodes: 3 },
    workload: { clients: 2, perSecond: 20 },
    steps: [
      { after: '300ms', partition: { groups: [['n1'], ['n2'], ['n3']] } },
      { after: '4s', end: 'run' },
    ],
  });
  const { trace, notRepeated } = await fork(original, 3e9);
  expect(notRepeated).toEqual([]);
  const { a, b, sentence } = await compareTraces(original, trace);
  expect(b.figures.operations.find(({ outcome }) => outcome === 'ok')?.count).toBe(0);
  for (const { outages, forkNs } of [a, b]) expect(outages[0]).toMatchObject({ fromNs: forkNs, toNs: null });
  expect(sentence).toMatch(/^A had an outage .* that did not end, and B had an outage .* that did not end/);
});

it('keeps timed, disk and clock faults, and can leave out the later ones', async () => {
  const original = await simulate(folder, {
    cluster: { nodes: 5, profile: 'workshop', protocol: 'paxos' },
    workload: { clients: 2, perSecond: 20 },
    steps: [
      { options: { heartbeatMs: 70 } },
      { let: { $a: 'follower' } },
      { kill: '$a', for: '3s' },
      { delay: { on: 'all', by: '5ms' }, for: '3s' },
      { slowDisk: { node: 'leader', write: '2ms' } },
      { clockDrift: { node: 'leader', rate: 1.01 } },
      { after: '4s', kill: 'leader' },
      { after: '8s', end: 'run' },
    ],
  });
  const faults = await listFaults(original);
  const { trace, notRepeated } = await fork(original, faults[0].fromNs + 2e9, '--no-repeat');
  expect(notRepeated).toEqual([
    expect.stringMatching(/^The fork did not repeat kill n\d \(the leader\) at \S+\ss\.$/),
  ]);
  const summarize = (rows: typeof faults) =>
    rows.map(({ type, targets, toNs }) => `${type} ${targets.join()} ${toNs === null}`).sort();
  expect(summarize(await listFaults(trace))).toEqual(summarize(faults.slice(0, -1)));
  const { options } = await queryTraceFile(trace, (ask) => ask('info', {}));
  expect(options).toMatchObject({ heartbeatMs: 70 });
});

it('keeps a wiped disk empty', async () => {
  const original = await simulate(folder, {
    cluster: { nodes: 3 },
    steps: [
      { put: { key: 'lamp', value: 'on' } },
      { after: '1s', wipedDisk: 'follower' },
      { after: '2s', end: 'run' },
    ],
  });
  const [{ fromNs, targets }] = await listFaults(original);
  const { trace, notRepeated } = await fork(original, fromNs + 1e9);
  expect(notRepeated).toEqual([]);
  expect(await listFaults(trace)).toMatchObject([{ type: 'wiped-disk', targets, toNs: null }]);
});
