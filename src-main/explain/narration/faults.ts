/** Narrates the start and the end of faults, and the nodes that caught up afterwards. */
import type { LogIndex, NodeId } from '../../consensus/replica.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { takesNodeDown } from '../../trace/model/faults/effects.ts';
import { formatLinkName, listLinksBetweenGroups } from '../../trace/model/faults/links.ts';
import type { FaultRow } from '../../trace/model/queries/rows.ts';
import { findLogRangeAtIndex, findRunningLeader, isNodeDown } from '../../trace/model/state/state.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import { formatNodes, joinSentences, loadEvents, type Happening, type NarrationSource } from './happening.ts';

/** A restart or the end of a fault. */
export interface Recovery extends Happening {
  /** The nodes and links that work again. */
  readonly targets: readonly string[];
}

/** Returns the latest fault or exit of a node, and the latest recovery. */
export async function loadFaultHappenings(
  source: NarrationSource,
): Promise<{ fault: Happening | null; recovery: Recovery | null }> {
  const { ask, state } = source;
  const [{ faults }, starts] = await Promise.all([
    ask('faults', {}),
    loadEvents(source, { kinds: ['node-started'] }),
  ]);
  const started = faults.findLast((fault) => fault.fromNs <= state.atNs && !takesNodeDown(fault));
  const downNs = Math.max(-1, ...state.nodes.filter(isNodeDown).map(({ statusSinceNs }) => statusSinceNs));
  const atNs = Math.max(downNs, started?.fromNs ?? -1);
  const text = started && started.fromNs > downNs ? describePartition(started, source) : '';

  const recoveries = [
    ...faults.filter(isRecovery).flatMap((fault) => {
      // Real nodes lift a fault, and can react to that, before the lab records its end.
      const endNs = Math.min(fault.toNs ?? Infinity, fault.liftedNs ?? Infinity);
      return endNs > state.atNs ? [] : { atNs: endNs, targets: fault.targets, text: describeEnd(fault) };
    }),
    ...starts.flatMap(({ source: node, incarnation, atNs: startedNs }) =>
      incarnation > 1 ? { atNs: startedNs, targets: [node], text: null } : [],
    ),
  ].sort((a, b) => a.atNs - b.atNs);
  return {
    fault: atNs < 0 ? null : { topic: 'fault', subject: atNs, atNs, text },
    recovery: joinRecoveries(recoveries),
  };
}

/** Joins the latest recovery with those at the same time, as after _Heal all_. One without a text is a restart. */
function joinRecoveries(
  recoveries: readonly { atNs: Nanoseconds; targets: readonly string[]; text: string | null }[],
): Recovery | null {
  const atNs = recoveries.at(-1)?.atNs;
  if (atNs === undefined) return null;
  const together = recoveries.filter((one) => atNs - one.atNs < WINDOW_NS.simultaneous);
  const restarted = together.flatMap(({ text, targets }) => (text === null ? targets : []));
  const ends = [...new Set(together.flatMap(({ text }) => text ?? []))];
  const text = joinSentences(...ends, restarted.length > 0 && `${formatNodes(restarted)} restarted.`);
  return {
    topic: 'recovery',
    subject: atNs,
    atNs,
    text,
    targets: together.flatMap(({ targets }) => targets),
  };
}

/** Returns an empty text unless the fault divides the cluster into two sides. */
function describePartition({ type, targets, parameters }: FaultRow, { state }: NarrationSource): string {
  const nodes = state.nodes.map(({ id }) => id);
  const [anchor] = nodes;
  if (type !== 'partition' || 'messages' in parameters || anchor === undefined) return '';
  const far = nodes.filter((node) => targets.includes(formatLinkName(anchor, node)));
  const near = nodes.filter((node) => !far.includes(node));
  const links = listLinksBetweenGroups([near, far], nodes);
  if (links.length !== targets.length || !links.every((link) => targets.includes(link))) return '';
  const [smaller, larger] = far.length < near.length ? [far, near] : [near, far];
  return `A partition cut ${formatNodes(smaller)} off from ${formatNodes(larger)}.`;
}

function describeEnd(fault: FaultRow): string {
  if (fault.type === 'partition') return 'The partition healed.';
  return fault.type === 'pause' ? `${formatNodes(fault.targets)} resumed.` : '';
}

/** A node that was down recovers when it has started. Holds and frozen clocks only slow a run down to watch it. */
function isRecovery(fault: FaultRow): boolean {
  return !takesNodeDown(fault) && fault.type !== 'hold' && fault.type !== 'clock-freeze';
}

export interface CatchUp {
  /** Names the nodes that have caught up, if any have. */
  readonly text: string;
  /** The commit index at the time of the recovery. A node has caught up once its own has reached it. */
  readonly goal: LogIndex;
}

/** Returns null if the nodes that the recovery affected had missed no committed entry. */
export async function loadCatchUp(
  source: NarrationSource,
  { atNs, targets }: Recovery,
): Promise<CatchUp | null> {
  const before = (await source.ask('stateAt', { atNs })).nodes;
  const [furthest] = before.toSorted((a, b) => b.commit - a.commit);
  if (furthest === undefined) return null;
  const goal = furthest.commit;
  const sender = findRunningLeader(before) ?? furthest;
  const behind = before.filter(
    (node) =>
      (targets.includes(node.id) || targets.includes(formatLinkName(sender.id, node.id))) &&
      node.commit < goal &&
      (node.lastIndex < goal ||
        findLogRangeAtIndex(node, goal)?.term !== findLogRangeAtIndex(furthest, goal)?.term),
  );
  if (behind.length === 0) return null;
  const isCaughtUp = (node: NodeId): boolean =>
    source.state.nodes.some(({ id, commit }) => id === node && commit >= goal);
  const nodes = behind.map(({ id }) => id).filter(isCaughtUp);
  if (nodes.length === 0) return { text: '', goal };
  const snapshots = await loadEvents(source, { kinds: ['snapshot'], notable: true, sources: nodes }, atNs);
  const bySnapshot = nodes.every((node) =>
    snapshots.some((event) => event.source === node && event.stage === 'installed'),
  );
  return { text: `${formatNodes(nodes)} caught up${bySnapshot ? ' from a snapshot' : ''}.`, goal };
}
