import type { ListedExercise } from '../../../src-main/api/index.ts';
import { useRunStore } from '../../stores/run.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { useViewStore } from '../../stores/view.ts';
import { useLocationStore } from '../places/location-store.ts';
import { useExercisesStore } from './exercises-store.ts';

/** How the student gets into an exercise from the course. */
interface ExerciseEntry {
  readonly status: string;
  /** "Resume" returns to an attempt that is running, or whose final question is unanswered. */
  readonly verb: 'Begin' | 'Resume';
  open(): unknown;
}

export function useExerciseEntry(): { entryOf: (exercise: ListedExercise) => ExerciseEntry } {
  const exercises = useExercisesStore();
  const run = useRunStore();
  const runs = useRunsStore();
  const view = useViewStore();
  const place = useLocationStore();

  function statusOf({ name, solved, understanding, unavailable, minutes }: ListedExercise): string {
    if (exercises.preparing === name) return 'Preparing…';
    if (understanding === 'understood') return 'Understood';
    if (solved) return understanding === 'unanswered' ? 'Final question open' : 'Solved';
    if (unavailable !== null) return 'Unavailable';
    return isRunning(name) ? 'In progress' : `${minutes} min`;
  }

  function isRunning(name: string): boolean {
    return run.live && exercises.attempt?.name === name && !exercises.attempt.graded.solved;
  }

  function entryOf(exercise: ListedExercise): ExerciseEntry {
    const { name, understanding, solvedRuns } = exercise;
    const status = statusOf(exercise);
    if (isRunning(name)) return { status, verb: 'Resume', open: () => view.show('cluster') };
    const runId = understanding === 'unanswered' ? solvedRuns.findLast((id) => runs.byId.has(id)) : undefined;
    if (runId === undefined) return { status, verb: 'Begin', open: () => exercises.begin(name) };
    const open = async (): Promise<void> => {
      // A running attempt would block the next exercise once another run is open.
      if (exercises.attempt !== null) await exercises.leave();
      await place.go({ runId, view: 'cluster' });
      exercises.solvedPage = 'quiz';
    };
    return { status, verb: 'Resume', open };
  }

  return { entryOf };
}
