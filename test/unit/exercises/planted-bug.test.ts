import { expect, it } from 'vitest';
import { parseExercise } from '../../../src-main/exercises/exercise.ts';
import { Grader } from '../../../src-main/exercises/grader.ts';
import type { TraceEvent } from '../../../src-main/trace/model/events.ts';
import { EXERCISE_TEXT } from './exercise-fixtures.ts';

const TEXT = EXERCISE_TEXT.replace(
  /^setup: .*$/m,
  `bugs:
  - { bug: commit-old-term, culprit: { node: n1, event: commit }, hint: n1, explain: It was too early }
  - { bug: step-down-clears-vote, culprit: { node: n2, event: vote, where: { candidate: n1 } }, hint: n2, explain: It had voted }
questions:
  - id: rule
    after: event
    ask: Which?
    choices:
      - { say: The one, when: the bug is commit-old-term }
      - { say: The other, when: the bug is step-down-clears-vote }`,
)
  .replace(
    /^objectives: .*$/m,
    `objectives:
  - { id: event, text: Point, moments: [{ did: point }] }
  - { id: rule, text: Say, moments: [{ did: answer }] }`,
  )
  .replace(/^solution:[^]*/m, 'solution: [{ point: right }, { answer: rule }]\n');

let seq = 0;
const at = (source: string) => ({ source, incarnation: 1, seq: ++seq, atNs: seq * 1e6, step: 1 });
const operator = (command: object): TraceEvent => ({
  ...at('lab'),
  kind: 'operator',
  origin: 'window',
  command,
});

/**
 * Grades a run in which n2 receives a request and votes a second time, followed by the student's commands in
 * `notes`.
 */
function graded(...notes: object[]) {
  seq = 0;
  const grader = new Grader(parseExercise('bug.yaml', TEXT));
  const events: TraceEvent[] = [
    { ...at('lab'), kind: 'run-started', nodes: ['n1', 'n2', 'n3'] },
    { ...at('n2'), kind: 'vote', term: 1, candidate: 'n2', reason: 'itself', cause: 'n2/1/1' },
    { ...at('n2'), kind: 'vote', term: 1, candidate: 'n1', reason: 'asked', cause: 'n2/1/9' },
    operator({ kind: 'hand-over', exercise: 'bug', drawn: 2 }),
    ...notes.map(operator),
  ];
  for (const event of events) grader.take(event);
  return grader.graded;
}

const right = { kind: 'point', event: 'n2/1/3', of: 'n2/1/9' };

it('accepts any event from the same step of the node as the culprit, and no other event', () => {
  const wrong = graded({ kind: 'point', event: 'n2/1/2', of: 'n2/1/1' });
  expect(wrong.objectives[0]).toMatchObject({
    verdict: 'not-yet',
    reason:
      'Not this event. n2 is the right node, but it first broke a rule later. Next: select the event, then click “Submit”.',
  });
  // The student may select either the faulty vote or the node's reply that carries it.
  for (const event of ['n2/1/3', 'n2/1/12'])
    expect(graded({ ...right, event }).objectives[0]).toMatchObject({ verdict: 'met', event: 'n2/1/3' });
});

it('does not accept a submission from the window without an event', () => {
  expect(graded({ kind: 'point' }).objectives[0]?.verdict).toBe('not-yet');
});

it('asks for the rule once the event is found, until the answer is correct, and keeps the first answer', () => {
  const answer = (choice: number) => ({ kind: 'answer', question: 'rule', choice });
  expect(graded(answer(2)).questions[0]).toMatchObject({ answers: 0, isOpen: false, truth: null });
  const once = graded(right, answer(1));
  expect(once.objectives[1]?.reason).toBe('That is not correct. Next: answer the question.');
  expect(once.questions[0]).toMatchObject({ answer: 1, isOpen: true, truth: null, right: false });
  const twice = graded(right, answer(1), answer(2));
  expect(twice).toMatchObject({
    solved: true,
    questions: [{ answer: 1, answers: 2, isOpen: false, truth: 2, right: false }],
  });
});
