/** Turns what a recorded run did after a fork point into actions that a fork can perform. */
import type { NodeId } from '../../consensus/replica.ts';
import { isRecord } from '../../text/records.ts';
import type { UnmatchedActions } from '../../trace/model/actions/match-actions.ts';
import {
  isActiveAt,
  isReaction,
  listFaultNodes,
  type RunActions,
  type RunCommand,
  type RunFault,
} from '../../trace/model/actions/run-actions.ts';
import type { Command } from '../../trace/model/commands/commands.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { Fault } from '../../trace/model/faults/fault.ts';
import { parseRecordedFault } from '../../trace/model/faults/recorded-fault.ts';
import { NODE_NAME_PATTERN } from '../../trace/model/node-names.ts';
import { listNodesInFault } from '../language/faults.ts';
import { flattenSteps, getStepFault, listFaultsInStep, type ScenarioStep } from '../language/step.ts';
import { isCommand, type RepeatedAction, type Repetition } from './repetition.ts';

/** These commands are repeated through the faults that they started. */
const FAULT_COMMANDS: readonly unknown[] = ['inject', 'kill', 'stop', 'pause'];

export interface PlannedRepetition {
  readonly repetition: Repetition;
  /** What no fork can repeat. */
  readonly impossible: UnmatchedActions;
}

/** @param steps The steps of the original's scenario, which show whether it chose a node by name or by role. */
export function planRepetition(
  { commands, faults }: RunActions,
  atNs: Nanoseconds,
  steps: readonly ScenarioStep[],
): PlannedRepetition {
  const impossible = { faults: [] as RunFault[], endings: [], commands: [] as RunCommand[] };
  const planned: (Omit<RepeatedAction, 'afterMs'> & { atNs: Nanoseconds })[] = [];
  const named = new Set(JSON.stringify(steps).match(/\bn\d+\b/g));
  const repeated = new Set<RunCommand | undefined>();
  const started = Map.groupBy(faults, ({ startedBy }) => startedBy);

  const planFault = (recorded: RunFault, startNs: Nanoseconds): void => {
    const fault = parseFault(recorded);
    if (fault === undefined) {
      if (recorded.type !== 'crash') impossible.faults.push(recorded);
      return;
    }
    const forMs = getDurationMs(recorded);
    planned.push({
      atNs: startNs,
      command: { kind: 'inject', fault, ...(forMs !== undefined && { forMs }) },
      fault: recorded.id,
      ...describeAim(
        recorded.leader,
        recorded.startedBy?.origin === 'scenario' && isAimedByName(recorded, steps),
      ),
    });
  };

  for (const recorded of commands) {
    if (recorded.atNs <= atNs || isReaction(recorded)) continue;
    if (FAULT_COMMANDS.includes(recorded.command['kind'])) {
      for (const fault of started.get(recorded) ?? []) planFault(fault, recorded.atNs);
      continue;
    }
    const command = toCommand(recorded.command);
    if (command === undefined || command.kind === 'stop-at-finding') continue;
    // The fork's messages have other ids.
    if (command.kind === 'release' && Array.isArray(command.which)) {
      impossible.commands.push(recorded);
      continue;
    }
    const nodes = listCommandNodes(command);
    const isByName = recorded.origin === 'scenario' && nodes.every((node) => named.has(node));
    planned.push({ atNs: recorded.atNs, command, ...describeAim(recorded.leader, isByName) });
    repeated.add(recorded);
  }
  for (const fault of faults) {
    const { id, fromNs, toNs, startedBy, endedBy } = fault;
    // A command that was still in progress at the fork point, or no command at all, started this fault.
    if (fromNs > atNs && (startedBy?.atNs ?? 0) <= atNs) planFault(fault, fromNs);
    // A timed fault ends by itself.
    if (toNs !== null && toNs > atNs && !repeated.has(endedBy) && !hasExpired(fault))
      planned.push({ atNs: toNs, command: { kind: 'end-fault', fault: id } });
  }
  const actions = planned
    .sort((a, b) => a.atNs - b.atNs)
    .map(({ atNs: dueNs, ...action }) => ({ afterMs: (dueNs - atNs) / 1e6, ...action }));
  return { repetition: { active: listActiveFaults(faults, atNs), actions }, impossible };
}

/** Returns the actions that end the timed faults which are active at the fork point, when their time is up. */
export function planExpiries({ faults }: RunActions, atNs: Nanoseconds): Repetition {
  const actions = faults.flatMap((fault): RepeatedAction[] => {
    const forMs = getDurationMs(fault);
    if (forMs === undefined || !isActiveAt(fault, atNs)) return [];
    const afterMs = Math.max(0, forMs - (atNs - fault.fromNs) / 1e6);
    return [{ afterMs, command: { kind: 'end-fault', fault: fault.id } }];
  });
  return { active: listActiveFaults(faults, atNs), actions: actions.sort((a, b) => a.afterMs - b.afterMs) };
}

/** Ends a repetition `endMs` after the fork point, without the actions that would follow. */
export function endRepetition({ active, actions }: Repetition, endMs: number): Repetition {
  return { active, actions: actions.filter(({ afterMs }) => afterMs <= endMs), endMs };
}

/** Returns the nodes that a command other than `inject` names. */
export function listCommandNodes(command: Command): NodeId[] {
  if (command.kind === 'change-membership') return command.changes.map(({ node }) => node);
  return 'node' in command && command.node !== undefined ? [command.node] : [];
}

/** A node that went down without an injected fault counts as killed. */
function listActiveFaults(faults: readonly RunFault[], atNs: Nanoseconds): Repetition['active'] {
  return faults
    .filter((fault) => isActiveAt(fault, atNs))
    .flatMap((recorded) => {
      const fault = parseFault(recorded) ?? parseRecordedFault('kill', recorded.targets, {});
      return fault === undefined ? [] : { id: recorded.id, fault };
    });
}

function parseFault({ type, targets, parameters }: RunFault): Fault | undefined {
  return parseRecordedFault(type, targets, parameters);
}

function getDurationMs({ parameters }: RunFault): number | undefined {
  return 'forMs' in parameters && typeof parameters.forMs === 'number' && parameters.forMs > 0
    ? parameters.forMs
    : undefined;
}

function hasExpired(fault: RunFault): boolean {
  // Virtual time rounds a duration to whole nanoseconds.
  return (fault.toNs ?? 0) + 1 >= fault.fromNs + (getDurationMs(fault) ?? Infinity) * 1e6;
}

function describeAim(
  leader: NodeId | undefined,
  isByName: boolean,
): Pick<RepeatedAction, 'leader' | 'isByName'> {
  if (isByName) return { isByName };
  return leader === undefined ? {} : { leader };
}

/** If the scenario has steps of both kinds for this type of fault, a fault on the leader is taken to be aimed at it. */
function isAimedByName(fault: RunFault, steps: readonly ScenarioStep[]): boolean {
  const byName = flattenSteps(steps)
    .filter((step) => listFaultsInStep(step).some(({ type }) => type === fault.type))
    .map((step) => {
      const draft = getStepFault(step)?.draft;
      const isFixed = (target: string): boolean => NODE_NAME_PATTERN.test(target) || target === 'rest';
      return draft !== undefined && listNodesInFault(draft).every(isFixed);
    });
  const hitsLeader = listFaultNodes(fault).some((node) => node === fault.leader);
  return byName.includes(true) && !(byName.includes(false) && hitsLeader);
}

/** Returns undefined for an annotation. A schedule records its commands as their node receives them. */
function toCommand(recorded: RunCommand['command']): Command | undefined {
  const { kind, to, changes, node: _, ...rest } = recorded;
  let command: object = recorded;
  if (kind === 'transfer-leadership') command = { kind: 'transfer', node: to };
  if (kind === 'leave-joint') command = { kind, ...rest };
  if (kind === 'change-membership' && Array.isArray(changes)) {
    const requested = changes.filter(isRecord).map((one) => ({ kind: one['kind'], node: one['node'] }));
    command = { kind, changes: requested, ...rest };
  }
  return isCommand(command) ? command : undefined;
}
