/** Lists the hints that the student can read at the current step. */
import type { ShownHint } from '../../api/exercise-types.ts';
import type { Exercise } from '../../exercises/exercise-fields.ts';
import type { HelpUsage } from '../../exercises/model/graded.ts';

/** Returns the objective's own hints, followed by those of the whole exercise. */
export function showHints(
  exercise: Exercise,
  objective: string | undefined,
  { hints: total, stepHints = [] }: HelpUsage,
): ShownHint[] {
  const show = (texts: readonly string[], read: number, scope = {}): ShownHint[] =>
    texts.map((text, at) => ({ text, isRead: at < read, note: { kind: 'hint', hint: at + 1, ...scope } }));
  const own = exercise.objectives.find(({ id }) => id === objective)?.hints ?? [];
  const ownRead = stepHints.find((one) => one.objective === objective)?.hints ?? 0;
  const generalRead = stepHints.reduce((rest, { hints }) => rest - hints, total);
  return [...show(own, ownRead, { objective }), ...show(exercise.hints, generalRead)];
}
