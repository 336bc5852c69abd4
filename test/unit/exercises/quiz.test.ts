import { describe, expect, it } from 'vitest';
import { loadBuiltInExercise } from '../../../src-main/exercises/course.ts';
import { listBuiltInExercises } from '../../../src-main/exercises/catalogue/built-in-exercises.precomputed.ts';
import { Grader } from '../../../src-main/exercises/grader.ts';
import { buildStudentResultRows } from '../../../src-main/exercises/model/result-rows.ts';
import { getRightChoice, listFinalQuestions, shuffleChoices } from '../../../src-main/exercises/quiz.ts';
import { showQuestion } from '../../../src-main/lab/teaching/exercise-questions.ts';
import { buildExercise, objectiveYaml, playSteps, recordEvents } from './exercise-fixtures.ts';

const QUIZ = `quiz:
  ask: Which?
  choices: [{ say: A, why: Not A }, { say: B, right: true, why: It is B }, { say: C, why: Not C }]`;
const exercise = buildExercise(`${objectiveYaml('did: kill')}${QUIZ}`);
const answer = (choice: number) => ({ answer: { question: 'quiz', choice } });
const solveAndAnswer = (...choices: number[]) =>
  playSteps(exercise, { kill: 'leader' }, ...choices.map(answer));

describe('understood', () => {
  it.each([
    [[], false, []],
    [[2], true, [2]],
    [[2, 1], true, [2]],
    [[1], false, [1]],
    [[1, 2], false, [1, 2]],
    [[3, 3, 1, 2], false, [3, 1, 2]],
  ])('after the answers %j is %s, and solved does not depend on it', async (choices, understood, answers) => {
    expect(await solveAndAnswer(...choices)).toMatchObject({ solved: true, understood, quiz: { answers } });
  });

  it('is not earned before the exercise is solved', async () => {
    expect(await playSteps(exercise, answer(2))).toMatchObject({ understood: false, quiz: { answers: [] } });
  });

  it('is decided by the first run with an answer, and never by a demonstration', async () => {
    const [right, wrong, none] = [
      await solveAndAnswer(2),
      await solveAndAnswer(1, 2),
      await solveAndAnswer(),
    ];
    const rowOf = (...runs: (typeof right)[]) => {
      const attempts = runs.map((run, at) => ({ ...run, runId: `${at}` }));
      return buildStudentResultRows([{ seat: 'A', name: '', lab: '1', attempts }])[0];
    };
    const own = (run: typeof right) => ({ ...run, played: null });
    expect(rowOf(own(wrong), own(right))).toMatchObject({ solved: true, understood: false, attempts: 3 });
    expect(rowOf(own(none), own(right), own(wrong))).toMatchObject({ understood: true });
    expect(rowOf(right, own(none))).toMatchObject({ understood: false, attempts: 0 });
  });
});

it('rejects a final question without exactly one correct choice', () => {
  expect(() => buildExercise(`${objectiveYaml('did: kill')}${QUIZ.replace('right: true, ', '')}`)).toThrow(
    'exactly one choice must have "right: true"',
  );
});

it('explains only the choices that the student has tried', () => {
  const explained = showQuestion(exercise, listFinalQuestions(exercise)[0]!, 'A', [3]).choices.flatMap(
    ({ why }) => why ?? [],
  );
  expect(explained).toEqual(['Not C']);
});

it.each([
  ['1 | 2 | 3 | 1,000', true],
  ['None | one | Two nodes | All of them', true],
  ['150 ms | 1.5s | At least 10 s | 50%', true],
  ['One | Two | It depends', false],
  ['n1 | n2 | n3', false],
  ['One node wins, and the other steps down | Two nodes win | Three nodes win', false],
])('the choices %s keep their order: %s', (list, isKept) => {
  const choices = list.split(' | ').map((say) => ({ say }));
  const orders = [...'ABCDEFGH'].map((seat) => shuffleChoices(choices, seat));
  expect(orders.every((order) => order.every((choice, at) => choice === choices[at]))).toBe(isKept);
});

describe('the built-in exercises', () => {
  const all = listBuiltInExercises();
  const seats = Array.from({ length: 100 }, (_, at) => (at * 7_919 + 50_000).toString(36).toUpperCase());

  const WITH_NUMBERS = [
    'votes-by-hand/answers',
    'worth-of-a-majority/how-many',
    'one-more-node/deaths',
    'one-range-of-many/regions',
    'one-range-of-many/quiz',
  ];

  it('keep the order of choices that are numbers, and of no others', () => {
    const ordered = all.flatMap((one) =>
      [...one.questions, ...listFinalQuestions(one)]
        .filter((question) =>
          seats.every((seat) =>
            showQuestion(one, question, seat, []).choices.every(({ number }, at) => number === at + 1),
          ),
        )
        .map(({ id }) => `${one.id}/${id}`),
    );
    expect(ordered).toEqual(WITH_NUMBERS);
  });

  it.each(all)('$id shows no other choice in one position on more than half of 100 seats', (one) => {
    for (const question of [one.questions[0]!, listFinalQuestions(one)[0]!]) {
      if (WITH_NUMBERS.includes(`${one.id}/${question.id}`)) continue;
      const counts = new Map<string, number>();
      for (const seat of seats)
        for (const [at, { number }] of showQuestion(one, question, seat, []).choices.entries())
          counts.set(`${number} at ${at}`, (counts.get(`${number} at ${at}`) ?? 0) + 1);
      expect(counts.size).toBeGreaterThanOrEqual(9);
      expect(Math.max(...counts.values())).toBeLessThanOrEqual(50);
    }
  });

  it('do not give the correct final answer away by its length', () => {
    const margins = all.map(({ quiz }) => {
      const lengths = quiz?.choices.map(({ say }) => say.length) ?? [];
      const [right = NaN] = quiz === undefined ? [] : lengths.splice(getRightChoice(quiz) - 1, 1);
      return { longer: right - Math.max(...lengths), shorter: Math.min(...lengths) - right };
    });
    for (const side of ['longer', 'shorter'] as const) {
      expect(Math.max(...margins.map((one) => one[side]))).toBeLessThanOrEqual(3);
      expect(margins.filter((one) => one[side] > 0).length).toBeLessThanOrEqual(all.length / 3);
    }
  });
});

it('“Deliver all” does not pass for “deliver one”, except in traces from before that rule', async () => {
  const safeWrite = loadBuiltInExercise('safe-write');
  const steps = safeWrite.decoys.find(({ name }) => name === 'Deliver all')?.steps as object[];
  expect((await playSteps(safeWrite, ...steps)).solved).toBe(false);
  const grader = new Grader(safeWrite);
  for (const event of await recordEvents({ ...safeWrite, oneAtATime: false }, steps)) grader.take(event);
  expect(grader.graded.solved).toBe(true);
});
