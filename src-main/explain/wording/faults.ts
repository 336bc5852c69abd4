import {
  getFaultName,
  isInferredFault,
  listAllLinks,
  haltsNode,
  isMessageHoldingFault,
} from '../../api/index.ts';
import type { ActiveFault, FaultRow, Nanoseconds, NodeState, SentCommand } from '../../api/index.ts';
import { formatFaultTargets } from './targets.ts';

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
 * Describes a node that is down or paused: `n1 killed`. If the fault did more than stop the process, the text
 * names the fault: `n1 down: wiped disk`.
 */
function nodeText(node: NodeState, cause: ActiveFault | undefined): string {
  if (cause !== undefined && isInferredFault(cause)) return formatFaultTitle(cause);
  const plain = cause === undefined || ['kill', 'stop', 'pause', 'crash'].includes(cause.type);
  return plain ? `${node.id} ${node.status}` : `${node.id} down: ${describeFaultEffect(cause)}`;
}

function getFaultExpiry(fault: Pick<ActiveFault, 'startedNs' | 'parameters'>): Nanoseconds | null {
  const forMs = (fault.parameters as Record<string, unknown>)['forMs'];
  return typeof forMs === 'number' ? fault.startedNs + forMs * 1e6 : null;
}

export type FaultSummary = Pick<FaultRow, 'type' | 'targets' | 'parameters'>;

/**
 * Returns a fault's title, including its targets: `kill n1`, `delay 200 ± 40 ms on n1 → n2`,
 * `partition n1 | n2 n3`.
 */
export function formatFaultTitle(fault: FaultSummary): string {
  const what = describeFaultEffect(fault);
  // For a partition, the description already lists the groups of nodes, which is clearer than listing the
  // blocked links.
  if (fault.type === 'partition' && what !== 'partition') return what;
  const targets = formatFaultTargets(fault.targets);
  const hasDetails = what !== getFaultName(fault);
  return together(
    what,
    hasDetails ? prefixed('on', targets) : targets,
    isInferredFault(fault) ? '(inferred)' : '',
  );
}

/** Describes a fault without its targets: `loss 20% of RequestVote`. */
export function describeFaultEffect({ type, parameters }: Pick<FaultSummary, 'type' | 'parameters'>): string {
  const of = new Parameters(parameters);
  const words = together(getFaultName({ type, parameters }), measure(type, of));
  const messages = of.names('messages');
  return messages.length === 0 ? words : `${words} of ${formatMessageTypes(messages)}`;
}

/** Returns the size of a fault, such as `20%` or `200 ms`. Empty if it has none. */
export function formatFaultSize({ type, parameters }: Pick<FaultSummary, 'type' | 'parameters'>): string {
  return measure(type, new Parameters(parameters));
}

/** True for the usual delay between two regions, whose size is a phrase such as `virginia to tokyo`. */
export function isWanDelay({ type, parameters }: Pick<FaultSummary, 'type' | 'parameters'>): boolean {
  return type === 'delay' && (parameters as { delay?: { kind?: unknown } | null }).delay?.kind === 'wan';
}

/** Returns `messages` or, for a fault that is limited to some types, a phrase such as `RequestVote messages`. */
export function formatAffectedMessages({ parameters }: Pick<FaultSummary, 'parameters'>): string {
  return together(formatMessageTypes(new Parameters(parameters).names('messages')), 'messages');
}

function measure(type: string, of: Parameters): string {
  switch (type) {
    case 'partition':
      // A partition of single links is described by its targets.
      return of.text('shape') === 'links' ? '' : of.text('shape');
    case 'delay':
      return of.distribution('delay');
    case 'slow-disk':
      return of.distribution('write');
    case 'loss':
    case 'duplicate':
    case 'corrupt':
      return of.percent('share');
    case 'reorder':
      return together(of.percent('share'), prefixed('by', of.ms('byMs')));
    case 'replay':
      return together(of.percent('share'), prefixed('after', of.ms('afterMs')));
    case 'rate':
      return of.with('bytesPerSecond', ' bytes/s');
    case 'reset':
      return prefixed('every', of.ms('everyMs'));
    case 'slice':
      return together(of.with('bytes', ' bytes'), prefixed('gaps', of.ms('gapMs')));
    case 'slow-close':
      return of.ms('ms');
    case 'kill':
      return together(prefixed('at', of.text('point')), of.nth());
    case 'cpu-stall':
    case 'clock-strobe':
      return together(of.ms('busyMs'), of.ms('byMs'), prefixed('every', of.ms('everyMs')));
    case 'clock-step':
    case 'slow-restore':
      return of.ms('byMs');
    case 'clock-drift':
      return of.with('rate', ' ×');
    case 'full-disk':
      return of.with('bytesLeft', ' bytes left');
    case 'power-loss':
    case 'failing-sync':
      return of.nth();
    case 'bit-rot':
      return of.text('file');
    default:
      return '';
  }
}

function together(...parts: string[]): string {
  return parts.filter((part) => part !== '').join(' ');
}

function prefixed(word: string, text: string): string {
  return text === '' ? '' : `${word} ${text}`;
}

/** Reads the parameters of a recorded fault. They are untrusted, so values of the wrong type are omitted. */
class Parameters {
  readonly #of: Record<string, unknown>;
  constructor(parameters: object) {
    this.#of = parameters as Record<string, unknown>;
  }
  text(name: string): string {
    const value = this.#of[name];
    return typeof value === 'string' ? value : '';
  }
  names(name: string): string[] {
    const value = this.#of[name];
    return Array.isArray(value) ? value.filter((one) => typeof one === 'string') : [];
  }
  with(name: string, unit: string): string {
    const value = this.#of[name];
    return typeof value === 'number' ? `${value.toLocaleString('en')}${unit}` : '';
  }
  ms(name: string): string {
    return this.with(name, ' ms');
  }
  percent(name: string): string {
    const value = this.#of[name];
    return typeof value === 'number' ? `${Number((value * 100).toPrecision(3))}%` : '';
  }
  nth(): string {
    const value = this.#of['nth'];
    return typeof value === 'number' && value > 1 ? `#${value}` : '';
  }
  distribution(name: string): string {
    const value = this.#of[name];
    return typeof value === 'object' && value !== null ? formatDistribution(new Parameters(value)) : '';
  }
}

/** Formats a delay distribution: `200 ± 40 ms`. */
function formatDistribution(of: Parameters): string {
  switch (of.text('kind')) {
    case 'fixed':
      return of.ms('ms');
    case 'uniform':
      return `${of.with('minMs', '')} to ${of.ms('maxMs')}`;
    case 'normal':
      return `${of.with('meanMs', '')} ± ${of.ms('deviationMs')}`;
    case 'exponential':
      return `${of.ms('meanMs')} on average`;
    case 'pareto':
      return `at least ${of.ms('minMs')}, shape ${of.with('shape', '')}`;
    case 'histogram':
      return 'from a histogram';
    case 'wan':
      return `${of.text('from')} to ${of.text('to')}`;
    default:
      return '';
  }
}

const TYPES_SHOWN = 2;

function formatMessageTypes(types: readonly string[]): string {
  const shown = types.slice(0, TYPES_SHOWN).join(', ');
  return types.length > TYPES_SHOWN ? `${shown} and ${types.length - TYPES_SHOWN} more` : shown;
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
