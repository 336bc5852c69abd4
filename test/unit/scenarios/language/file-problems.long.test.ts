import { expect, it } from 'vitest';
import { describeFileProblem } from '../../../../src-main/scenarios/problems/describe-file-problem.ts';
import { parseScenario } from '../../../../src-main/scenarios/scenario.ts';
import { checkMisspelling, findProblem, listShippedWords } from './misspellings.ts';
import { parseCourse } from '../../../../src-main/exercises/course.ts';
import { sized } from '../../../support/full-size.ts';

const withStep = (step: string): string =>
  `format: quorum-lab/scenario\nversion: 1\ntitle: Crashes 💥\ncluster: { nodes: 5, profile: etcd }\nsteps:\n  - ${step}\n  - end: run\n`;

it.each([
  ['{ after: 3s, restrat: all }', 'restrat', 'Unknown step.', 'restart'],
  ['xyzzy: all', 'xyzzy', 'Unknown step.', undefined],
  ['kill: "laeder"', 'laeder', 'Unknown value.', 'leader'],
  ['wait: n4 is laeder', 'laeder', 'Unknown condition.', 'leader'],
  ['wait: pigs fly', 'pigs fly', 'Unknown condition.', undefined],
  ['partition: { isloate: n1 }', 'isloate', 'Unknown field.', 'isolate'],
  ['partition: { groups: [[n1], [n9]] }', 'n9', 'There is no node n9 in a cluster of 5.', undefined],
  ['fault: { type: puase, node: n1 }', 'puase', 'Unknown value.', 'pause'],
  ['delay: { on: all, ms: 20 }', 'ms', 'Unknown field "ms", and the field by is missing.', undefined],
  [
    'release: { count: 1 }',
    '{ count: 1 }',
    'The field on is missing; the target must be leader, follower or a node such as n2.',
    undefined,
  ],
  ['slowDisk: { node: n1, by: 1s }', 'by', 'Unknown field "by", and the field write is missing.', undefined],
  ['partition: { xyzzy: n1 }', 'xyzzy', 'Unknown field.', undefined],
  ['say:', 'say', 'The field say has no value.', undefined],
  ['after: 1s\n    within: 2s', 'after: 1s', 'A step must have exactly one action.', undefined],
])('marks the error in %j', (step, marked, message, suggestion) => {
  for (const text of [withStep(step), withStep(step).replaceAll('\n', '\r\n')]) {
    const problem = findProblem('scenario', text)!;
    expect([text.slice(problem.from, problem.to), problem.message, problem.suggestion]).toEqual([
      marked,
      message,
      suggestion,
    ]);
  }
});

it('starts the error with its place, one sentence and the suggestion', () => {
  expect(() => parseScenario('a.yaml', withStep('restrat: all'))).toThrow(
    /^a\.yaml:6:5: unknown step "restrat"\. Did you mean "restart"\?\nAvailable fields: /,
  );
});

it('names an unknown field and the missing one, in an experiment and on the command line', () => {
  const text = `format: quorum-lab/experiment
version: 1
title: Delay
scenario: { cluster: { nodes: 3 }, steps: [{ delay: { on: all, ms: <delay> } }] }
grid: { delay: [5ms] }
measures: [election]`;
  expect(findProblem('experiment', text)?.message).toBe('Unknown field "ms", and the field by is missing.');
  expect(() => parseScenario('a.yaml', withStep('delay: { on: all, ms: 20 }'))).toThrow(
    /^a\.yaml:6:23: unknown field "ms", and the field by is missing\.\nExpected .*Available fields: on, /,
  );
});

it.each([
  withStep('options: { node: n3, electionTimeoutMs: { min: 5000, max: 10000 } }'),
  withStep('options: { electionTimeoutMs: { n3: 5000 } }'),
  withStep('wait: 1s').replace('profile: etcd', 'options: { n3: { heartbeatMs: 50 } }'),
])('suggests clockDrift for options that name a node (%#)', (text) => {
  expect(findProblem('scenario', text)?.message).toMatch(/^Options apply to all nodes.* clockDrift step\.$/);
});

it('reports a mistyped format with the parser that was meant', () => {
  expect(() => parseCourse('a.yaml', 'format: quorum-lab/pakc')).toThrow('Did you mean "quorum-lab/pack"?');
});

it('reads "all" as the nodes that can be restarted or resumed', () => {
  const { steps } = parseScenario('a.yaml', withStep('restart: all\n  - resume: all'));
  expect(steps.slice(0, 2)).toEqual([{ restart: 'killed' }, { resume: 'paused' }]);
});

it('marks a range inside a half-typed text, and never names the file', () => {
  const whole = withStep('{ after: 1s, partition: { groups: [["n1"], [rest]] } }').trimEnd();
  for (let length = 0; length < whole.length; length++) {
    const { from = 0, to = 0, message = '' } = findProblem('scenario', whole.slice(0, length)) ?? {};
    expect(from >= 0 && from <= to && to <= length).toBe(true);
    expect(message).not.toMatch(/mine\.yaml|\n|undefined|Invalid input/);
  }
});

it('marks the first line for an error without a place', () => {
  expect(describeFileProblem(new Error('No.\nMore.'), 'a: 1\nb: 2')).toEqual({
    from: 0,
    to: 4,
    message: 'No.',
    details: 'More.',
  });
});

it('marks and corrects a misspelling of the words in the shipped files', { timeout: 0 }, () => {
  // A word is tried in the shortest file that has it. The campaign `misspellings` tries every word at every place.
  const words = new Map(
    listShippedWords()
      .toReversed()
      .map((one) => [one.word, one]),
  );
  expect(words.size).toBeGreaterThan(400);
  const sample = [...words.values()].filter((_, at) => at % sized(4, 1) === 0);
  expect(sample.flatMap((word) => checkMisspelling(word) ?? [])).toEqual([]);
});
