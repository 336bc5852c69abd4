/** Builds the fields of an exercise file from a draft. */
import { formatList } from '../../text/words.ts';
import { EXERCISE_ACTIONS, type ExerciseAction } from '../checkpoints.ts';
import { describeSides, describeTargets } from '../instructions.ts';
import { includesFault, listKeptFaults, type KeptFault } from '../faults/kept-faults.ts';
import {
  getObjectiveId,
  type Draft,
  type DraftActionKind,
  type DraftNode,
  type DraftObjective,
} from './draft.ts';
import { findKeptFaults } from './find-kept-faults.ts';

type Fields = Record<string, unknown>;

interface Decoy {
  readonly name: string;
  readonly unmet: readonly string[];
  readonly steps: readonly Fields[];
}

const INSTRUCTIONS: Readonly<Record<DraftActionKind, (object: string) => string>> = {
  kill: (node) => `Kill ${node}`,
  restart: (node) => `Restart ${node}`,
  pause: (node) => `Pause ${node}`,
  resume: (node) => `Resume ${node}`,
  partition: (sides) => `Cut off ${sides}`,
  reconnect: () => 'Reconnect the nodes that are cut off',
  heal: () => 'Heal all faults',
  transfer: (node) => `Transfer the leadership to ${node}`,
  campaign: (node) => `Start an election on ${node}`,
  call: (request) => request,
  add: () => 'Add a node',
  promote: (node) => `Promote ${node}`,
  remove: (node) => `Remove ${node}`,
};
export const DRAFT_ACTION_KINDS = Object.keys(INSTRUCTIONS) as readonly DraftActionKind[];
/** The tool with which a student undoes a mistake. */
const REMEDIES: Readonly<Partial<Record<DraftActionKind, ExerciseAction>>> = {
  kill: 'restart',
  pause: 'resume',
  partition: 'heal',
};
export const REPLACEMENT_WORDS = ', in place of the current partition';
const WRONG_NODE = 'The wrong node';
const EARLY_ENDS: Readonly<Record<KeptFault['state'], string>> = {
  down: 'Restarting too early',
  paused: 'Resuming too early',
  'cut off': 'Healing too early',
};
const FAULT_TEXTS = {
  summary: 'Break a cluster step by step, and watch how it reacts.',
  goal: 'A cluster makes progress while a majority of its nodes can communicate.',
  misconception: 'Every fault has the same effect, whichever node it hits.',
  source: 'The glossary in Help',
  explain:
    'An election and a write each need a majority. After each step, count the nodes that can still reach each other.',
};
const GIVEN_LOGS_TEXTS: typeof FAULT_TEXTS = {
  summary: 'Compare the logs of the nodes, and find out which node can be elected.',
  goal: 'Voters compare the term of the last entry first, and the length of the log second.',
  misconception: 'The longest log wins.',
  source: 'Raft §5.4.1',
  explain:
    'A node votes only for a candidate whose log is at least as up to date as its own, and a candidate needs a majority.',
};
const TITLE_CHARS_MAX = 80;
const TEXT_CHARS_MAX = 400;

export function buildExercise(draft: Draft) {
  const { title, cluster, workload, objectives } = draft;
  const tools = objectives.flatMap(({ kind }) => [kind, REMEDIES[kind]]);
  const offers = objectives.flatMap(({ offer, ...objective }) =>
    offer ? [{ label: offer.label, do: offer.do, during: getObjectiveId(objective) }] : [],
  );
  const decoys = [...buildWrongNodeDecoy(draft), ...buildEarlyEndDecoys(draft)];
  return {
    format: 'quorum-lab/exercise',
    version: 1,
    title: title.slice(0, TITLE_CHARS_MAX),
    minutes: 2 + Math.floor(objectives.length / 3),
    ...(cluster.logs ? GIVEN_LOGS_TEXTS : FAULT_TEXTS),
    hints: [
      'If a step does not finish, undo any fault that the steps did not ask for, or click “Start again”.',
    ],
    setup: { cluster, ...(workload && { workload }) },
    tools: EXERCISE_ACTIONS.filter((tool) => tools.includes(tool)),
    ...(offers.length > 0 && { offers: Object.fromEntries(offers.map((offer) => [offer.during, offer])) }),
    objectives: objectives.map((objective, at) => ({
      id: getObjectiveId(objective),
      text: describeObjective(objective),
      moments: buildMoments(objective, getHoldSeconds(draft)),
      keeps: findKeptFaults(objectives, at + 1),
    })),
    solution: buildSolution(draft, getHoldSeconds(draft)),
    ...(decoys.length > 0 && { decoys }),
  };
}

/** How long a lasting effect must hold, which is long enough for any node to time out. */
export function getHoldSeconds({ timeoutMs }: Draft): number {
  return Math.floor(timeoutMs / 1000) + 1;
}

function describeObjective({ kind, sides, offer, effects, isReplacement }: DraftObjective): string {
  const nodes = sides.map((side) => side.map((node) => ('role' in node ? node.role : node.words)));
  const action = INSTRUCTIONS[kind](
    kind === 'partition' ? describeSides(nodes) : (offer?.words ?? describeTargets(nodes.flat())),
  );
  const clauses = effects.flatMap(({ words }) => words ?? []);
  return `${action}${isReplacement ? REPLACEMENT_WORDS : ''}.${clauses.length === 0 ? '' : ` Check that ${formatList(clauses)}.`}`.slice(
    0,
    TEXT_CHARS_MAX,
  );
}

/** The first moment is the action, and each of the others is one effect. */
function buildMoments(objective: DraftObjective, holdSeconds: number): Fields[] {
  const nodes = objective.sides.flat();
  const names = nodes.map(({ name }, at) => (name.startsWith('$') ? name : `$other${at + 1}`));
  const guard = objective.effects.find((effect) => effect.guard)?.guard;
  const as = (objective.kind === 'add' || nodes.some((node) => 'role' in node)) && {
    as: names.length === 1 ? names[0] : names,
  };
  return [
    { did: objective.offer ? getObjectiveId(objective) : buildDid(objective), ...as },
    ...objective.effects.map(({ condition, lasts, words }) => ({
      ...(lasts === undefined ? { when: condition } : { [lasts]: condition, for: `${holdSeconds}s` }),
      ...(guard !== undefined && words !== undefined && { while: guard }),
    })),
  ];
}

function buildDid({ kind, sides }: DraftObjective): unknown {
  if (kind === 'heal' || kind === 'add') return kind;
  if (kind === 'reconnect') return { heal: 'network' };
  const targets = sides.map((side) => side.map(toTarget));
  return { [kind]: kind === 'partition' ? targets : targets[0]?.[0] };
}

function toTarget(node: DraftNode): string {
  return 'role' in node ? node.role : node.name;
}

/** Returns the steps of a student who takes `pauseSeconds` to read each objective. */
export function buildSolution(draft: Draft, pauseSeconds: number): Fields[] {
  const steps: Fields[] = [];
  let partitions: string[] = [];
  let heldSeconds = 0;
  for (const [at, objective] of draft.objectives.entries()) {
    const { kind, sides, effects, addedId } = objective;
    const roles = sides.flat().flatMap((node) => ('role' in node ? [[node.name, node.role]] : []));
    const name = `cut-${at + 1}`;
    // A step cannot wait for a button's reply, so the solution allows time for it.
    const [first, ...rest] =
      kind === 'call'
        ? [{ offer: getObjectiveId(objective) }]
        : [
            ...(roles.length === 0 ? [] : [{ let: Object.fromEntries(roles) }]),
            buildAction(objective, draft, name, partitions),
            ...(kind !== 'add' ? [] : sides.flat().map((node) => ({ let: { [node.name]: addedId } }))),
            ...effects.filter(({ lasts }) => lasts !== 'none').map(({ condition }) => ({ wait: condition })),
          ];
    steps.push({ after: `${heldSeconds + pauseSeconds}s`, ...first }, ...rest);
    heldSeconds = effects.filter(({ lasts }) => lasts ?? kind === 'call').length * getHoldSeconds(draft);
    if (kind === 'heal' || kind === 'reconnect' || objective.isReplacement) partitions = [];
    if (kind === 'partition') partitions.push(name);
  }
  return [...steps, { after: `${heldSeconds + 1}s`, say: 'All steps are done' }];
}

/** A new partition is called `name`. A replacement ends the `active` ones as it does in the window. */
function buildAction(
  { kind, sides, addedId, isReplacement }: DraftObjective,
  { cluster }: Draft,
  name: string,
  active: readonly string[],
): Fields {
  const groups = sides.map((side) => side.map((node) => node.name));
  const [node, ...others] = groups.flat();
  // A reconnection has no partition to name if the teacher has removed that step.
  if (kind === 'heal' || (kind === 'reconnect' && active.length === 0)) return { heal: 'all' };
  const heals = active.map((heal) => ({ heal }));
  if (kind === 'reconnect') return heals.length > 1 ? { parallel: [heals] } : { heal: active[0] };
  if (kind === 'add') return { add: { node: addedId } };
  if (kind !== 'partition') return { [kind]: addedId ?? node };
  const rest = others.length + 1 < cluster.nodes ? [['rest']] : [];
  const step = {
    partition: others.length === 0 ? { isolate: node } : { groups: [...groups, ...rest] },
    as: name,
  };
  return isReplacement ? { parallel: [[step, ...heals]] } : step;
}

/** Returns an attempt that applies the first fault to a node with the wrong role, if there is such a node. */
function buildWrongNodeDecoy(draft: Draft): Decoy[] {
  const at = draft.objectives.findIndex(({ kind }) => kind in REMEDIES);
  const objective = draft.objectives[at];
  const targets = objective?.sides.flat().map(toTarget).join() ?? '';
  const isTooSmall = draft.cluster.nodes < (objective?.kind === 'partition' ? 3 : 2);
  if (objective === undefined || isTooSmall || targets.includes('healthy-node') || draft.cluster.logs)
    return [];
  const { kind } = objective;
  const wrong = targets === 'healthy-follower' ? 'leader' : 'follower';
  const mistake = { [kind]: kind === 'partition' ? { isolate: wrong } : wrong };
  return [buildDecoy(WRONG_NODE, draft, at, buildStepsUntil(draft, draft.objectives.slice(0, at), mistake))];
}

/** For each kind of fault, returns an attempt that ends it before a client operation, or else before its effect. */
function buildEarlyEndDecoys(draft: Draft): Decoy[] {
  const { objectives } = draft;
  const attempts = objectives.flatMap((objective, at) =>
    listKeptFaults(findKeptFaults(objectives, at + 1)).flatMap((fault) => {
      const { kind, effects } = objective;
      const {
        state,
        nodes: [node],
      } = fault;
      const end = { down: { restart: node }, paused: { resume: node }, 'cut off': { heal: 'all' } }[state];
      const earlier = objectives.slice(0, at);
      if (kind === 'call') {
        const click = { after: '1s', offer: getObjectiveId(objective) };
        return [{ state, at, isCall: true, steps: [...buildStepsUntil(draft, earlier, end), click] }];
      }
      const takesTime = effects.some(({ lasts, condition }) => lasts ?? condition === 'leader elected');
      if (!takesTime || includesFault(listKeptFaults(findKeptFaults(earlier)), fault)) return [];
      const steps = buildStepsUntil(draft, [...earlier, { ...objective, effects: [] }], {
        after: '10ms',
        ...end,
      });
      return [{ state, at, isCall: false, steps }];
    }),
  );
  return Object.entries(EARLY_ENDS).flatMap(([state, name]) => {
    const fitting = attempts.filter((one) => one.state === state);
    const attempt = fitting.find(({ isCall }) => isCall) ?? fitting[0];
    return attempt === undefined ? [] : [buildDecoy(name, draft, attempt.at, attempt.steps)];
  });
}

/** Returns the steps that solve `objectives`, followed by a mistake. */
function buildStepsUntil(draft: Draft, objectives: Draft['objectives'], mistake: Fields): Fields[] {
  const steps = buildSolution({ ...draft, objectives }, getHoldSeconds(draft));
  return steps.with(-1, { after: steps.at(-1)?.['after'], ...mistake });
}

function buildDecoy(name: string, draft: Draft, at: number, steps: readonly Fields[]): Decoy {
  return {
    name,
    unmet: draft.objectives.slice(at, at + 1).map(getObjectiveId),
    steps: [...steps, { after: `${3 * getHoldSeconds(draft)}s`, say: `Step ${at + 1} is not done` }],
  };
}
