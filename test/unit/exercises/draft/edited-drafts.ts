/** Adds and removes random steps of a draft, and plays students who end a fault too early. */
import { describeCompletion } from '../../../../src-main/exercises/describe-completion.ts';
import { listStepChanges } from '../../../../src-main/exercises/draft/list-step-changes.ts';
import type { Exercise } from '../../../../src-main/exercises/exercise-fields.ts';
import { parseExercise } from '../../../../src-main/exercises/exercise.ts';
import { Grader } from '../../../../src-main/exercises/grader.ts';
import { checkExercise } from '../../../../src-main/exercises/verify-exercise.ts';
import { changeExerciseSteps } from '../../../../src-main/lab/authoring/change-steps.ts';
import { createSeededRandom } from '../../../../src-main/node/random.ts';
import {
  createInitialClusterState,
  reduceClusterState,
} from '../../../../src-main/trace/model/state/reducer.ts';
import { recordEvents } from '../exercise-fixtures.ts';
import { editPageRandomly } from './random-page-edits.ts';

/** Adds one of the offered steps, or replaces or removes the last step. Returns the same text if the simulation refuses the step. */
export async function changeRandomStep(text: string, random: () => number): Promise<string> {
  const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)]!;
  const exercise = parseExercise('draft.yaml', text);
  const { addable, replacements, whyNotAdd, whyNotRemove } = listStepChanges(exercise);
  if (whyNotAdd !== null || (whyNotRemove === null && random() < 0.3))
    return changeExerciseSteps(text, { remove: exercise.objectives.at(-1)!.id });
  const replacesLast = random() < 0.3;
  const add = random() < 0.3 ? 'call' : pick(replacesLast ? replacements : addable).id;
  const command = pick(['put lamp on', 'put "a: b" #1, {x}', 'get lamp', 'delete lamp']);
  return changeExerciseSteps(text, { add, command, replacesLast }).catch((error: Error) => {
    if (!error.message.endsWith('Choose another step.')) throw error;
    return text;
  });
}

/** Makes random changes, checks the result with `seeds`, and lists what is wrong with it. */
export async function judgeEditedDraft(
  draft: string,
  seed: number,
  changes: number,
  seeds: readonly number[],
): Promise<string[]> {
  const random = createSeededRandom(seed);
  let text = draft.replace(/^ {2}- (id|name): .*|^ {2}- \{.*/gm, '$& # mine');
  const comments = text.split('# mine').length;
  for (let count = 0; count < changes; count++)
    text = await changeRandomStep(editPageRandomly(text, random, 10), random);
  const exercise = parseExercise('draft.yaml', text);
  const problems = [
    ...(text.split('# mine').length === comments ? [] : ['A comment is lost.']),
    ...exercise.objectives
      .map((_, at) => describeCompletion(exercise, at))
      .filter((line) => /\$|” node|^$/.test(line)),
    ...(await checkExercise(exercise, seeds)).problems,
    ...(await judgeEarlyEnds(exercise)),
  ];
  return problems.length === 0 ? [] : [...problems, text];
}

/** Plays a student, and returns the last guidance, the setbacks on the way, and the faults at the end. */
export async function playStudent(exercise: Exercise, steps: object[]) {
  const grader = new Grader(exercise);
  const state = createInitialClusterState([]);
  const setbacks = new Set<string>();
  for (const event of await recordEvents(exercise, steps)) {
    grader.take(event);
    if (event.kind === 'operator' && (event.command as { kind: string }).kind === 'end') break;
    reduceClusterState(state, event);
    if (/^(operator|fault|process)/.test(event.kind)) setbacks.add(grader.guidance.setback);
  }
  const { solved, objectives } = grader.graded;
  return {
    ...grader.guidance,
    solved,
    met: objectives.filter(({ verdict }) => verdict === 'met').length,
    wasAccused: [...setbacks].some((setback) => setback.startsWith('You ')),
    halted: state.nodes.filter(({ status }) => status === 'killed' || status === 'paused'),
    partitions: state.faults.filter(({ type }) => type === 'partition').map(({ id }) => id),
  };
}

/** Before each step, ends each fault that lasts through that step in the simulated cluster, whatever the file says. */
export async function judgeEarlyEnds(exercise: Exercise): Promise<string[]> {
  const solution = exercise.solution as { after?: string }[];
  const starts = solution.flatMap(({ after }, at) => (after === undefined ? [] : [at]));
  const solve = (from: number, to = starts.length - 1): object[] => [
    ...solution.slice(starts[from], starts[to]),
    { after: solution[starts[to]!]!.after, say: 'Done' },
  ];
  const settle = { after: '15s', say: 'Settled' };
  const play = (...steps: object[]) => playStudent(exercise, steps);
  const problems = (await play(...solution)).wasAccused ? ['An honest student is accused.'] : [];
  for (let at = 1; at < exercise.objectives.length; at++) {
    const [before, after] = [await play(...solve(0, at)), await play(...solve(0, at + 1))];
    if (before.instruction.startsWith('first'))
      problems.push(`An honest student must ${before.instruction}.`);
    const ends: object[] = before.halted
      .filter(({ id }) => after.halted.some((node) => node.id === id))
      .map(({ id, status }) => ({ [status === 'paused' ? 'resume' : 'restart']: id }));
    if (ends.length > 0 || before.partitions.some((id) => after.partitions.includes(id)))
      ends.push({ heal: 'all' });
    for (const end of ends) {
      const report = (what: string) => problems.push(`${JSON.stringify(end)} before step ${at + 1} ${what}.`);
      const steps = [...solve(0, at), end, settle];
      if ((await play(...steps, ...solve(at, at + 1))).met > at) report('completes it');
      let seen = await play(...steps);
      if (!seen.setback.includes(`step ${at + 1} needs`)) report('is not explained');
      for (let count = 0; count < 9 && seen.instruction.startsWith('first'); count++) {
        const [, node, control = ''] = /click (n\d), then choose “(\w+)”/.exec(seen.instruction) ?? [];
        // A script cannot reconnect a single node.
        steps.push(control === 'Reconnect' ? { heal: 'all' } : { [control.toLowerCase()]: node }, settle);
        seen = await play(...steps);
      }
      const last = await play(...steps, ...solve(seen.met));
      if (!last.solved)
        report(`is a dead end at step ${last.met + 1}: ${last.setback} ${last.instruction} ${last.status}`);
    }
  }
  return problems;
}
