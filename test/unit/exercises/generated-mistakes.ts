/** Replaces each kill, pause and partition of a solution with other targets, and checks the guidance that the student gets. */
import type { Exercise } from '../../../src-main/exercises/exercise-fields.ts';
import { getSolutionWithBonusSteps } from '../../../src-main/exercises/exercise.ts';
import { Grader } from '../../../src-main/exercises/grader.ts';
import type { StepGuidance } from '../../../src-main/exercises/model/graded.ts';
import { createSeededRandom } from '../../../src-main/node/random.ts';
import { createInitialNodeIds } from '../../../src-main/scenarios/language/names.ts';
import { toShuffled } from '../../../src-main/scenarios/performing/fault-step-runner.ts';
import { sized } from '../../support/full-size.ts';
import { recordEvents } from './exercise-fixtures.ts';

type Step = Readonly<Record<string, unknown>>;

interface Outcome extends StepGuidance {
  readonly met: number;
  /** The number of commands that the lab rejected. */
  readonly rejected: number;
  /** The first fault that was blamed at any time, and the number of objectives that were met by then. */
  readonly blame: { readonly setback: string; readonly met: number } | undefined;
}

const FAULTS = ['kill', 'pause', 'partition'];
/** More than any step of the course waits for an effect. */
const LONG_WAIT = { after: '25s', say: 'Waited' };
const READ_EVERY_NS = 200e6;
/** How many partitions of each shape are tried in a step. */
const SAMPLE = sized(1, 20);

/** Plays the steps, and reads the guidance more often than the window does. */
export async function playAndRead(exercise: Exercise, steps: readonly object[], seed = 1): Promise<Outcome> {
  const grader = new Grader(exercise);
  const countMet = (): number =>
    [...grader.graded.objectives, ...grader.graded.bonus].filter(({ verdict }) => verdict === 'met').length;
  let blame: Outcome['blame'];
  let readNs = 0;
  const events = await recordEvents(exercise, [...steps], seed);
  const rejected = events.filter((event) => event.kind === 'operator' && event.refused !== undefined).length;
  for (const event of events) {
    grader.take(event);
    if (blame !== undefined || event.atNs < readNs + READ_EVERY_NS) continue;
    readNs = event.atNs;
    const { wayBack, setback } = grader.guidance;
    if (wayBack !== null) blame = { setback, met: countMet() };
  }
  return { ...grader.guidance, met: countMet(), rejected, blame };
}

/** Returns the index of each step of the solution and its bonus that kills, pauses or partitions. */
export function listFaultSteps(exercise: Exercise): number[] {
  const steps = getSolutionWithBonusSteps(exercise) as Step[];
  return steps.flatMap((step, at) => (FAULTS.some((fault) => fault in step) ? [at] : []));
}

/** Returns every single target for an action, and a random sample of each other shape of partition. */
function listTargets(action: string, nodes: readonly string[], random: () => number): unknown[] {
  if (action !== 'partition') return [...nodes];
  const pairs = nodes.flatMap((a, at) => nodes.slice(at + 1).map((b) => [a, b] as const));
  const shapes = [
    pairs.map((pair) => ({ groups: [pair, ['rest']] })),
    pairs.map(([a, b]) => ({ groups: [[a], [b], ['rest']] })),
    pairs.map(([a, b]) => ({ links: [`${a}>${b}`, `${b}>${a}`] })),
    pairs.flatMap(([a, b]) => [{ oneWay: { from: a, to: b } }, { oneWay: { from: b, to: a } }]),
    nodes.map((bridge) => ({ bridge })),
    [{ groups: nodes.map((node) => [node]) }, { ring: 'majority' }].slice(0, nodes.length < 5 ? 1 : 2),
  ];
  return [
    ...nodes.map((isolate) => ({ isolate })),
    ...shapes.flatMap((all) => toShuffled<unknown>(all, random).slice(0, SAMPLE)),
  ];
}

/** Describes how far an attempt has come, whichever nodes it used. */
function describeProgress({ met, instruction, status }: Outcome): string {
  return [met, instruction, /Waiting[^.]*/.exec(status)?.[0]].join().replace(/n\d/g, 'a node');
}

/**
 * Tries other targets in the solution's step at index `at`. Each must either work as the solution's does, without
 * blame, or get a sentence and a way back. After an undo, the rest of the solution must meet every objective.
 */
export async function judgeOtherTargets(exercise: Exercise, at: number, seed: number): Promise<string[]> {
  const solution = getSolutionWithBonusSteps(exercise) as Step[];
  const [before, step = {}, after] = [solution.slice(0, at), solution[at], solution.slice(at + 1)];
  const action = FAULTS.find((fault) => fault in step) ?? '';
  const play = (...steps: object[]): Promise<Outcome> => playAndRead(exercise, [...before, ...steps], seed);
  const expected = await play(step, LONG_WAIT);
  const { nodes } = exercise.setup!.cluster as { nodes: number };
  const problems: string[] = [];
  for (const target of listTargets(action, createInitialNodeIds(nodes), createSeededRandom(seed + at))) {
    const mistake = [{ ...step, [action]: target, as: 'tried', refused: 'allowed' }, LONG_WAIT];
    const seen = await play(...mistake);
    // The window does not offer to kill a node that is down.
    if (seen.rejected > expected.rejected) continue;
    const report = (what: string, outcome = seen): void =>
      void problems.push(`${JSON.stringify(target)} ${what}: ${JSON.stringify(outcome)}`);
    const { setback, wayBack, mustRestart, blame } = seen;
    if (blame !== undefined && (seen.met > blame.met || (wayBack === null && !mustRestart)))
      report('is blamed, but works');
    if (wayBack === null && !mustRestart) {
      const isExplained = setback !== '' && seen.instruction !== '';
      if (!isExplained && describeProgress(seen) !== describeProgress(expected))
        report('leaves the student waiting');
      continue;
    }
    if (setback === '') report('gets no sentence');
    if (wayBack === null || wayBack === 'restart') continue;
    const undo = wayBack.map((command) =>
      'node' in command ? { [command.kind]: command.node } : { heal: 'tried' },
    );
    const retry = [...mistake, ...undo, { after: '15s', say: 'Recovered' }];
    const undone = await play(...retry);
    if (undone.setback !== '' || undone.instruction === '') report('is not undone', undone);
    // The student follows the instruction if it names a node. Otherwise the undo may have changed the roles.
    const named = /^click (n\d)/.exec(undone.instruction)?.[1];
    const alias = /\$[\w-]+/.exec(JSON.stringify(step))?.[0];
    const choice = before.findLast(
      (one) => alias !== undefined && JSON.stringify(one['let'] ?? '').includes(alias),
    );
    const rest = JSON.stringify([...(choice && !named ? [{ let: choice['let'] }] : []), step, ...after]);
    const renamed = alias === undefined ? rest : rest.replaceAll(alias, named ?? '$again');
    const last = await play(...retry, ...(JSON.parse(renamed) as object[]));
    if (last.met < exercise.objectives.length) report('cannot be finished after the undo', last);
  }
  return problems;
}
