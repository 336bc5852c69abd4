/** Tries each shipped exercise with a dropped message and with one action too many. */
import { describe, expect, it } from 'vitest';
import type { Exercise } from '../../../src-main/exercises/exercise-fields.ts';
import { getExerciseSystem } from '../../../src-main/exercises/exercise-system.ts';
import { listBuiltInExercises } from '../../../src-main/exercises/catalogue/built-in-exercises.precomputed.ts';
import { createSeededRandom } from '../../../src-main/node/random.ts';
import { toShuffled } from '../../../src-main/scenarios/performing/fault-step-runner.ts';
import type { TraceEvent } from '../../../src-main/trace/model/events.ts';
import { isNodeDown } from '../../../src-main/trace/model/state/state.ts';
import { sized } from '../../support/full-size.ts';
import { listDetours, takeDetour, type Detour } from './detours.ts';
import type { Screen } from './simulated-student.ts';

/** How many detours of each kind are tried, and how many of those that deliver or drop a held message. */
const [SAMPLE, RELEASE_SAMPLE] = sized([3, 16], [Infinity, Infinity]);

const countSources = (events: readonly TraceEvent[], is: (event: TraceEvent) => boolean): number =>
  new Set(events.filter(is).map(({ source }) => source)).size;
const countDown = ({ state }: Screen): number => state.nodes.filter(isNodeDown).length;

/** Returns the events from the one that met an objective until the one that met the next. */
function listEventsOfStep({ grader, events }: Screen, step: number): TraceEvent[] {
  const [fromNs, toNs] = [step - 1, step].map((at) => grader.graded.objectives[at]?.atNs ?? 0);
  return events.filter(({ atNs }) => atNs > fromNs! && atNs <= toNs!);
}

/** For each exercise with a step that asks for one of something, how many a solved attempt had. */
const COUNTS: Readonly<Record<string, (screen: Screen) => number>> = {
  'outlive-the-proposer': ({ events }) => {
    const blue = events.findIndex((event) => event.kind === 'invoke' && event.key === 'y');
    return countSources(events.slice(0, blue), ({ kind, source }) => kind === 'accept' && source !== 'n1');
  },
  'split-vote': (screen) =>
    countSources(listEventsOfStep(screen, 1), (event) => event.kind === 'role' && event.to === 'candidate'),
  'safe-write': ({ state: { nodes } }) =>
    nodes.filter(({ role, lastIndex }) => role === 'follower' && lastIndex === nodes[0]?.lastIndex).length,
  'nobody-can-lead': (screen) =>
    Math.max(
      ...listEventsOfStep(screen, 0).map((event) =>
        event.kind === 'fault-started' && event.type === 'partition' ? event.targets.length / 2 : 0,
      ),
    ),
  'worth-of-a-majority': (screen) => 3 - countDown(screen),
  'one-more-node': (screen) => 2 - countDown(screen),
};

function sample(detours: readonly Detour[], seed: number): Detour[] {
  const shuffled = toShuffled([...detours], createSeededRandom(seed));
  const kinds = Map.groupBy(shuffled, ({ steps }) => ['release', 'loss'].find((kind) => kind in steps[0]!));
  return [...kinds].flatMap(([kind, all]) => all.slice(0, kind === 'release' ? RELEASE_SAMPLE : SAMPLE));
}

// The grader reads the same events on both engines, so an exercise for real processes is simulated too. A student
// cannot act on the cluster of a find-the-bug exercise, and the simulation cannot run etcd.
const exercises = listBuiltInExercises()
  .filter((exercise) => exercise.bugs === undefined && getExerciseSystem(exercise) === undefined)
  .map((exercise): Exercise => ({ ...exercise, engines: ['simulation'] }));

describe.each(exercises)('$id', (exercise) => {
  it.each(sized([1], [1, 2]))(
    'is solved as its steps say, or offers to start again, after any detour (seed %i)',
    async (seed) => {
      const listTruths = ({ grader }: Screen) => grader.graded.questions.map(({ truth }) => truth);
      const direct = await takeDetour(exercise, { at: 0, steps: exercise.solution as Detour['steps'] }, seed);
      expect(direct.kind).toBe('solved');
      const detours = sample(await listDetours(exercise, seed), seed);
      expect(detours.length).toBeGreaterThan(2);
      for (const detour of detours) {
        const { kind, details, screen } = await takeDetour(exercise, detour, seed);
        // A student who drops a message by hand gets a definite answer.
        const isDefinite = 'release' in detour.steps[0]!;
        expect
          .soft(['solved', 'dead end', ...(isDefinite ? [] : ['restart offered'])], details)
          .toContain(kind);
        if (kind !== 'solved') continue;
        expect.soft(COUNTS[exercise.id]?.(screen) ?? 1, details).toBe(1);
        expect.soft(listTruths(screen), details).toEqual(listTruths(direct.screen));
      }
    },
    0,
  );
});
