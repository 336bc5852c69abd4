import { expect, it } from 'vitest';
import { parse } from 'yaml';
import type { DocumentKind } from '../../../../src-main/api/index.ts';
import { readProfile } from '../../../../src-main/scenarios/profile.ts';
import { parseScenario } from '../../../../src-main/scenarios/scenario.ts';
import { VirtualTimeScenarioRun } from '../../../../src-main/scenarios/virtual-run.ts';
import { insertSteps } from '../../../../src-renderer/features/editor/steps/insert-steps.ts';
import { STEP_GROUPS } from '../../../../src-renderer/features/editor/steps/step-choices.ts';
import { findProblem, listShippedFiles } from '../../scenarios/language/misspellings.ts';

/** `‸` marks the caret, which is at the start by default. Returns the new text, or the reason for a refusal. */
function add(kind: DocumentKind, marked: string, steps: readonly string[] = ['NEW']): string {
  const text = marked.replace('‸', '');
  const edit = insertSteps(kind, text, Math.max(0, marked.indexOf('‸')), steps);
  return typeof edit === 'string' ? edit : text.slice(0, edit.from) + edit.insert + text.slice(edit.to);
}

// «» encloses the text that must be inserted.
it.each<[DocumentKind, string]>([
  ['scenario', 'steps:\n‸  - a: 1\n    b: 2 # mine«\n  - NEW»\n  # next\n  - c: 3'],
  ['scenario', 'steps:\n- a: 1«\n- NEW»\n- end: run‸\n'],
  ['scenario', 'steps:\n  «- NEW\n  »- end: run'],
  ['scenario', 'steps:\n  - say: |\n      a‸«\n  - NEW»\n  - b: 1'],
  ['scenario', 'steps:\n  -‸« NEW»\n  - end: run'],
  ['scenario', 'steps:\n  - parallel:\n      - - a: 1‸«\n        - NEW»\n      - - b: 1'],
  ['scenario', 'steps:\n  - repeat: { steps: [{ a: ‸1 }«, NEW», { b: 1 }] }'],
  ['scenario', 'steps:\n  - repeat: { steps: [{ a: 1 }] }‸«\n  - NEW»'],
  ['scenario', 'steps: [«NEW, »{ end: run }]'],
  ['scenario', 'steps: # none«\n  - NEW»\nexpect: []'],
  ['scenario', 'title: x«\nsteps:\n  - NEW»\n'],
  ['scenario', '«steps:\n  - NEW»'],
  ['experiment', 'title: x\nscenario:\n  steps:\n    - a: 1«\n    - NEW»\n    - end: run'],
  ['experiment', 'title: x«\nscenario:\n  steps:\n    - NEW»'],
])('inserts into the %s %j', (kind, text) => {
  expect(add(kind, text.replace(/«[^]*»/, ''))).toBe(text.replace(/[«»‸]/g, ''));
});

it('says why it cannot insert', () => {
  expect(add('scenario', 'steps: [')).toMatch(/^Fix the error/);
  expect(add('scenario', 'steps: 3')).toMatch(/must be a list/);
  expect(add('experiment', 'scenario: leader-crash')).toMatch(/replace the name/);
});

it('keeps every shipped file valid and otherwise unchanged', { timeout: 0 }, () => {
  for (const { kind, text, file } of listShippedFiles().filter((one) => one.kind !== 'exercise')) {
    const caret = Math.floor(text.length * 0.75);
    const edited = add(kind, `${text.slice(0, caret)}‸${text.slice(caret)}`, ['{ say: NEW }']);
    expect(findProblem(kind, edited, file), file).toBeUndefined();
    const parts = JSON.stringify(parse(edited)).split(/,\{"say":"NEW"\}|\{"say":"NEW"\},/);
    expect(parts.length, file).toBeGreaterThan(1);
    expect(parts.join(''), file).toBe(JSON.stringify(parse(text)));
  }
});

/** The steps that give these choices something to act on. */
const EARLIER: Record<string, string> = {
  Restart: '{ kill: leader }',
  Resume: '{ pause: leader }',
  Heal: '{ partition: { isolate: leader } }',
  'For an election': '{ kill: leader }',
};

it.each(STEP_GROUPS.flatMap(({ choices }) => choices))(
  'adds a working step for $title',
  async ({ title, steps }) => {
    const head = 'format: quorum-lab/scenario\nversion: 1\ntitle: x\ncluster: { nodes: 3, profile: etcd }';
    const text = `${head}\nsteps:\n  - ${EARLIER[title] ?? '{ put: { key: a, value: b } }'}\n  - end: run\n`;
    const scenario = parseScenario('a.yaml', add('scenario', text, steps));
    expect(scenario.steps).toHaveLength(steps.length + 2);
    const plan = { scenario, nodes: ['n1', 'n2', 'n3'], options: readProfile('etcd').options, seed: 1 };
    const { performed } = await new VirtualTimeScenarioRun(plan, () => undefined).perform();
    const needsRealDisks = /failingSync|fullDisk|bitRot|staleDisk/.test(steps.join());
    expect(performed.failure).toEqual(needsRealDisks ? expect.stringContaining('not-supported') : null);
  },
);
