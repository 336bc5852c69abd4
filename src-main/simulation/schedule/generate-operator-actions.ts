/**
 * Generates random operator actions: single commands, and membership changes of all kinds, often as a related
 * sequence.
 */
import type { NodeId } from '../../consensus/replica.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import {
  randomDuration,
  pickNode,
  createFaultAction,
  type FaultGenerationContext,
} from './generate-faults.ts';
import type { ScheduleAction, PlannedMembershipChange, PlannedCommand } from './schedule.ts';

type Form =
  | 'learner-then-voter'
  | 'voter'
  | 'shrink'
  | 'demote'
  | 'replace'
  | 'replace-leader'
  | 'swap'
  | 'wrong';

type Transition = 'auto' | 'simple' | 'joint' | 'joint-explicit';

/**
 * Generates membership changes, starting at `atNs`. `spare` names a node that is not in any configuration.
 */
export function generateMembershipChanges(
  setting: FaultGenerationContext,
  atNs: Nanoseconds,
  spare: NodeId,
): ScheduleAction[] {
  const { dice, nodeRefs } = setting;
  const form = dice.weighted<Form>({
    'learner-then-voter': 2,
    voter: 2,
    shrink: nodeRefs.length > 2 ? 2 : 0,
    demote: nodeRefs.length > 2 ? 1.5 : 0,
    replace: 2,
    'replace-leader': 1,
    swap: nodeRefs.length > 3 ? 1 : 0,
    wrong: 0.5,
  });
  const later = (): Nanoseconds => (atNs += randomDuration(setting, 0.1, 0.8));
  const join: ScheduleAction = { atNs, kind: 'join', node: spare };
  const victim = pickNode(setting, 0.3);
  switch (form) {
    case 'learner-then-voter':
      return [
        join,
        change(later(), [{ kind: 'add-learner', node: spare }], 'auto'),
        ...changes(setting, later(), [{ kind: 'add-voter', node: spare }]),
      ];
    case 'voter':
      return [join, ...changes(setting, later(), [{ kind: 'add-voter', node: spare }])];
    case 'shrink':
      return changes(setting, atNs, [{ kind: 'remove', node: victim }]);
    case 'demote':
      return [
        ...changes(setting, atNs, [{ kind: 'add-learner', node: victim }]),
        ...changes(setting, later(), [{ kind: 'add-voter', node: victim }]),
      ];
    case 'replace':
      return [
        join,
        ...changes(setting, later(), [
          { kind: 'add-voter', node: spare },
          { kind: 'remove', node: victim },
        ]),
      ];
    case 'replace-leader':
      return [
        join,
        ...changes(setting, later(), [
          { kind: 'add-voter', node: spare },
          { kind: 'remove', node: '@0' },
        ]),
      ];
    case 'swap': {
      const [first = '@1', second = '@2'] = dice.sample(nodeRefs, 2);
      return [
        ...changes(setting, atNs, [{ kind: 'add-learner', node: first }]),
        ...changes(setting, later(), [
          { kind: 'add-voter', node: first },
          { kind: 'add-learner', node: second },
        ]),
      ];
    }
    case 'wrong':
      return changes(
        setting,
        atNs,
        nodeRefs.map((node) => ({ kind: 'remove', node })),
      );
  }
}

function changes(
  setting: FaultGenerationContext,
  atNs: Nanoseconds,
  list: readonly PlannedMembershipChange[],
): ScheduleAction[] {
  const { dice } = setting;
  const transition = dice.weighted<Transition>({ auto: 3, simple: 1, joint: 2, 'joint-explicit': 1 });
  const first = change(atNs, list, transition);
  if (transition !== 'joint-explicit') return [first];
  return [first, operator(atNs + randomDuration(setting, 0.2, 1.5), { kind: 'leave-joint' })];
}

function change(
  atNs: Nanoseconds,
  list: readonly PlannedMembershipChange[],
  transition: Transition,
): ScheduleAction {
  return operator(atNs, { kind: 'change-membership', changes: list, transition });
}

/**
 * Generates a fault that wipes a node's disk. The node can then rejoin only as a learner, so the fault is
 * usually followed by commands that remove the node, add it as a learner and promote it.
 */
export function generateDiskWipe(
  setting: FaultGenerationContext,
  atNs: Nanoseconds,
  node: NodeId,
): ScheduleAction[] {
  const { dice } = setting;
  const wipe = createFaultAction(atNs, { type: 'wiped-disk', node }, randomDuration(setting, 0.05, 1));
  const later = (): Nanoseconds => (atNs += randomDuration(setting, 0.3, 1));
  if (dice.chance(0.3)) return [wipe];
  return [
    wipe,
    change(later(), [{ kind: 'remove', node }], 'auto'),
    change(later(), [{ kind: 'add-learner', node }], 'auto'),
    change(later(), [{ kind: 'add-voter', node }], 'auto'),
  ];
}

export function generateOperatorCommand(setting: FaultGenerationContext, atNs: Nanoseconds): ScheduleAction {
  const { dice, nodeRefs } = setting;
  const kind = dice.weighted({ 'transfer-leadership': 3, campaign: 2, snapshot: 2, 'forget-leader': 1 });
  const node = pickNode(setting, kind === 'snapshot' ? 0.5 : 0);
  if (kind !== 'transfer-leadership') return operator(atNs, { kind, node });
  return operator(atNs, { kind, to: dice.pick(nodeRefs) });
}

function operator(atNs: Nanoseconds, command: PlannedCommand): ScheduleAction {
  return { atNs, kind: 'operator', command };
}
