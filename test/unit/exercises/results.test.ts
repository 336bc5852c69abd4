import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { loadBuiltInExercise } from '../../../src-main/exercises/course.ts';
import { tallyAnswers } from '../../../src-main/exercises/model/answers.ts';
import type { GradedRun } from '../../../src-main/exercises/model/graded.ts';
import {
  buildStudentResultRows,
  formatResultsAsCsv,
  findSubmissionWarnings,
} from '../../../src-main/exercises/model/result-rows.ts';
import type { StudentSubmission } from '../../../src-main/exercises/model/results.ts';
import { toTerminalSafeCsv } from '../../../src-main/text/csv.ts';
import {
  fillMissingWording,
  withWording,
  parseStudentResults,
  serializeStudentResults,
} from '../../../src-main/exercises/results-file.ts';

/** Builds a graded attempt. Runs are numbered in the order in which they started. */
function attempt(run: number, met: number, more: Partial<GradedRun> = {}): GradedRun {
  const objectives = ['one', 'two'].map((id, at) => ({
    id,
    text: id,
    reason: 'Done.',
    event: null,
    atNs: null,
    verdict: at < met ? ('met' as const) : ('not-yet' as const),
  }));
  return {
    runId: `01a29eef-0000-7000-8000-00000000000${run}`,
    exercise: 'duel',
    drawn: null,
    solved: met === 2,
    played: null,
    beganNs: 1,
    tookMs: met === 2 ? 90_000 : null,
    objectives,
    bonus: [],
    questions: [],
    help: { hints: 0, stuckMs: 0, isStuck: false },
    quiz: null,
    understood: false,
    picks: 0,
    ...more,
  };
}

function student(seat: string, ...attempts: GradedRun[]): StudentSubmission {
  return { seat, name: '', lab: '1.0.0', attempts };
}

describe('the results of a seat', () => {
  it('use the best attempt, with the first answer and the total help used', () => {
    const guess = (answer: number) => [
      { id: 'who', answer, answers: 1, isOpen: false, truth: 2, right: answer === 2 },
    ];
    const [row] = buildStudentResultRows([
      student(
        'A',
        attempt(1, 1, { questions: guess(1), help: { hints: 2, stuckMs: 60_000, isStuck: false } }),
        attempt(2, 2, { questions: guess(2) }),
        attempt(3, 2, { played: 'solution' }),
      ),
    ]);
    expect(row).toMatchObject({
      solved: true,
      asked: 1,
      right: 0,
      hints: 2,
      shown: 1,
      resets: 1,
      tookMs: 90_000,
    });
    expect(row?.runId).toMatch(/2$/);
  });

  it('do not count a solution that the lab played', () => {
    const [row] = buildStudentResultRows([student('A', attempt(1, 2, { played: 'solution' }))]);
    expect(row).toMatchObject({ solved: false, shown: 1, resets: 0 });
    expect(row?.objectives.some(({ met }) => met)).toBe(false);
  });

  it('count a run once if it is submitted twice, and warn if it comes from two seats', () => {
    const early = student('A', attempt(1, 1));
    const late = student('A', attempt(1, 2));
    expect(buildStudentResultRows([late, early])).toMatchObject([{ seat: 'A', solved: true, resets: 0 }]);
    expect(findSubmissionWarnings([early, late])).toEqual([]);
    expect(findSubmissionWarnings([early, student('B', attempt(1, 1))])).toEqual([
      'The run 01a29eef-0000-7000-8000-000000000001 was submitted from several seats: A, B.',
    ]);
  });

  it('are exported as CSV, with names escaped so that they cannot be formulas', () => {
    const rows = buildStudentResultRows([{ ...student('A', attempt(1, 2)), name: '=1+1' }]);
    expect(formatResultsAsCsv(rows).split('\r\n')).toEqual([
      'seat,name,exercise,version,solved,met,of,asked,right,hints,shown,resets,stuckMinutes,minutes,runId,bonus,understood,attempts,picks,title,question,answer,finalQuestion,finalAnswer',
      "A,'=1+1,duel,1.0.0,yes,2,2,0,0,0,0,0,0,1.5,01a29eef-0000-7000-8000-000000000001,,no,0,0,duel,,,,",
      '',
    ]);
    expect(formatResultsAsCsv(rows, 'objective').split('\r\n')[2]).toMatch(/^A,'=1\+1,duel,1\.0\.0,two,yes,/);
  });
});

describe('students with the same seat code', () => {
  const named = (name: string, ...attempts: GradedRun[]): StudentSubmission => ({
    ...student('A', ...attempts),
    name,
  });

  it('each keep their own result, with a warning', () => {
    const files = [named('Bo', attempt(2, 0)), named('Ada', attempt(1, 2))];
    expect(buildStudentResultRows(files)).toMatchObject([
      { name: 'Ada', solved: true, resets: 0 },
      { name: 'Bo', solved: false, resets: 0 },
    ]);
    expect(findSubmissionWarnings(files)).toEqual([
      '2 students used the seat code A: Ada, Bo. They are listed separately.',
    ]);
  });

  it('are distinguished by their runs if they gave no name', () => {
    expect(buildStudentResultRows([named('', attempt(1, 2)), named('', attempt(2, 0))])).toHaveLength(2);
    expect(buildStudentResultRows([named('Ada', attempt(1, 2)), named('', attempt(2, 0))])).toHaveLength(2);
  });

  it('are one student if a later file adds the name, in any order of the files', () => {
    const files = [
      named('', attempt(1, 1)),
      named('Bo', attempt(3, 0)),
      named('Ada', attempt(1, 1), attempt(2, 2)),
    ];
    for (const order of [files, files.toReversed()])
      expect(buildStudentResultRows(order).map(({ name, solved }) => [name, solved])).toEqual([
        ['Ada', true],
        ['Bo', false],
      ]);
    expect(findSubmissionWarnings([named('Ada', attempt(1, 1)), named('ada ', attempt(2, 2))])).toEqual([]);
  });
});

it('a printed table has no control characters other than its line endings', () => {
  const rows = buildStudentResultRows([{ ...student('A', attempt(1, 2)), name: 'a\u001b[2J\rb\u009b' }]);
  const lines = toTerminalSafeCsv(formatResultsAsCsv(rows)).split('\r\n');
  expect(lines).toHaveLength(3);
  expect(lines[1]).toMatch(/^A,"a\ufffd\[2J\ufffdb\ufffd",duel,/);
});

it('a bonus is counted separately', () => {
  const early = [
    { id: 'more', text: 'More', verdict: 'met', reason: 'So', event: null, atNs: null },
  ] as const;
  const rows = buildStudentResultRows([
    student('A', attempt(1, 2), attempt(2, 2, { bonus: early }), attempt(3, 2)),
  ]);
  expect(formatResultsAsCsv(rows).split('\r\n')[1]).toMatch(/^A,,duel,1\.0\.0,yes,2,2,.*0002,1,no,0,0,/);
  const lines = formatResultsAsCsv(rows, 'objective').split('\r\n');
  expect(lines.slice(2, 4).map((one) => one.replace(/,01a.*,/, ','))).toEqual([
    'A,,duel,1.0.0,two,yes,no',
    'A,,duel,1.0.0,more,yes,yes',
  ]);
});

describe('the answers of a class', () => {
  const exercise = loadBuiltInExercise('safe-write');
  const answered = (run: number, answer: number, final: number[] = [], truth: number | null = 2) =>
    attempt(run, 2, {
      exercise: exercise.id,
      questions: [
        {
          id: 'who',
          answer,
          answers: 1,
          isOpen: false,
          truth,
          right: truth === null ? null : answer === truth,
        },
      ],
      quiz: { answers: final, isCorrect: final.includes(4) },
    });
  const handIn = (one: StudentSubmission) =>
    parseStudentResults('a.json', serializeStudentResults(fillMissingWording(one, [exercise])));
  const tally = (...students: StudentSubmission[]) =>
    tallyAnswers(buildStudentResultRows(students.map(handIn)));

  it('count each student’s first answer, with its text, and no demonstration', () => {
    const [question, quiz] = tally(
      student('A', answered(1, 1, [3, 4]), answered(2, 2, [4])),
      student('B', { ...answered(3, 3, [4]), played: 'solution' }, answered(4, 1)),
      student('C', answered(5, 2, [3])),
    );
    expect(question).toMatchObject({ title: exercise.title, ask: exercise.questions[0]!.ask, answered: 3 });
    expect(question!.choices.map(({ say, count, isCorrect }) => [say, count, isCorrect])).toEqual([
      ['All three', 2, false],
      ['n1 and one other node', 1, true],
      ['Only n1', 0, false],
    ]);
    expect(quiz!.choices.map(({ count }) => count)).toEqual([0, 0, 2, 0]);
  });

  it('mark no choice as correct if the outcome is unknown or differs between students', () => {
    for (const truths of [
      [null, null],
      [1, 2],
    ]) {
      const [question] = tally(...truths.map((truth, at) => student(`S${at}`, answered(at, 1, [], truth))));
      expect(question!.choices.map(({ isCorrect }) => isCorrect)).toEqual([null, null, null]);
    }
  });

  it('judge a first answer by what later attempts revealed', () => {
    const tallies = tally(student('A', answered(1, 1, [], null), answered(2, 2, [3])));
    expect(tallies.map(({ choices }) => choices.map(({ isCorrect }) => isCorrect))).toEqual([
      [false, true, false],
      [null, null, false, null],
    ]);
  });

  it('count a run that was saved under two names once, with a warning', () => {
    const files = ['Ada', 'Bo'].map((name) => ({ ...student('A', answered(1, 1)), name }));
    expect(tally(...files)).toMatchObject([{ answered: 1 }]);
    expect(findSubmissionWarnings(files).at(-1)).toMatch(/^Ada and Bo submitted the same runs/);
  });

  it('keep versions of a question apart, and number the choices of an unknown exercise', () => {
    const edited = { ...exercise, questions: [{ ...exercise.questions[0]!, ask: 'Who?' }] };
    expect(
      tally(student('A', answered(1, 1)), student('B', withWording(answered(2, 1), edited))),
    ).toHaveLength(2);
    expect(tally(student('A', { ...answered(1, 3), exercise: 'other' }))).toMatchObject([
      { ask: null, choices: [{ say: 'Choice 3', count: 1 }] },
    ]);
  });

  it('are in the CSV, and the file does not reveal an unanswered question', () => {
    const csv = formatResultsAsCsv(buildStudentResultRows([handIn(student('A', answered(1, 1, [3])))]));
    expect(csv).toMatch(/acknowledged\?",All three,"In a five.*",When all the followers have stored it\r/);
    expect(JSON.stringify(handIn(student('A', answered(1, 1))))).not.toContain('five-node');
  });
});

describe('a results file', () => {
  const given = student('K7QM', attempt(1, 2), attempt(2, 0));

  it('round-trips, even after it is reformatted', () => {
    expect(parseStudentResults('a.json', serializeStudentResults(given))).toEqual(given);
    const pretty = JSON.stringify(JSON.parse(serializeStudentResults(given)), undefined, 4).replaceAll(
      '\n',
      '\r\n',
    );
    expect(parseStudentResults('a.json', pretty)).toEqual(given);
  });

  it('from an earlier version without bonuses can be read', () => {
    const earlier = serializeStudentResults(given).replaceAll('"bonus":[],', '');
    expect(earlier).not.toContain('bonus');
    expect(parseStudentResults('a.json', earlier)).toEqual(given);
  });

  it('from before the final questions keeps its verdicts', () => {
    const text = readFileSync(new URL('results-v1.json', import.meta.url), 'utf8');
    expect(buildStudentResultRows([parseStudentResults('a.json', text)])).toMatchObject([
      {
        solved: true,
        objectives: [{ id: 'safe', met: true }],
        asked: 1,
        right: 1,
        understood: false,
        attempts: 0,
      },
    ]);
  });

  it('of another version is rejected with an explanation', () => {
    expect(() =>
      parseStudentResults('a.json', serializeStudentResults(given).replace('"version":1', '"version":2')),
    ).toThrow(/^a\.json:1:\d+: this version of Quorum Lab supports only version 1 results/);
  });
});
