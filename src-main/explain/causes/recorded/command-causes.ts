/** Finds the causes of a lost leader that a run recorded, but that are not faults: commands, exits and step-downs. */
import type { TraceEvent } from '../../../trace/model/events.ts';
import type { Voters } from '../../../trace/model/quorums.ts';
import type { ClusterState } from '../../../trace/model/state/state.ts';
import type { LossClaim } from '../leader-loss.ts';
import { AFTERMATH_TIMEOUTS, findImpairedTarget, type PhaseContext, type Onset } from './obstacles.ts';
import { observe, type Suspect } from '../suspect.ts';
import { WINDOW_NS } from '../time-windows.ts';

/** Explains a loss that needs no fault. */
export function explainByCommand(phase: PhaseContext, loss: LossClaim): Suspect | undefined {
  const sinceNs = loss.atNs - AFTERMATH_TIMEOUTS * phase.timers.maxNs;
  const recent = phase.events.filter(({ atNs }) => sinceNs <= atNs && atNs <= loss.atNs);
  return (
    explainRemoval(phase, loss) ??
    recent
      .map((event) => explainTransfer(event, loss) ?? explainOperatorCommand(event, loss))
      .findLast((suspect) => suspect !== undefined)
  );
}

/** The leader had removed itself from the voters. */
function explainRemoval({ model, events }: PhaseContext, { node, atNs }: LossClaim): Suspect | undefined {
  const stepDown = events.find(
    (event) => event.kind === 'role' && event.source === node && event.from === 'leader',
  );
  if (!stepDown || stepDown.atNs > atNs + WINDOW_NS.faultApplied || model.members.includes(node))
    return undefined;
  const observations = [observe(stepDown, 'It stepped down, because it was no longer a voter.')];
  return {
    kind: 'transfer',
    node,
    certainty: 'logged',
    isRemoval: true,
    title: ['Removal', 'of'],
    observations,
  };
}

function explainTransfer(event: TraceEvent, { node, how }: LossClaim): Suspect | undefined {
  if (event.kind !== 'transfer' || event.source !== node || how !== 'transferred') return undefined;
  const observations = [observe(event, `It transferred its leadership to ${event.to}.`)];
  return { kind: 'transfer', node, certainty: 'logged', observations };
}

/** An operator asked for a transfer, or forced an election. */
function explainOperatorCommand(event: TraceEvent, { node: leader, how }: LossClaim): Suspect | undefined {
  if (event.kind !== 'operator' || event.refused !== undefined) return undefined;
  const { kind, node } = event.command as { kind?: unknown; node?: unknown };
  if (typeof node !== 'string' || node === leader || how === 'went-down' || how === 'lost-quorum')
    return undefined;
  if (kind === 'transfer') {
    const observations = [
      observe(event, `An operator asked it to transfer its leadership to ${node}.`, leader),
    ];
    return { kind, node: leader, certainty: 'logged', observations };
  }
  if (kind !== 'campaign') return undefined;
  return {
    kind: 'disruptive-member',
    node,
    certainty: 'logged',
    title: ['Forced election', 'on'],
    check: 'Nothing, if the command was intended.',
    observations: [observe(event, 'An operator made it start an election.', node)],
  };
}

/** A leader refuses writes during a transfer, which stalls them if a fault keeps the target from answering. */
export function explainPendingTransfer(phase: PhaseContext): {
  suspects: Suspect[];
  onset?: Onset | undefined;
} {
  const { events, leader, fromNs, timers } = phase;
  const last = events.findLast(
    ({ kind, source, atNs }) => kind === 'transfer' && source === leader && atNs <= fromNs,
  );
  if (last?.kind !== 'transfer' || fromNs - last.atNs > timers.maxNs) return { suspects: [] };
  const observations = [
    observe(last, `It refused writes while it tried to transfer its leadership to ${last.to}.`),
  ];
  return {
    suspects: [{ kind: 'transfer', node: leader, certainty: 'likely', observations }],
    onset: findImpairedTarget(phase, last.source, last.to),
  };
}

/** The title of the cause that {@link explainMembershipChange} finds. */
export const MEMBERSHIP_CHANGE = 'Membership change';

/** The leader had a quorum until it changed the voters. */
export function explainMembershipChange(
  { events }: PhaseContext,
  { node, atNs }: LossClaim,
): Suspect | undefined {
  const change = events.find(
    (event) => event.kind === 'configuration' && event.source === node && event.atNs === atNs,
  );
  if (change === undefined) return undefined;
  return {
    kind: 'misconfiguration',
    node: null,
    certainty: 'logged',
    title: [MEMBERSHIP_CHANGE, 'of'],
    check: 'Whether a quorum of the new configuration was running when the voters changed.',
    observations: [observe(change, 'It changed the voters, and had no quorum in the new configuration.')],
  };
}

/** The leader's process ended, although no fault says so. */
export function explainPlainExit({ events }: PhaseContext, { node, how }: LossClaim): Suspect | undefined {
  const exit = events.find((event) => event.kind === 'process-exited' && event.node === node);
  if (exit === undefined || how !== 'went-down') return undefined;
  return {
    kind: 'restart',
    node,
    certainty: 'logged',
    observations: [observe(exit, 'Its process ended.', node)],
  };
}

/** The leader stepped down because of `diskStallTimeoutMs`, long after its last commit. */
export function explainStalledDisk({ events, toNs }: PhaseContext, { node }: LossClaim): Suspect | undefined {
  const stepDown = events.find(
    (event) => event.kind === 'role' && event.source === node && event.reasonCode === 'disk-stalled',
  );
  if (stepDown === undefined || stepDown.atNs > toNs) return undefined;
  const observations = [
    observe(stepDown, 'It stepped down, because a disk write exceeded diskStallTimeoutMs.'),
  ];
  return { kind: 'slow-disk', node, certainty: 'logged', observations };
}

/** Returns a suspect for each voter that a command added without starting it, and that has not started since. */
export function blameUnstartedVoters(
  events: readonly TraceEvent[],
  { voters }: Voters,
  state: ClusterState,
): Suspect[] {
  return voters.flatMap((node): Suspect[] => {
    const added = events.findLast((event) => {
      const { unstarted } = (event.kind === 'operator' ? event.command : {}) as { unstarted?: unknown };
      return Array.isArray(unstarted) && unstarted.includes(node);
    });
    const hasStarted = state.nodes.some(({ id, incarnation }) => id === node && incarnation > 0);
    if (added === undefined || hasStarted) return [];
    const observations = [observe(added, 'An operator added it as a voter, and it did not start.', node)];
    const check =
      'Why the new voter did not start, and whether a dead member still counts towards the quorum.';
    return [
      { kind: 'misconfiguration', node, certainty: 'logged', title: ['Addition', 'of'], check, observations },
    ];
  });
}
