/** Chooses the lanes on which a summary's picture draws an injected fault, and its label. */
import type { NodeId } from '../../consensus/replica.ts';
import type { LaneMark, LanePicture } from '../../formats/model/lane-picture.ts';
import { haltsNode, takesNodeDown } from '../../trace/model/faults/effects.ts';
import { getFaultName, isInferredFault } from '../../trace/model/faults/inferred.ts';
import type { FaultRow } from '../../trace/model/queries/rows.ts';
import type { LaneSegment } from '../../trace/model/queries/timeline-rows.ts';
import { getQuorumSize, MAJORITY } from '../../trace/model/quorums.ts';
import { formatFaultSize } from '../../trace/wording/fault-titles.ts';
import { isWanDelay } from '../../trace/wording/faults/recorded-parameters.ts';
import { isolatesNode } from '../wording/fault-phrases.ts';

/** The labels of a member that is down, by the type of the fault. */
const DOWN_LABELS: ReadonlyMap<string, string> = new Map([
  ['kill', 'killed'],
  ['crash', 'crashed'],
  ['stop', 'stopped'],
  ['pause', 'paused'],
]);

function formatLabel(fault: FaultRow): string {
  return DOWN_LABELS.get(fault.type) ?? getFaultName(fault);
}

function stopsProcess(fault: FaultRow): boolean {
  return haltsNode(fault) || takesNodeDown(fault);
}

/** @param hasSegments False if the trace does not show when a member was down, so that a kill needs a mark too. */
export function listFaultMarks(fault: FaultRow, nodes: readonly NodeId[], hasSegments: boolean): LaneMark[] {
  if (isInferredFault(fault) || (hasSegments && stopsProcess(fault))) return [];
  const { type, fromNs, toNs } = fault;
  const size = type === 'delay' || type === 'loss' ? formatFaultSize(fault) : '';
  // The delays of a wide-area network would cover every lane for the whole run.
  if (isWanDelay(fault)) return [{ node: null, text: getFaultName(fault), fromNs, toNs }];
  const text = `${formatLabel(fault)} ${size}`.trim();
  return listLanes(fault, nodes).map((node) => ({
    node,
    text: node !== null && isolatesNode(fault, node, nodes) ? 'isolated' : text,
    fromNs,
    toNs,
  }));
}

/** A fault on links is drawn on the members that all of them share, or on the minority that it cuts off. */
function listLanes({ type, targets }: FaultRow, nodes: readonly NodeId[]): (NodeId | null)[] {
  if (targets.length > 0 && targets.every((target) => nodes.includes(target))) return targets;
  const links = targets.map((target) => target.split('>'));
  const shared = nodes.filter((node) => links.length > 0 && links.every((ends) => ends.includes(node)));
  if (shared.length > 0) return shared;
  const countPeers = (node: NodeId): number =>
    nodes.filter((other) => !targets.includes(`${node}>${other}`) && !targets.includes(`${other}>${node}`))
      .length;
  const minority =
    type === 'partition'
      ? nodes.filter((node) => countPeers(node) < getQuorumSize(nodes.length, MAJORITY))
      : [];
  return minority.length > 0 ? minority : [null];
}

/** Adds the name of the recorded fault that took the member down or paused it. */
export function nameDownSegment(
  segment: LaneSegment,
  faults: readonly FaultRow[],
): LanePicture['segments'][number] {
  const { node, status, fromNs } = segment;
  if (status === 'running' || status === 'starting' || status === 'absent') return segment;
  const fault = faults.findLast(
    (one) =>
      one.fromNs <= fromNs &&
      fromNs < (one.toNs ?? Infinity) &&
      one.targets.includes(node) &&
      stopsProcess(one),
  );
  if (fault === undefined || isInferredFault(fault)) return segment;
  return { ...segment, text: formatLabel(fault) };
}
