/**
 * An attempt at an exercise that is graded while it runs, against the grade from its saved trace. The run only
 * supplies the seed, which selects the exercise, the student's steps and the times at which the window polls.
 */
import { listBuiltInExercises } from '../../src-main/exercises/catalogue/built-in-exercises.precomputed.ts';
import { IncrementalGrader, gradeTrace } from '../../src-main/exercises/graded-trace.ts';
import { runAndRecordAttempt } from '../../src-main/exercises/recorded-attempt.ts';
import { listAttemptScripts } from '../../src-main/exercises/scripted-attempt.ts';
import { openTrace } from '../../src-main/trace/reader/open.ts';
import { Random } from './random.ts';
import type { Twin } from './twin.ts';

const SEEDS_PER_ATTEMPT = 2;

export const grading: Twin = {
  name: 'grading',
  appliesTo: ({ kind, seed }) => kind === 'simulation' && seed % SEEDS_PER_ATTEMPT === 0,
  async compare({ seed, files }, comparisons) {
    const random = new Random(seed);
    const exercises = listBuiltInExercises().filter(({ engines }) => engines.includes('simulation'));
    const exercise = exercises[(seed / SEEDS_PER_ATTEMPT) % exercises.length]!;
    const [solution, , ...decoys] = listAttemptScripts(exercise, 'simulation');
    const script = random.pick([solution, random.pick(decoys)]);
    const place = { folder: files.file('run'), traceFile: files.file('qlab'), started() {}, cleanUp() {} };
    await runAndRecordAttempt(exercise, script, { engine: 'simulation', seed, place: () => place });

    const trace = openTrace(place.traceFile);
    try {
      const ask: Parameters<typeof gradeTrace>[1] = async (name, params) => trace.query(name, params);
      const { durationNs } = trace.query('info', {});
      const live = new IncrementalGrader(exercise, ask);
      for (let atNs = 0; atNs < durationNs; atNs += random.integer(1, durationNs / 50))
        await live.readTo(atNs);
      await live.readTo(durationNs);
      comparisons.equal(`${exercise.id}, ${script.name}`, live.graded, await gradeTrace(exercise, ask));
    } finally {
      trace.close();
    }
  },
};
