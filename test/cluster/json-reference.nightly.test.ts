/** Checks the JSON reference against the types, and against what the commands really print. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { toHeadingAnchor } from '../../src-renderer/features/help/sections.ts';
import { ANY_NAME, readJsonOutputs, type Shape } from '../golden/docs/json-shapes.ts';
import { pageInFile, pageText } from '../golden/docs/pages.ts';
import { root, runCliWith } from './harness/run-cli.ts';

const PAGE = 'json-output.md';
const LOGS = path.join(root, 'resources/samples/etcd-slow-disk');
const SIMULATED = '--engine simulation --seed 1';

let folder: string;
beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'json-reference-'));
  await readOutput(`run leader-crash ${SIMULATED} --trace run.qlab`);
  await readOutput('trace export run.qlab --format jepsen --out history.edn');
});
afterAll(() => rmSync(folder, { recursive: true }));

async function readOutput(command: string): Promise<unknown> {
  const args = command.split(' ').map((word) => (word === 'LOGS' ? LOGS : word));
  const { code, stdout, stderr } = await runCliWith({ cwd: folder }, ...args, '--json');
  expect(code, stderr).toBeLessThan(2);
  return JSON.parse(stdout);
}

function findShape(section: string): Shape {
  return readJsonOutputs().find(({ name }) => name === section).shape;
}

/** Lists the paths of the fields of `value` that the reference lacks. */
function listUndocumented(value: unknown, shape: Shape | undefined, place = ''): string[] {
  if (typeof value !== 'object' || value === null || shape?.scalars.includes('object')) return [];
  if (Array.isArray(value))
    return [...new Set(value.flatMap((item) => listUndocumented(item, shape?.item, `${place}[]`)))];
  const fields = shape?.object?.fields ?? [];
  return Object.entries(value).flatMap(([key, inner]) => {
    const field = fields.find(({ name }) => name === key) ?? fields.find(({ name }) => name === ANY_NAME);
    return field ? listUndocumented(inner, field.shape, `${place}.${key}`) : `${place}.${key}`;
  });
}

it('the page is up to date', async () => {
  expect(await pageText(PAGE), 'npm run rewrite -- docs').toBe(pageInFile(PAGE));
});

it('no two commands or types share a heading', () => {
  const anchors = [...pageInFile(PAGE).matchAll(/^#+ (.+)/gm)].map(([, title]) => toHeadingAnchor(title));
  expect(anchors).toEqual([...new Set(anchors)]);
});

it.each([
  ['run', `run leader-crash ${SIMULATED}`],
  ['run', `run incidents/add-before-remove ${SIMULATED}`],
  ['simulate', 'simulate --schedules 2'],
  ['fork', 'fork run.qlab --at 2s --for 1s'],
  ['scenarios', 'scenarios'],
  ['diagnose', 'diagnose LOGS --scenario incident.yaml'],
  ['report', 'report run.qlab'],
  ['what-if', 'what-if LOGS --trials 5'],
  ['check', 'check run.qlab'],
  ['check-history', 'check-history history.edn'],
  ['trace info', 'trace info run.qlab'],
  ['trace state', 'trace state run.qlab --at 1s'],
  ['trace query', 'trace query run.qlab SELECT(1)'],
  ['trace import', 'trace import LOGS --out imported.qlab'],
  ['experiment', 'experiment raft-and-paxos --engine simulation --trials 1'],
  ['exercise list', 'exercise list'],
  ['exercise run', `exercise run duel ${SIMULATED} --trace attempt.qlab`],
  ['exercise grade', 'exercise grade attempt.qlab'],
  ['runs', 'runs'],
  ['plan', 'plan --zones a=1,b=1,c=1 --rtt 2ms --trials 5'],
  ['bench throughput', 'bench throughput --clients 1 --seconds 1'],
  ['starter', 'starter javascript'],
  ['test --stages', 'test --stage echo --bin node raft.mjs'],
])('the section "%s" has every field of: %s', async (section, command) => {
  expect(listUndocumented(await readOutput(command), findShape(section))).toEqual([]);
});

it('an undocumented field would be reported', () => {
  const output = { ok: true, extra: 1, elections: [{ term: 1, rounds: [{ colour: 'red' }] }] };
  expect(listUndocumented(output, findShape('run'))).toEqual(['.extra', '.elections[].rounds[].colour']);
});
