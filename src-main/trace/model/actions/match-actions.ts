/** Finds the faults and commands of one run that another run lacks. Their times need not agree. */
import { isRecord } from '../../../text/records.ts';
import type { Nanoseconds } from '../events.ts';
import { takesNodeDown } from '../faults/effects.ts';
import { isReaction, type RunActions, type RunCommand, type RunFault } from './run-actions.ts';

/** The part of a run that follows a time. Faults that were active at that time belong to it. */
export interface ActionsSince {
  readonly actions: RunActions;
  readonly sinceNs: Nanoseconds;
}

export interface UnmatchedActions {
  readonly faults: readonly RunFault[];
  /** Faults that both runs had, but that did not end in the other run. */
  readonly endings: readonly RunFault[];
  readonly commands: readonly RunCommand[];
}

/** Parameters that label a fault, or that the lab chooses at random. */
const INCIDENTAL_PARAMETERS: readonly string[] = ['shape', 'origin', 'seed', 'kept'];
/** A fork keeps a node down whatever took it down, but these faults also change its disk. */
const DISK_DAMAGE: readonly string[] = ['wiped-disk', 'stale-disk', 'bit-rot'];
/** A transfer, a campaign or a snapshot is not listed, because it is skipped if it has nothing to do. */
const MATCHED_COMMANDS: readonly unknown[] = [
  'put',
  'get',
  'delete',
  'cas',
  'workload',
  'release',
  'change-membership',
  'leave-joint',
  'add-node',
  'remove-node',
  'promote',
  'demote',
  'replace-node',
  'force-new-cluster',
];

/** Returns what only `a` had, and the faults that only `b` had. */
export function matchActions(
  a: ActionsSince,
  b: ActionsSince,
): { readonly onlyA: UnmatchedActions; readonly onlyB: readonly RunFault[] } {
  const [inA, inB] = [new Set(listFaults(a)), new Set(listFaults(b))];
  const endings: RunFault[] = [];
  const pairUp = (getKey: (fault: RunFault) => string, fits: (x: RunFault, y: RunFault) => boolean): void => {
    const candidates = Map.groupBy(inB, getKey);
    for (const x of inA) {
      const y = candidates.get(getKey(x))?.find((one) => inB.has(one) && fits(x, one));
      if (y === undefined) continue;
      inA.delete(x);
      inB.delete(y);
      if (x.toNs !== null && y.toNs === null) endings.push(x);
    }
  };
  pairUp(getStateKey, (x, y) => x.fromNs <= a.sinceNs || y.fromNs <= b.sinceNs);
  const isLater = (x: RunFault, y: RunFault): boolean => x.fromNs > a.sinceNs && y.fromNs > b.sinceNs;
  const sameRole = (x: RunFault, y: RunFault): boolean => getRoleKey(x) === getRoleKey(y);
  const sameTargets = (x: RunFault, y: RunFault): boolean => getTargetsKey(x) === getTargetsKey(y);
  // Without a leader, no node has a role that could differ.
  const hasNoRole = (x: RunFault): boolean => x.leader === undefined;
  for (const fits of [sameRole, sameTargets, hasNoRole])
    pairUp(getKindKey, (x, y) => isLater(x, y) && fits(x, y));
  return {
    onlyA: { faults: [...inA], endings, commands: subtractCommands(listCommands(a), listCommands(b)) },
    onlyB: [...inB],
  };
}

/** Returns what a fork failed to repeat. A node that stopped by itself is a result of the original, and no action. */
export function findUnrepeated(original: ActionsSince, fork: ActionsSince): UnmatchedActions {
  const { faults, endings, commands } = matchActions(original, fork).onlyA;
  const isInjected = ({ type, startedBy }: RunFault): boolean => type !== 'crash' && !isReaction(startedBy);
  return { faults: faults.filter(isInjected), endings: endings.filter(isInjected), commands };
}

function listFaults({ actions, sinceNs }: ActionsSince): RunFault[] {
  return actions.faults.filter(({ toNs }) => (toNs ?? Infinity) > sinceNs);
}

function listCommands({ actions, sinceNs }: ActionsSince): RunCommand[] {
  return actions.commands.filter(
    ({ atNs, command }) => atNs > sinceNs && MATCHED_COMMANDS.includes(command['kind']),
  );
}

function subtractCommands(a: readonly RunCommand[], b: readonly RunCommand[]): RunCommand[] {
  const getKey = ({ command: { kind, key, value, clients } }: RunCommand): string =>
    JSON.stringify([kind, key, value, clients]);
  const left = Map.groupBy(b, getKey);
  return a.filter((command) => left.get(getKey(command))?.pop() === undefined);
}

/** Identifies what an active fault does to the cluster. */
function getStateKey(fault: RunFault): string {
  const isDown = (takesNodeDown(fault) || fault.type === 'crash') && !DISK_DAMAGE.includes(fault.type);
  return `${isDown ? 'down' : fault.type} ${getTargetsKey(fault)}`;
}

function getKindKey({ type, targets, parameters }: RunFault): string {
  const own = Object.entries(parameters).filter(([name]) => !INCIDENTAL_PARAMETERS.includes(name));
  return JSON.stringify([type, targets.length, Object.fromEntries(own)], (_, value: unknown) =>
    isRecord(value)
      ? Object.fromEntries(Object.entries(value).sort(([x], [y]) => x.localeCompare(y)))
      : value,
  );
}

function getTargetsKey({ targets }: RunFault): string {
  return targets.toSorted().join();
}

/** Counts the targets that begin at the leader, and those that end at it. */
function getRoleKey({ targets, leader }: RunFault): string {
  const ends = targets.map((target) => target.split('>'));
  return [0, -1].map((end) => ends.filter((nodes) => nodes.at(end) === leader).length).join();
}
