import type { SentCommand } from '../../trace/model/commands/commands.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { haltsNode, isMessageHoldingFault } from '../../trace/model/faults/effects.ts';
import { isInferredFault } from '../../trace/model/faults/inferred.ts';
import { listAllLinks } from '../../trace/model/faults/links.ts';
import type { ActiveFault, NodeState } from '../../trace/model/state/state.ts';
import { describeFaultEffect, formatFaultTitle } from '../../trace/wording/fault-titles.ts';

// The window may import `explain`, but not `trace`.
export { formatFaultTargets } from '../../trace/wording/fault-targets.ts';
export { describeFaultEffect, formatFaultTitle } from '../../trace/wording/fault-titles.ts';
export type { FaultSummary } from '../../trace/wording/faults/fault-description.ts';

/** An active fault or unavailable node, with its description and the command that heals it. */
export interface ActiveFaultOrOutage {
  key: string;
  text: string;
  /** When the fault expires, or null if it lasts until it is healed. */
  untilNs: Nanoseconds | null;
  /**
   * The id of the fault, used to select it and show its details. Null if this problem is an unavailable node.
   */
  fault: string | null;
  /** The action that heals this problem, such as `Restart`, or null if no single command can. */
  remedy: { title: string; command: SentCommand } | null;
}

/**
 * True if the cluster is in step-by-step mode: every clock is frozen, and all messages between running nodes
 * are held.
 */
export function isClusterFrozen(
  nodes: readonly Pick<NodeState, 'id' | 'status'>[],
  faults: readonly Pick<ActiveFault, 'type' | 'targets' | 'parameters'>[],
): boolean {
  const up = nodes.flatMap(({ id, status }) => (status === 'running' ? [id] : []));
  const targetsOf = (isOfType: (type: string) => boolean) =>
    new Set(faults.flatMap(({ type, targets }) => (isOfType(type) ? targets : [])));
  const frozen = targetsOf((type) => type === 'clock-freeze');
  const stopped = targetsOf(isMessageHoldingFault);
  return (
    up.length > 0 &&
    up.every((id) => frozen.has(id)) &&
    faults.some(holdsAll) &&
    listAllLinks(up).every((link) => stopped.has(link))
  );
}

/** True if the fault holds back all messages, rather than only those of specific types. */
function holdsAll({ type, parameters }: Pick<ActiveFault, 'type' | 'parameters'>): boolean {
  return type === 'hold' && !('messages' in parameters);
}

/** Lists the nodes that are down or paused, in order, followed by all other active faults. */
export function listActiveFaultsAndOutages(
  nodes: readonly NodeState[],
  faults: readonly ActiveFault[],
): ActiveFaultOrOutage[] {
  const list: ActiveFaultOrOutage[] = [];
  const frozen = isClusterFrozen(nodes, faults);
  const mentioned = new Set<string>();
  const named = new Set(faults.flatMap((fault) => (haltsNode(fault) ? fault.targets : [])));
  for (const node of nodes) {
    const paused = node.status === 'paused';
    const down =
      node.status === 'killed' ||
      node.status === 'failed' ||
      (node.status === 'stopped' && named.has(node.id));
    if (!paused && !down) continue;
    mentioned.add(node.id);
    const cause = faults.find((fault) => haltsNode(fault) && fault.targets.includes(node.id));
    list.push({
      key: node.id,
      text: nodeText(node, cause),
      untilNs: cause ? getFaultExpiry(cause) : null,
      fault: null,
      remedy: paused
        ? { title: 'Resume', command: { kind: 'resume', node: node.id } }
        : { title: 'Restart', command: { kind: 'restart', node: node.id } },
    });
  }
  if (frozen)
    list.push({
      key: 'stepping',
      text: 'frozen (step by step)',
      untilNs: null,
      fault: faults.find(holdsAll)?.id ?? null,
      remedy: { title: 'Resume', command: { kind: 'stepping', on: false } },
    });
  for (const fault of faults) {
    // Do not list the clock freezes and message holds that implement step-by-step mode as separate faults.
    if (frozen && (fault.type === 'clock-freeze' || holdsAll(fault))) continue;
    if (haltsNode(fault) && fault.targets.every((target) => mentioned.has(target))) continue;
    list.push({
      key: fault.id,
      text: formatFaultTitle(fault),
      untilNs: getFaultExpiry(fault),
      fault: fault.id,
      remedy: { title: 'Heal', command: { kind: 'end-fault', fault: fault.id } },
    });
  }
  return list;
}

/**
 * Describes a node that is down or paused: `n1 down`. If the fault did more than stop the process, the text
 * names the fault: `n1 down: wiped disk`.
 */
function nodeText(node: NodeState, cause: ActiveFault | undefined): string {
  if (cause !== undefined && isInferredFault(cause)) return formatFaultTitle(cause);
  const plain = cause === undefined || ['kill', 'stop', 'pause', 'crash'].includes(cause.type);
  return plain
    ? `${node.id} ${node.status === 'paused' ? 'paused' : 'down'}`
    : `${node.id} down: ${describeFaultEffect(cause)}`;
}

function getFaultExpiry(fault: Pick<ActiveFault, 'startedNs' | 'parameters'>): Nanoseconds | null {
  const forMs = (fault.parameters as Record<string, unknown>)['forMs'];
  return typeof forMs === 'number' ? fault.startedNs + forMs * 1e6 : null;
}

/** Lists each parameter of a fault under the name that scenarios use for it. */
export function listFaultParameters(parameters: object): { name: string; value: string }[] {
  return Object.entries(parameters as Record<string, unknown>).map(([name, value]) => ({
    name,
    value: plain(value),
  }));
}

export function formatFaultParameterLines(parameters: object): string[] {
  return listFaultParameters(parameters).map(({ name, value }) => `${name} ${value}`);
}

/** Formats a parameter value: `normal, meanMs 200, deviationMs 40` or `RequestVote, PreVote`. */
function plain(value: unknown): string {
  if (Array.isArray(value)) return value.map(plain).join(', ');
  if (typeof value !== 'object' || value === null) return String(value);
  return Object.entries(value)
    .map(([name, part]) => (name === 'kind' ? plain(part) : `${name} ${plain(part)}`))
    .join(', ');
}
