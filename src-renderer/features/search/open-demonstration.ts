import type { Demonstration } from '../../../src-main/api/index.ts';
import { capitalize } from '../../../src-main/explain/wording/format.ts';
import { usePageParam } from '../../stores/place/page-params.ts';
import { isViewName, useViewStore } from '../../stores/view.ts';
import { useCourseStore } from '../exercises/course-store.ts';
import { useExercisesStore } from '../exercises/exercises-store.ts';
import { useClaimsStore } from '../experiments/claims/claims-store.ts';
import { useExperimentsStore } from '../experiments/experiments-store.ts';
import { useQuestionsStore } from '../why/questions-store.ts';

/** Labels a search result, as in "Paxos question" or "Claim". */
export function describeKind({ kind, topic }: Demonstration): string {
  return capitalize(topic === undefined ? kind : `${topic} ${kind}`);
}

/** Returns a function that shows the place where a demonstration can be started. */
export function useOpenDemonstration(): (
  demonstration: Pick<Demonstration, 'kind' | 'name'>,
) => Promise<void> {
  const view = useViewStore();
  const questions = useQuestionsStore();
  const course = useCourseStore();
  const exercises = useExercisesStore();
  const experiments = useExperimentsStore();
  const claims = useClaimsStore();
  const markedExercise = usePageParam('exercises', 'exercise', null);

  async function openExercise(name: string): Promise<void> {
    markedExercise.value = name;
    view.show('exercises');
    // An open pack replaces the list of built-in exercises, so there may be no row to click.
    if ((await course.load()) && !course.exercises.some((one) => one.name === name))
      await exercises.begin(name);
  }

  return async ({ kind, name }) => {
    if (kind === 'question') return questions.open(name);
    if (kind === 'page' && isViewName(name)) return view.show(name);
    if (kind === 'exercise') return openExercise(name);
    if (kind === 'claim') claims.chosenId = name;
    experiments.show(kind === 'claim' ? 'claims' : name);
    view.show('experiments');
  };
}
