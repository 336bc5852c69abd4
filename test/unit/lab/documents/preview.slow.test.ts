import { mkdtempSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { previewScenario } from '../../../../src-main/lab/documents/preview-scenario.ts';
import { PreviewService } from '../../../../src-main/lab/documents/preview-service.ts';
import { ChildProcessReaper } from '../../../../src-main/processes/reaper.ts';
import { loadBuiltInScenario } from '../../../../src-main/scenarios/scenario.ts';
import { callCli } from '../../../support/call-cli.ts';
import { TWO_CRASHES } from '../../../support/two-crashes.ts';

const ENDLESS = TWO_CRASHES.replace('after: 1s', 'after: 20h');
const createFolder = () => mkdtempSync(path.join(tmpdir(), 'case-'));
const listScratchFolders = () =>
  readdirSync(tmpdir()).filter((name) => name.startsWith('quorum-lab-preview'));

it.each([
  ['an unmet expectation', `${TWO_CRASHES}  - newLeaderWithin: 10ms\n`],
  ['a planted bug', loadBuiltInScenario('bugs/stale-read').text],
])('agrees with run and diagnose about %s', async (_, text) => {
  const file = path.join(createFolder(), 'case.yaml');
  writeFileSync(file, text);
  const run = JSON.parse(
    (await callCli('run', file, '--engine', 'simulation', '--seed', '7', '--json')).stdout,
  );
  const diagnosis = JSON.parse((await callCli('diagnose', run.trace.file, '--json')).stdout);
  expect(await previewScenario(text, 7, createFolder())).toMatchObject({
    headline: diagnosis.headline,
    info: { events: run.trace.events },
    expectations: run.expectations.map(({ text, measured, met }) => ({ text, measured, isMet: met })),
  });
});

it('marks a repeated kill where the trace has it, and no step after a failed one', async () => {
  const text = TWO_CRASHES.replace(
    /steps:[^]*/,
    `steps:
  - repeat:
      times: 3
      steps:
        - { after: 1s, kill: follower }
  - { after: 3s, wait: leader elected, within: 2s }
  - end: run
`,
  );
  const { steps, picture, failure } = await previewScenario(text, 1, createFolder());
  const [, kill, wait, end] = steps;
  const downAt = picture.segments
    .filter(({ status }) => status === 'killed')
    .map(({ fromNs }) => fromNs)
    .sort((a, b) => a - b);
  expect(text.slice(kill.from, kill.to)).toBe('{ after: 1s, kill: follower }');
  expect(downAt).toHaveLength(3);
  expect(kill.spans.map(({ fromNs }) => fromNs)).toEqual(downAt.map((ns) => expect.closeTo(ns, -6)));
  expect(wait.spans[0].toNs - wait.spans[0].fromNs).toBeCloseTo(2e9, -6);
  expect(failure).toContain('Step 2');
  expect(end.spans).toEqual([]);
});

it('names a kill in plain words', async () => {
  const { headline } = await previewScenario(loadBuiltInScenario('leader-crash').text, 1, createFolder());
  expect(headline).toMatch(/because n\d was killed$/);
});

it.each([
  [TWO_CRASHES.replace('nodes: 5', 'nodes: 5, system: etcd'), 'it runs the real etcd'],
  [loadBuiltInScenario('stages/2-elects').text, 'it runs your own program'],
  [`${TWO_CRASHES}engines: [process]`, 'only real processes'],
  [ENDLESS, 'more than 1,000 events'],
])('says why there is no preview (%#)', async (text, reason) => {
  await expect(previewScenario(text, 1, createFolder(), 1_000)).rejects.toThrow(reason);
});

it('cancels a preview, answers the next one, waits for a real cluster, and leaves no files', async () => {
  const reaper = new ChildProcessReaper();
  const obstacles = [undefined, undefined, 'A cluster is running.'];
  const service = new PreviewService(reaper, () => obstacles.shift());
  onTestFinished(() => service.close().then(() => reaper.close()));
  const start = (text: string) => {
    const seen = [];
    const add = (one) => seen.push(one);
    return { seen, cancel: service.preview({ kind: 'scenario', text, seed: 1 }, add, add) };
  };
  const wait = { timeout: 120_000 };
  const first = start(ENDLESS);
  await expect.poll(() => first.seen, wait).toMatchObject([{ problem: null }]);
  expect(listScratchFolders()).toHaveLength(1);
  first.cancel();
  const second = start(TWO_CRASHES);
  await expect.poll(() => second.seen[1]?.preview.failure, wait).toBeNull();
  const third = start(TWO_CRASHES);
  await expect
    .poll(() => third.seen, wait)
    .toMatchObject([{ problem: null, noPreview: 'A cluster is running.' }]);
  expect(first.seen).toHaveLength(1);
  expect(listScratchFolders()).toEqual([]);
});

it('ends a preview that exceeds its budget', async () => {
  const reaper = new ChildProcessReaper();
  const service = new PreviewService(reaper, () => undefined, {
    cpuMsMax: 100,
    wallMsMax: Infinity,
    rssBytesMax: Infinity,
  });
  onTestFinished(() => service.close().then(() => reaper.close()));
  const reason = await new Promise((resolve) => {
    service.preview(
      { kind: 'scenario', text: ENDLESS, seed: 1 },
      ({ noPreview }) => noPreview && resolve(noPreview),
      resolve,
    );
  });
  expect(reason).toMatch(/0\.1 s of CPU time|took longer/);
  expect(listScratchFolders()).toEqual([]);
});
