import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parseExercise } from '../../../src-main/exercises/exercise.ts';
import { HelpUsageTracker } from '../../../src-main/exercises/help.ts';
import { getExerciseTitles, tallyAnswers } from '../../../src-main/exercises/model/answers.ts';
import {
  gradedRunSchema,
  QUESTIONS_MAX,
  type AttemptGrade,
} from '../../../src-main/exercises/model/graded.ts';
import { buildStudentResultRows, formatResultsAsCsv } from '../../../src-main/exercises/model/result-rows.ts';
import { judgeUnderstanding } from '../../../src-main/exercises/model/understanding.ts';
import { parseStudentResults, withAnswerKey, withWording } from '../../../src-main/exercises/results-file.ts';
import { withQuizAnswers } from '../../../src-main/exercises/scripted-attempt.ts';
import { hashRevision } from '../../../src-main/exercises/identity/identify-exercise.ts';
import { showHints } from '../../../src-main/lab/teaching/exercise-hints.ts';
import { showFinalQuestions, showStepQuestions } from '../../../src-main/lab/teaching/exercise-questions.ts';
import { playSteps } from './exercise-fixtures.ts';

const readSample = (name: string) => readFileSync(new URL(name, import.meta.url), 'utf8');
const TEXT = readSample('many-questions.yaml');
const edit = (from: string, to: string) => parseExercise('lamp.yaml', TEXT.replace(from, to));
const lamp = { ...parseExercise('lamp.yaml', TEXT), id: 'lamp-2969fc2c' };
const stored = parseStudentResults('a.json', readSample('many-questions-results.json'));
const [write, read] = [{ offer: 'write' }, { offer: 'read' }];
const answer = (question: string, choice: number) => ({ answer: { question, choice } });
const toRuns = (grades: AttemptGrade[]) =>
  grades.map((one, at) => ({ ...one, played: null, runId: `${at}` }));
const solve = (choices?: number[]) =>
  playSteps(lamp, ...(withQuizAnswers(lamp, { name: '', steps: [write, read] }, choices).steps as object[]));

it.each([
  ['before: read', 'before: reed', 'unknown objective "reed"'],
  ['id: value', 'id: copies', 'already has the id'],
  ['id: crash', 'id: quiz', 'is reserved'],
  ['final: true', 'final: true\n    before: read', 'only one of'],
  ['value, right: true', 'value', 'exactly one choice'],
  ['say: Nothing', 'say: Nothing, right: true', 'exactly one choice'],
  ['say: Nothing', 'say: Nothing, when: no leader', 'but not both'],
  ['survives, right: true', 'survives, when: no leader', 'a final question needs'],
])('rejects %j changed to %j', (from, to, message) => {
  expect(() => edit(from, to)).toThrow(message);
});

describe('a prediction', () => {
  it('is asked at its step, and gives nothing away until that step is done', async () => {
    const show = async (...steps: object[]) => showStepQuestions(lamp, 'A', await playSteps(lamp, ...steps));
    const early = [answer('copies', 1), answer('copies', 2), answer('value', 1)];
    const before = await show(...early);
    expect(before).toMatchObject([{ id: 'copies', answers: 1, truth: null, right: null }]);
    expect(JSON.stringify(before)).not.toContain('survive');
    const after = await show(...early, write);
    expect(after).toMatchObject([
      { truth: 2, right: false, stepsSinceOutcome: 0 },
      { id: 'value', isOpen: true, truth: null },
    ]);
    expect(JSON.stringify(after)).toContain('survive');
  });

  it('is neither needed nor revealed by the solution', async () => {
    expect(await solve()).toMatchObject({
      solved: true,
      understood: true,
      questions: [{ truth: null }, { truth: null }],
    });
  });

  it('with conditions ignores what happened before its step', async () => {
    const exercise = edit(
      'right: true }, { say: Nothing',
      'when: read gives lit }, { say: Nothing, when: write is open',
    );
    expect((await playSteps(exercise, write, read)).questions[1]!.truth).toBe(1);
  });

  it('counts from the first attempt that reached it', async () => {
    const attempts = toRuns([
      await playSteps(lamp, answer('copies', 1)),
      await playSteps(lamp, { answer: 'copies' }, write, { answer: 'value' }, read),
    ]);
    expect(buildStudentResultRows([{ ...stored, attempts }])).toMatchObject([
      { asked: 2, right: 1, answers: [{ isCorrect: false }, { isCorrect: true }] },
    ]);
  });
});

describe('several final questions', () => {
  // Each group of digits is the choices of one attempt. The correct choices are 2 and then 1.
  it.each([
    ['21', 'understood'],
    ['2', 'unanswered'],
    ['121', 'missed'],
    ['221', 'missed'],
    ['2 21', 'understood'],
    ['2 121', 'understood'],
    ['1 21', 'missed'],
  ])('with the answers %s are %s', async (runs, expected) => {
    const grades = await Promise.all(runs.split(' ').map((run) => solve([...run].map(Number))));
    expect(judgeUnderstanding(toRuns(grades))).toBe(expected);
  });

  it('are for practice only if another attempt has answered them', async () => {
    const runs = toRuns([await solve([2]), await solve([])]);
    expect(showFinalQuestions(lamp, 'A', runs[1]!, runs).map(({ isPractice }) => isPractice)).toEqual([
      true,
      false,
    ]);
  });
});

it('counts the hints of each step apart, and leaves them out of the revision', () => {
  const help = new HelpUsageTracker();
  for (const { note } of showHints(lamp, 'write', help.taken)) help.applyCommand(note, 0);
  expect(help.taken.hints).toBe(2);
  expect(showHints(lamp, 'read', help.taken).map(({ isRead }) => isRead)).toEqual([false, false, true]);
  expect(hashRevision(edit('hints: [Use the button above.]', ''))).toBe(hashRevision(lamp));
});

describe('stored results', () => {
  const rows = buildStudentResultRows([stored]);

  it('keep their id and grade, and have every answer in the CSV', () => {
    expect(rows).toMatchObject([
      { exercise: lamp.id, solved: true, understood: false, attempts: 2, hints: 1 },
    ]);
    const [head, line] = formatResultsAsCsv(rows).split('\r\n');
    expect(head).toMatch(
      /title,question,answer,finalQuestion,finalAnswer,question2,answer2,finalQuestion2,finalAnswer2$/,
    );
    expect(line).toMatch(/Only the leader,[^,]+,It survives,[^,]+,The new value,[^,]+,Five nodes$/);
  });

  it('mark the correct choice that no student found, but not from another version of the question', () => {
    const judge = (known: typeof lamp) =>
      tallyAnswers(buildStudentResultRows([withAnswerKey(stored, [known])]))
        .at(-1)!
        .choices.map(({ isCorrect }) => isCorrect);
    expect(judge(lamp)).toEqual([true, false]);
    expect(judge({ ...edit('of five nodes', 'of nine nodes'), id: lamp.id })).toEqual([null, false]);
  });

  it('are listed in the order of the pack', () => {
    const mixed = [undefined, 2, 1].map((packPosition, at) => ({
      ...rows[0]!,
      exercise: `e${at}`,
      packPosition,
    }));
    expect([...getExerciseTitles(mixed).keys()]).toEqual(['e2', 'e1', 'e0']);
  });

  it('tell two revisions apart by when students first tried them', () => {
    const attempts = [
      ['lamp-bbbbbbbb', '01a2ff79-bfdf-70a6-9c34-c6781d964f4a'],
      ['lamp-ffffffff', '01a2b29f-0ce6-7570-8863-af753f0d478e'],
    ].map(([exercise, runId]) => ({ ...rows[0], title: 'Lamp', exercise, runId }));
    expect([...getExerciseTitles(attempts).values()]).toEqual([
      'Lamp (revision 2, tried from 2027-01-10)',
      'Lamp (revision 1, tried from 2026-12-26)',
    ]);
  });

  it.each([1, 2])('hold the most questions, and keep those with the same text apart (%i)', async (model) => {
    const questions = Array.from({ length: QUESTIONS_MAX }, (_, at) => ({
      ...lamp.questions[model]!,
      id: `q${at}`,
    }));
    const exercise = { ...lamp, questions };
    const graded = await playSteps(exercise, write, read, ...questions.map(({ id }) => answer(id, 1)));
    const attempts = [
      gradedRunSchema.parse({ ...withWording(graded, exercise), played: null, runId: rows[0]!.runId }),
    ];
    expect(tallyAnswers(buildStudentResultRows([{ ...stored, attempts }]))).toHaveLength(QUESTIONS_MAX);
  });
});

it('keeps the revision of an exercise from an earlier release', () => {
  expect(hashRevision(parseExercise('a.yaml', readSample('safe-write-earlier.yaml')))).toBe('598e336c');
});
