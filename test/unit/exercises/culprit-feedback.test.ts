import { expect, it } from 'vitest';
import { loadBuiltInExercise } from '../../../src-main/exercises/course.ts';
import { getTriggeringEventId } from '../../../src-main/exercises/faulty-event.ts';
import { Grader } from '../../../src-main/exercises/grader.ts';
import { NODE_DECISION_KINDS } from '../../../src-main/exercises/model/node-decisions.ts';
import { formatEventId, type TraceEvent } from '../../../src-main/trace/model/events.ts';
import { recordEvents } from './exercise-fixtures.ts';

const exercise = loadBuiltInExercise('planted-bug');

it.each((exercise.bugs ?? []).map(({ bug }, seed) => ({ bug, seed })))(
  'following only the feedback reaches the culprit of $bug',
  async ({ seed }) => {
    const events = await recordEvents(exercise, [], seed);
    const setup = events.slice(0, events.findIndex((one) => JSON.stringify(one).includes('"hand-over"')) + 1);
    const grader = new Grader(exercise);
    for (const event of setup) grader.take(event);

    // The student starts with the last decision of any node, and then uses the panel's list of events.
    let candidates = setup.filter(({ kind }) => NODE_DECISION_KINDS.includes(kind));
    let at = candidates.length - 1;
    while (grader.graded.objectives[0]?.verdict !== 'met') {
      const picked = candidates[at] as TraceEvent;
      const command = { kind: 'point', event: formatEventId(picked), of: getTriggeringEventId(picked) };
      grader.take({ ...setup.at(-1), command } as TraceEvent);
      const reason = grader.graded.objectives[0]?.reason ?? '';
      const [, named] = /Look at what (n\d) did/.exec(reason) ?? [];
      if (named !== undefined)
        expect(grader.guidance).toMatchObject({
          suspect: named,
          setback: expect.stringContaining(named) as string,
        });
      else candidates = reason.includes('earlier') ? candidates.slice(0, at) : candidates.slice(at + 1);
      candidates = candidates.filter(({ source }) => source === grader.guidance.suspect);
      at = Math.floor(candidates.length / 2);
      expect(grader.graded.picks).toBeLessThanOrEqual(6);
    }
    expect(grader.graded.picks).toBeGreaterThan(1);
  },
);
