/** Tells the author of an exercise what the grader checks in a step. */
import { formatList, shortenMiddle } from '../text/words.ts';
import {
  getActionName,
  listActionTargets,
  type ExerciseAction,
  type ExerciseCheckpoint,
  type ExercisePanelAction,
  type ParsedExerciseCondition,
} from './checkpoints.ts';
import type { Exercise } from './exercise-fields.ts';
import { getButtonSteps } from './exercise-scenario.ts';
import { describeTargets } from './instructions.ts';
import { listLastingFaults, type KeptFault } from './faults/kept-faults.ts';
import { describeExerciseCondition } from './reasons.ts';

type Steps = Pick<Exercise, 'objectives' | 'offers'>;
type Names = ReadonlyMap<string, string>;

const ACTIONS: Readonly<Record<ExerciseAction | ExercisePanelAction, (node: string) => string>> = {
  kill: (node) => `${node} is killed`,
  restart: (node) => `${node} is restarted`,
  pause: (node) => `${node} is paused`,
  resume: (node) => `${node} is resumed`,
  partition: (node) => `a partition affects ${node}`,
  heal: () => 'a fault is healed',
  release: (node) => `a held message is delivered to ${node}`,
  campaign: (node) => `${node} is made to start an election`,
  transfer: (node) => `the leadership is transferred to ${node}`,
  workload: () => 'the workload is changed',
  add: (node) => `${node} is added`,
  promote: (node) => `${node} is promoted`,
  remove: (node) => `${node} is removed`,
  replace: (node) => `the disk of ${node} is replaced`,
  'force-new-cluster': (node) => `a new cluster is forced on ${node}`,
  'lying-disk': (node) => `the disk of ${node} lies about fsync`,
  point: () => 'the faulty event is submitted',
  answer: () => 'the question is answered correctly',
};
/** The status that only confirms an action. */
const STATUS_AFTER: Readonly<Record<string, string>> = {
  kill: 'down',
  pause: 'paused',
  restart: 'up',
  resume: 'up',
};
const COMMAND_CHARS_MAX = 40;

/** Returns a clause that follows "Done when", such as `put lamp off succeeds while the old leader is isolated`. */
export function describeCompletion(exercise: Steps, index: number): string {
  const { objectives } = exercise;
  const { moments = [], keeps } = objectives[index] ?? {};
  const names = nameAliases(exercise, index);
  const clauses = moments.flatMap((moment, at) => {
    const { while: guard } = moment;
    if (
      moment.when?.kind === 'any-leader' &&
      moment.for &&
      guard?.kind === 'few-elections' &&
      guard.atMost === 0
    )
      return `the leader stays the same for ${moment.for / 1000} s`;
    const next = moments[at + 1];
    const isGuarded =
      guard !== undefined && guard.sentence !== next?.while?.sentence && !confirms(guard, moments[0]);
    const clause = describeMoment(moment, exercise, names);
    if (isGuarded) return `${clause} while ${describeState(guard, exercise, names)}`;
    return isImplied(moment, moments[at - 1], next) ? [] : clause;
  });
  const faults = listLastingFaults(objectives[index - 1]?.keeps, keeps).map((fault) =>
    describeFault(fault, names),
  );
  const link = clauses.at(-1)?.includes(' while ') ? 'and' : 'while';
  return joinClauses(clauses, names) + (faults.length === 0 ? '' : ` ${link} ${formatList(faults)}`);
}

/** Names a node once if both of two clauses start with it. */
function joinClauses(clauses: readonly string[], names: Names): string {
  const [first = '', second = ''] = clauses;
  const subject = [...names.values()].find((name) => clauses.every((one) => one.startsWith(`${name} `)));
  return clauses.length === 2 && subject !== undefined
    ? `${first} and${second.slice(subject.length)}`
    : formatList(clauses);
}

/** Names each alias as the objective at `index` sees it: `the old leader`, `the follower from step 2`. */
export function nameAliases({ objectives }: Pick<Exercise, 'objectives'>, index: number): Names {
  const aliases = objectives.slice(0, index + 1).flatMap(({ moments }, step) =>
    moments.flatMap((moment) =>
      [moment.as ?? []].flat().flatMap((alias, at) => {
        const target = listActionTargets(moment)[at] ?? '';
        const noun = target === 'leader' ? 'old leader' : target.endsWith('follower') ? 'follower' : 'node';
        return alias === target ? [] : [{ alias, step, noun }];
      }),
    ),
  );
  return new Map(
    aliases.map(({ alias, step, noun }) => {
      const alike = aliases.filter((one) => one.noun === noun);
      const peers = alike.filter((one) => one.step === step).map((one) => one.alias);
      if (noun === 'old leader' && alike.length === 1) return [alias, 'the old leader'];
      if (peers.length > 1) return [alias, `${noun} ${peers.indexOf(alias) + 1} from step ${step + 1}`];
      return [alias, step === index ? `that ${noun}` : `the ${noun} from step ${step + 1}`];
    }),
  );
}

/** True if the moment before or after this one already says it. */
function isImplied(
  moment: ExerciseCheckpoint,
  previous?: ExerciseCheckpoint,
  next?: ExerciseCheckpoint,
): boolean {
  const { did, when } = moment;
  if ((moment.for ?? moment.within) !== undefined) return false;
  if (when !== undefined) return confirms(when, previous) || when.sentence === next?.while?.sentence;
  const result = next?.when ?? next?.none;
  if (result === undefined) return false;
  return 'offer' in result ? result.offer === did : did === 'heal' && result.kind === 'over';
}

function confirms(condition: ParsedExerciseCondition, action: ExerciseCheckpoint | undefined): boolean {
  return (
    action !== undefined &&
    condition.kind === 'status' &&
    condition.status === STATUS_AFTER[getActionName(action) ?? ''] &&
    [action.as, ...listActionTargets(action)].includes(condition.node)
  );
}

function describeMoment(moment: ExerciseCheckpoint, exercise: Steps, names: Names): string {
  const { when, none, for: forMs, within, times = 1 } = moment;
  return [
    when && describeState(when, exercise, names),
    none && describeAbsence(none, exercise, names),
    moment.did && describeAction(moment, exercise, names),
    when && times > 1 && `${times} times`,
    forMs && `for ${forMs / 1000} s`,
    within && `within ${within / 1000} s`,
  ]
    .filter(Boolean)
    .join(' ');
}

function describeAction(moment: ExerciseCheckpoint, { offers }: Steps, names: Names): string {
  const { did } = moment;
  const offer = typeof did === 'string' ? offers[did] : undefined;
  if (offer !== undefined) return `“${offer.label}” is clicked`;
  if (typeof did === 'object' && Array.isArray(did.partition))
    return formatList(did.partition.map((nodes) => describeFault({ state: 'cut off', nodes }, names)));
  const [target] = listActionTargets(moment);
  if (target === 'network') return 'the partition is healed';
  const describe = Object.entries(ACTIONS).find(([action]) => action === getActionName(moment))?.[1];
  return describe?.(target === undefined ? 'a node' : describeTargets([target], names)) ?? '';
}

function describeFault({ state, nodes }: KeptFault, names: Names): string {
  const single = state === 'cut off' ? 'isolated' : state;
  return `${describeTargets(nodes, names)} ${nodes.length === 1 ? `is ${single}` : `are ${state}`}`;
}

function describeState(condition: ParsedExerciseCondition, exercise: Steps, names: Names): string {
  return condition.kind === 'offer' && condition.standing === 'acknowledged'
    ? `${nameRequest(condition.offer, exercise)} succeeds`
    : describeExerciseCondition(condition, exercise, names);
}

function describeAbsence(condition: ParsedExerciseCondition, exercise: Steps, names: Names): string {
  if (condition.kind === 'offer' && condition.standing === 'acknowledged')
    return `${nameRequest(condition.offer, exercise)} does not succeed`;
  if (condition.kind === 'elected') return 'no new leader is elected';
  if ((condition.kind === 'writes' || condition.kind === 'operations') && condition.atLeast === 1)
    return `no ${condition.kind === 'writes' ? 'write' : 'operation'} succeeds`;
  return `it is not true that ${describeState(condition, exercise, names)}`;
}

/** Returns the client command of a button that only sends a plain one, and otherwise the button's label. */
function nameRequest(offer: string, { offers }: Steps): string {
  const [step = {}, ...others] = getButtonSteps(offers[offer]);
  const call = ['put', 'get', 'delete'].find((name) => name in step);
  const { key, value, awaited: _, ...options } = (step[call ?? ''] ?? {}) as Record<string, unknown>;
  return key === undefined || others.length + Object.keys(options).length > 0
    ? `“${offers[offer]?.label ?? offer}”`
    : shortenMiddle([call, key, value].join(' ').trim(), COMMAND_CHARS_MAX);
}
