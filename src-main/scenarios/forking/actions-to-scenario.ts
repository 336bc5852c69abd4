/**
 * Converts the actions of a simulation schedule into a scenario, so that a run forked from a simulation can
 * continue on real processes.
 */
import type { NodeId } from '../../consensus/replica.ts';
import { resolveFaultTargets } from '../../trace/model/faults/resolve-fault-targets.ts';
import { FORK_EXTRA_RUN_TIME_NS } from '../../simulation/fork/fork-schedule.ts';
import type { ScheduleAction, NodeRef } from '../../simulation/schedule/schedule.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { PreparedFork } from './fork-by-restore.ts';
import { ForkRejectedError } from './fork-point.ts';
import { parseScenario, type Scenario } from '../scenario.ts';

/**
 * Builds a scenario from the actions of a simulation schedule. Node references that are relative to the
 * leader, such as `@0`, are resolved once, at the time of the fork.
 *
 * @param actions The actions after the fork point. Their times are relative to the start of the original run.
 * @param forNs The minimum duration of the forked run.
 * @throws ForkRejectedError if an action is only available in the simulation.
 */
export function convertActionsToScenario(
  actions: readonly ScheduleAction[],
  { header, fork }: Pick<PreparedFork, 'header' | 'fork'>,
  forNs: Nanoseconds = 0,
): Scenario {
  const { nodes, title, protocol } = header;
  const { leader } = fork.restoration;
  const first = leader === null ? 0 : nodes.indexOf(leader);
  const resolve = (ref: NodeRef): NodeId =>
    ref.startsWith('@') ? (nodes[(first + Number(ref.slice(1))) % nodes.length] ?? ref) : ref;
  const sorted = actions.toSorted((a, b) => a.atNs - b.atNs);
  const startNs = fork.from.atNs;
  // Allow each step to be rejected. This matches the simulation, which skips an action that is impossible in
  // the current cluster state.
  const steps = sorted.map((action) => ({
    at: durationText(action.atNs - startNs),
    ...stepOf(action, resolve),
    refused: 'allowed',
  }));
  const endNs = Math.max(forNs, (sorted.at(-1)?.atNs ?? startNs) - startNs + FORK_EXTRA_RUN_TIME_NS);
  const scenario = {
    format: 'quorum-lab/scenario',
    version: 1,
    title,
    cluster: { nodes: nodes.length, profile: 'workshop', protocol },
    steps: [...steps, { at: durationText(endNs), end: 'run' }],
  };
  return parseScenario('--scenario', JSON.stringify(scenario));
}

function stepOf(action: ScheduleAction, resolve: (ref: NodeRef) => NodeId): object {
  if ('when' in action && action.when !== undefined)
    throw new ForkRejectedError(
      `An action that waits for the event "${action.when.event}" cannot be performed on real processes. Remove its "when" field, so that it happens at its time.`,
    );
  if (action.kind === 'options') return { options: action.options };
  if (action.kind === 'fault') {
    const lasting = action.forNs === undefined ? {} : { for: durationText(action.forNs) };
    return { fault: resolveFaultTargets(action.fault, resolve), ...lasting };
  }
  const command = action.kind === 'operator' ? action.command : undefined;
  if (command?.kind === 'transfer-leadership') return { transfer: resolve(command.to) };
  if (command !== undefined && 'node' in command)
    return { [command.kind === 'forget-leader' ? 'forgetLeader' : command.kind]: resolve(command.node) };
  throw new ForkRejectedError(
    `The action "${command?.kind ?? action.kind}" cannot be performed on real processes. Write it as a step of a scenario, and pass that file with --engine process --scenario.`,
  );
}

function durationText(ns: Nanoseconds): string {
  return `${(ns / 1e6).toFixed(3)}ms`;
}
