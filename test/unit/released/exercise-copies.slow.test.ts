/** Checks that a user's copy of a built-in exercise of any release keeps its id, and can be solved. */
import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadBuiltInExercise, parseCourse } from '../../../src-main/exercises/course.ts';
import { parseExercise } from '../../../src-main/exercises/exercise.ts';
import { FirstRuleBreakingEventFinder } from '../../../src-main/exercises/faulty-event.ts';
import { runSimulatedAttempt, SOLUTION_SCRIPT_NAME } from '../../../src-main/exercises/scripted-attempt.ts';
import { hashRevision } from '../../../src-main/exercises/identity/identify-exercise.ts';
import { findTracedExercise } from '../../../src-main/exercises/identity/stored-ids.ts';
import { getExercisesFile, readStoredExercises } from '../../released/exercise-copies.ts';
import { RELEASES_FOLDER } from '../../released/stored-releases.ts';
import { recordEvents } from '../exercises/exercise-fixtures.ts';

const all = readdirSync(RELEASES_FOLDER)
  .filter((release) => existsSync(getExercisesFile(release)))
  .flatMap((release) =>
    Object.entries(readStoredExercises(release)).map(([file, text]) => ({ release, file, text })),
  );
const distinct = [...new Map(all.map((copy) => [copy.text, copy])).values()];

describe.each(distinct)('a copy of $file from $release', ({ release, file, text }) => {
  it('keeps the id that results refer to', () => {
    const id = path.basename(file, '.yaml');
    const [copy, download] = [file, `${id} (1).yaml`].map((name) => parseCourse(name, text).exercises[0]!);
    expect(download?.id).toBe(copy?.id);
    // Every later release has treated a copy from the first one as the user's own exercise.
    if (release === '543dbc1b') expect(findTracedExercise([copy!], `${id}-own`)).toBe(copy);
    else expect(copy?.id).toBe(id);
  });

  // A copy that a teacher has edited runs as it is, and not as today's exercise.
  const renamed = parseExercise('mine.yaml', text);
  if (renamed.engines.includes('simulation'))
    it('is solved by its own solution', async () => {
      const script = { name: SOLUTION_SCRIPT_NAME, steps: renamed.solution };
      expect(await runSimulatedAttempt(renamed, script, 1)).toMatchObject({ solved: true, failure: null });
    });
});

describe('the copy of planted-bug whose culprits are sentences', () => {
  const copy = parseExercise('mine.yaml', readStoredExercises('543dbc1b')['planted-bug.yaml'] ?? '');
  const today = loadBuiltInExercise('planted-bug');

  it('keeps its revision', () => {
    expect(hashRevision(copy)).toBe('10fa20f6');
  });

  it.each((copy.bugs ?? []).map(({ bug }, at) => ({ bug, at })))(
    'asks for the same event as today for $bug',
    async ({ at }) => {
      const finders = [copy, today].map((exercise) => new FirstRuleBreakingEventFinder(exercise));
      for (const event of await recordEvents(copy, [], at)) for (const finder of finders) finder.take(event);
      const [found, expected] = finders.map((finder) => finder.of(at + 1));
      expect(found).toBeDefined();
      expect(found).toEqual(expected);
    },
  );
});
