/** Lists the steps that can follow the last step of a drafted exercise. It simulates nothing. */
import { nameAliases } from '../describe-completion.ts';
import { OBJECTIVES_MAX, type ExerciseFields } from '../exercise-fields.ts';
import { getExerciseProtocol, getExerciseQuorums } from '../exercise-scenario.ts';
import { isLeaderlessProtocol } from '../../trace/model/protocols/protocols.ts';
import type { StepChanges } from '../model/step-changes.ts';
import { getNextNumber, type Draft, type DraftActionKind, type DraftObjective, type Role } from './draft.ts';
import { findKeptFaults } from './find-kept-faults.ts';
import { readDraft } from './read-draft.ts';
import { countToleratedFailures } from '../../trace/model/quorums.ts';

type NextStep = StepChanges['addable'][number] & Pick<DraftObjective, 'kind' | 'sides'>;

export const NOT_A_DRAFT =
  'The steps of this exercise were written or changed by hand, so you can add or remove one only in the file.';
const FAULT_VERBS = [
  ['kill', 'Kill'],
  ['partition', 'Isolate'],
  ['pause', 'Pause'],
] as const;

export function listStepChanges(exercise: ExerciseFields): StepChanges {
  const draft = readDraft(exercise);
  if (draft === undefined)
    return { addable: [], replacements: [], whyNotAdd: NOT_A_DRAFT, whyNotRemove: NOT_A_DRAFT };
  const isFull = draft.objectives.length >= OBJECTIVES_MAX;
  const dependant = describeDependant(exercise, draft.objectives.length - 1);
  const listAfter = (objectives: Draft['objectives']): StepChanges['addable'] =>
    listNextSteps(exercise, { ...draft, objectives }).map(({ kind: _, sides: __, ...step }) => step);
  return {
    addable: isFull ? [] : listAfter(draft.objectives),
    replacements: dependant === null ? listAfter(draft.objectives.slice(0, -1)) : [],
    whyNotAdd: isFull ? `An exercise can have at most ${OBJECTIVES_MAX} steps.` : null,
    whyNotRemove: draft.objectives.length === 1 ? 'An exercise needs at least one step.' : null,
  };
}

export function listNextSteps(exercise: ExerciseFields, draft: Draft): NextStep[] {
  const { objectives, cluster } = draft;
  const { down = [], paused = [], cutOff = [] } = findKeptFaults(objectives) ?? {};
  const names = nameAliases(
    { objectives: exercise.objectives.slice(0, objectives.length) },
    objectives.length,
  );
  const count = (kind: DraftActionKind): number => objectives.filter((one) => one.kind === kind).length;
  const voters = cluster.nodes + count('promote') - count('remove');
  const impaired = new Set([...down, ...paused, ...cutOff.flat()]).size;
  const healthy = voters - impaired;
  const protocol = getExerciseProtocol(exercise);
  // Without a quorum, whether a leader remains depends on the timing.
  const hasLeader =
    impaired <= countToleratedFailures(voters, getExerciseQuorums(exercise)) &&
    !isLeaderlessProtocol(protocol);
  const roles: readonly Role[] = hasLeader ? ['leader', 'healthy-follower'] : ['healthy-node'];
  const onRole = (kind: DraftActionKind, verb: string, role: Role): NextStep => {
    const noun = role.replace('healthy-', '');
    const label = `${verb} ${role === 'leader' ? 'the' : 'a'} ${noun}`;
    return {
      id: `${kind}-${noun}`,
      label,
      kind,
      sides: [[{ name: `$${noun}${getNextNumber(draft)}`, role }]],
    };
  };
  const onKnown = (kind: DraftActionKind, verb: string, name: string): NextStep => {
    const words = names.get(name) ?? name;
    return {
      id: `${kind}-${name.replace('$', '')}`,
      label: `${verb} ${words}`,
      kind,
      sides: [[{ name, words }]],
    };
  };
  const plain = (kind: DraftActionKind, label: string): NextStep => ({ id: kind, label, kind, sides: [] });
  const isHalted = down.length + paused.length > 0;
  const listStepsByRole = (): NextStep[] => [
    // Isolate must leave a side of at least two nodes, or it would cut off both sides.
    ...FAULT_VERBS.filter(([kind]) => kind !== 'partition' || (voters > 2 && healthy > 1)).flatMap(
      ([kind, verb]) => roles.slice(0, Math.max(0, healthy)).map((role) => onRole(kind, verb, role)),
    ),
    ...(hasLeader && healthy > 1 && protocol === 'raft'
      ? [onRole('transfer', 'Transfer the leadership to', 'healthy-follower')]
      : []),
  ];
  const listStepsById = (): NextStep[] =>
    Object.keys(cluster.logs ?? {})
      .filter((id) => ![...down, ...paused].includes(id))
      .flatMap((id) => [onKnown('campaign', 'Start an election on', id), onKnown('kill', 'Kill', id)]);
  return [
    { ...plain('call', 'Write or read a key'), placeholder: 'put lamp on' },
    ...down.map((name) => onKnown('restart', 'Restart', name)),
    ...paused.map((name) => onKnown('resume', 'Resume', name)),
    ...(isHalted && cutOff.length > 0 ? [plain('reconnect', 'Heal the partition')] : []),
    ...(healthy < voters ? [plain('heal', 'Heal all faults')] : []),
    ...(cluster.logs ? listStepsById() : listStepsByRole()),
  ];
}

/** Says which part of the file, other than a step, refers to the step at index `at`, if any does. */
export function describeDependant(
  { objectives, offers, questions, never }: ExerciseFields,
  at: number,
): string | null {
  const step = objectives[at];
  if (step === undefined) return null;
  const earlier = objectives.slice(0, at).flatMap(({ moments }) => moments.flatMap(({ as = [] }) => as));
  const own = [step.id, ...step.moments.flatMap(({ as = [] }) => as)].filter(
    (name) => !earlier.includes(name),
  );
  const references = {
    'A question': questions.flatMap(({ after, choices }) => [
      after,
      ...choices.flatMap((choice) => [choice.when?.sentence, choice.while?.sentence]),
    ]),
    'A button': Object.entries(offers).flatMap(([name, { during }]) => (name === step.id ? [] : during)),
    'A condition under “never”': never.map(({ sentence }) => sentence),
  };
  const [user] =
    Object.entries(references).find(([, texts]) =>
      texts
        .join(' ')
        .split(' ')
        .some((word) => own.includes(word)),
    ) ?? [];
  return user === undefined ? null : `${user} depends on step ${at + 1}. Change it in the file first.`;
}
