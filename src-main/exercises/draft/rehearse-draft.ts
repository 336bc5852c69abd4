/** Simulates students who follow a draft, and removes what does not work for all of them. */
import { exerciseSchema } from '../exercise.ts';
import { runSimulatedAttempt, SOLUTION_SCRIPT_NAME } from '../scripted-attempt.ts';
import { listCheckSeeds } from '../verify-exercise.ts';
import { buildExercise, buildSolution, getHoldSeconds } from './build-exercise.ts';
import { DraftError, type Draft, type DraftNode, type DraftObjective } from './draft.ts';

/** The first moment that a student did not reach. Moment 0 is the objective's action. */
interface Obstacle {
  readonly objective: number;
  readonly moment: number;
}

interface Student {
  readonly seed: number;
  readonly pauseSeconds: number;
}

/** The number of quick students, and of slow ones. */
const OTHER_STUDENTS = 5;
/** How many times longer than the solution a slow student waits. */
const SLOWNESS = 5;

/** Throws {@link DraftError} if not even the first action can be repeated. */
export function rehearseDraft(planned: Draft): Promise<Draft> {
  return rehearse(planned, removeObstacle);
}

/** Like {@link rehearseDraft}, but only drops effects of the last objective. Rejects if that is not enough. */
export function rehearseLastStep(planned: Draft): Promise<Draft> {
  return rehearse(planned, (draft, obstacle) => {
    const { objective: at, moment } = obstacle;
    if (at < draft.objectives.length - 1)
      throw new Error(
        `Step ${at + 1} does not work in every attempt, so no step can follow it. Remove it first.`,
      );
    const last = draft.objectives[at];
    if (last?.effects[moment - 1]?.words === undefined)
      throw new Error(
        `“${last?.origin}” does not work in every attempt as step ${at + 1}. Choose another step.`,
      );
    return removeObstacle(draft, obstacle);
  });
}

async function rehearse(planned: Draft, revise: typeof removeObstacle): Promise<Draft> {
  const usual = getHoldSeconds(planned);
  const seeds = listCheckSeeds();
  const students = seeds.flatMap((seed): Student[] => [
    { seed, pauseSeconds: usual },
    ...(seed > OTHER_STUDENTS ? [] : [1, usual * SLOWNESS]).map((pauseSeconds, at) => ({
      seed: seed + (at + 1) * seeds.length,
      pauseSeconds,
    })),
  ]);
  // A change shifts the timing of the later steps, so every student must solve the final draft.
  const passed = new Set<Student>();
  let draft = planned;
  while (passed.size < students.length)
    for (const student of students)
      while (!passed.has(student)) {
        const obstacle = await findObstacle(draft, student);
        if (obstacle === undefined) passed.add(student);
        else {
          draft = revise(draft, obstacle);
          passed.clear();
        }
      }
  return { ...draft, notes: [...draft.notes, ...draft.objectives.flatMap(({ notes = [] }) => notes)] };
}

async function findObstacle(draft: Draft, { seed, pauseSeconds }: Student): Promise<Obstacle | undefined> {
  const { data: exercise } = exerciseSchema.safeParse(buildExercise(draft));
  if (exercise === undefined) return { objective: draft.objectives.length - 1, moment: 0 };
  // Grading each moment as an objective of its own shows which moment is not reached.
  const objectives = exercise.objectives.flatMap((whole, objective) =>
    whole.moments.map((one, moment) => ({ ...whole, moments: [one], objective, moment })),
  );
  const script = { name: SOLUTION_SCRIPT_NAME, steps: buildSolution(draft, pauseSeconds) };
  const result = await runSimulatedAttempt({ ...exercise, id: 'draft', objectives }, script, seed);
  if (result.beganNs === null)
    throw new DraftError('the cluster does not elect a leader by itself. Use shorter election timeouts.');
  if (result.solved && result.failure === null) return undefined;
  return objectives[result.objectives.findIndex(({ verdict }) => verdict !== 'met')] ?? objectives.at(-1);
}

/** Drops an effect. For an action, it first accepts any healthy node, and then ends the draft before the action. */
function removeObstacle(draft: Draft, { objective: at, moment }: Obstacle): Draft {
  const { objectives, notes } = draft;
  const objective = objectives[at];
  const words = objective?.effects[moment - 1]?.words;
  const revise = (changed: DraftObjective, note: string): Draft => ({
    ...draft,
    objectives: objectives.with(at, { ...changed, notes: [...(changed.notes ?? []), note] }),
  });
  if (objective !== undefined && words !== undefined)
    return revise(
      { ...objective, effects: objective.effects.toSpliced(moment - 1, 1) },
      `Step ${at + 1} does not check that ${words}, because that does not happen in every attempt.`,
    );
  if (objective?.sides.flat().some((node) => 'role' in node && node.role !== 'healthy-node')) {
    const relax = (node: DraftNode): DraftNode => ('role' in node ? { ...node, role: 'healthy-node' } : node);
    return revise(
      { ...objective, sides: objective.sides.map((side) => side.map(relax)) },
      `Step ${at + 1} accepts any healthy node, because the roles differ between attempts.`,
    );
  }
  if (at === 0)
    throw new DraftError(`the first action cannot be repeated on a new cluster: ${objective?.origin}.`);
  const reason = 'Left out, because it or an earlier action does not work in every attempt';
  return {
    ...draft,
    objectives: objectives.slice(0, at),
    notes: [...notes, ...objectives.slice(at).map(({ origin }) => `${reason}: ${origin}.`)],
  };
}
