/** Checks where the writes of real processes spend their time under planted faults. */
import { afterAll, expect, it } from 'vitest';
import { withTraceQueries } from '../../../src-main/trace/reader/open.ts';
import { formatScenario } from '../../outages/simulate-scenario.ts';
import { missingTools, skipIfMissing } from '../../runner/missing.ts';
import { coversWrite } from '../../writes/plant-delay.ts';
import { listFailures, SCENARIO_MS_MAX, ScenarioFolder } from '../harness/scenario-folder.ts';

const folder = new ScenarioFolder();
afterAll(() => folder.remove());

const put = (key, node) => ({ put: { key, value: '1', node } });
const slowDisk = (node, write) => ({ slowDisk: { node, write } });
const STEPS = [
  { let: { $leader: 'leader' } },
  { let: { $a: 'other' } },
  { let: { $b: 'other' } },
  put('first', '$leader'),
  { delay: { on: 'all', by: '100ms' } },
  put('links', '$leader'),
  put('forwarded', '$a'),
  { heal: 'all' },
  slowDisk('$a', '200ms'),
  slowDisk('$b', '200ms'),
  put('disks', '$leader'),
  { end: 'run' },
];

/** Returns the legs of each write, by its key. */
async function run(name, cluster) {
  const text = formatScenario({ cluster: { nodes: 3, profile: 'etcd', ...cluster }, steps: STEPS });
  const { result } = await folder.run(folder.write(`${name}.yaml`, text), [], name);
  expect(listFailures(result)).toEqual([]);
  return withTraceQueries(folder.trace(name), { foreign: false }, async (ask) => {
    const { slowestWrites } = await ask('latencyParts', { fromNs: 0, toNs: 1e12 });
    const stories = await Promise.all(slowestWrites.map(({ id }) => ask('operationStory', { id })));
    expect(stories.every(coversWrite)).toBe(true);
    return Object.fromEntries(stories.map(({ operation, legs }) => [operation.key, legs]));
  });
}

/** A busy machine can only add time, so the planted delay is a lower bound. */
const listSteps = (legs, part, ms) =>
  legs.filter((leg) => leg.part === part && leg.toNs - leg.fromNs > ms * 0.9e6).map(({ step }) => step);

it("places a link delay and slow disks on the lab's processes", { timeout: SCENARIO_MS_MAX }, async () => {
  const { links, disks } = await run('own', {});
  expect(listSteps(links, 'in-transit', 100)).toEqual(['replicate', 'acknowledge']);
  expect(listSteps(disks, 'follower-disk', 200)).toContain('store');
});

it('names the nodes of a real etcd, and never their disks', { timeout: SCENARIO_MS_MAX }, async (context) => {
  skipIfMissing(context, missingTools({ etcd: 'etcd-server', strace: 'strace' }));
  const { forwarded, disks } = await run('etcd', { system: 'etcd' });
  expect(listSteps(forwarded, 'in-transit', 100)).toEqual(['forward', 'replicate', 'acknowledge', 'notify']);
  expect(listSteps(disks, 'follower', 200)).toEqual(['store']);
  expect(disks.filter(({ part }) => part.endsWith('disk'))).toEqual([]);
});
