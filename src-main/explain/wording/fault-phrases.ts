/** Says in plain words what injected faults did. `trace/wording` has their titles and nouns. */
import { getFaultEffect, type FaultRow, type NodeId } from '../../api/index.ts';
import { spellNumber } from '../../text/words.ts';
import type { FaultType } from '../../trace/model/faults/fault.ts';
import { formatIsolation, listLinksBetween } from '../../trace/model/faults/links.ts';
import { compareNodeIds } from '../../trace/model/state/reducer.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import { formatFailpoint } from '../../trace/wording/failpoint-phrases.ts';
import { formatFaultNoun, listIsolatedNodes, listPartitionParts } from '../../trace/wording/fault-nouns.ts';
import {
  describeFaultEffect,
  formatAffectedMessages,
  formatFaultSize,
  isWanDelay,
  type FaultSummary,
} from '../../trace/wording/fault-titles.ts';
import { capitalize, formatList } from './format.ts';
import { formatFaultTargets } from '../../trace/wording/fault-targets.ts';

interface Words {
  /** The nodes or the links. */
  readonly who: string;
  readonly was: string;
  /** The plural ending for what each node has one of. */
  readonly s: string;
  readonly size: string;
  readonly messages: string;
}

const CLAUSES: Readonly<Partial<Record<FaultType, (words: Words, fault: FaultSummary) => string>>> = {
  partition: describePartition,
  delay: ({ who, size, messages }) => `${messages} on ${who} were delayed by ${size}`,
  loss: ({ who, size, messages }) => `${size} of the ${messages} on ${who} were lost`,
  duplicate: ({ who, size, messages }) => `${size} of the ${messages} on ${who} were duplicated`,
  corrupt: ({ who, size, messages }) => `${size} of the ${messages} on ${who} were corrupted`,
  reorder: ({ who, messages }) => `${messages} on ${who} were reordered`,
  replay: ({ who, messages }) => `old ${messages} on ${who} were delivered again`,
  rate: ({ who, size }) => `the bandwidth on ${who} was limited to ${size}`,
  clog: ({ who, messages }) => `${messages} on ${who} were held back`,
  hold: ({ who, messages }) => `${messages} on ${who} were held back`,
  reset: ({ who, size }) => `the connections on ${who} were reset ${size}`,
  'half-open': ({ who }) => `the connections on ${who} were half-open`,
  slice: ({ who }) => `messages on ${who} arrived in small pieces`,
  'slow-close': ({ who }) => `the connections on ${who} closed late`,
  kill: ({ who, was }, { parameters }) => `${who} ${was} killed${formatFailpoint(parameters)}`,
  stop: ({ who, was }) => `${who} ${was} stopped`,
  pause: ({ who, was }) => `${who} ${was} paused`,
  'cpu-stall': ({ who, s, size }) => `the CPU${s} of ${who} stalled ${size}`,
  'slow-apply': ({ who }) => `${who} stopped applying entries`,
  'clock-step': ({ who, s, size }) => `the clock${s} of ${who} jumped by ${size}`,
  'clock-strobe': ({ who, s }) => `the clock${s} of ${who} jumped back and forth`,
  'clock-drift': ({ who, s, size }) => `the clock${s} of ${who} ran at ${size} normal speed`,
  'clock-freeze': ({ who, s, was }) => `the clock${s} of ${who} ${was} frozen`,
  'slow-disk': ({ who, size }) => `syncs on ${who} were delayed by ${size}`,
  'slow-restore': ({ who, size }) => `snapshot restores on ${who} were delayed by ${size}`,
  'failing-sync': ({ who }) => `a sync failed on ${who}`,
  'full-disk': ({ who, s, was }) => `the disk${s} of ${who} ${was} full`,
  'lying-disk': ({ who, s }) => `the disk${s} of ${who} ignored syncs`,
  'power-loss': ({ who }) => `${who} lost power`,
  'bit-rot': ({ who, s, was }) => `the disk${s} of ${who} ${was} corrupted`,
  'stale-disk': ({ who, s, was }) => `the disk${s} of ${who} ${was} restored from an old copy`,
  'wiped-disk': ({ who, s, was }) => `the disk${s} of ${who} ${was} wiped`,
};

/** The clauses of these types give the size, so they need one. A nemesis of another tool records none. */
const SIZED: readonly string[] = [
  'delay',
  'loss',
  'duplicate',
  'corrupt',
  'rate',
  'slow-disk',
  'clock-step',
  'clock-drift',
];

function describePartition({ who, size, messages }: Words, fault: FaultSummary): string {
  if (messages !== 'messages' || size === '') return `${messages} on ${who} were blocked`;
  const isolated = listIsolatedNodes(fault);
  if (isolated) return conjugate('% isolated', isolated);
  const parts = listPartitionParts(fault);
  if (parts.length > 2) return `the network was partitioned into ${spellNumber(parts.length)} parts`;
  const [smaller, larger] = parts;
  return smaller && larger
    ? `${conjugate('% cut off from', smaller)} ${formatList(larger)}`
    : `messages on ${who} were blocked`;
}

/** Puts the nodes before a phrase, in which `%` stands for `was` or `were`. */
export function conjugate(phrase: string, nodes: readonly string[]): string {
  return `${formatList(nodes)} ${phrase.replace('%', nodes.length === 1 ? 'was' : 'were')}`;
}

/**
 * Returns a clause such as `n1 and n2 lost power`.
 *
 * @param members The nodes of the run. If a fault struck all of them, the clause says so.
 */
export function describeInjection(fault: FaultSummary, members: readonly NodeId[] = []): string {
  const { type, targets } = fault;
  const size = formatFaultSize(fault);
  const isOnLinks = targets.some((target) => target.includes('>'));
  const fitsTargets = targets.length > 0 && isOnLinks === (getFaultEffect(fault).cause === 'network');
  const isSizeKnown = size !== '' || !SIZED.includes(type);
  const describe = Object.hasOwn(CLAUSES, type) && fitsTargets && isSizeKnown && CLAUSES[type as FaultType];
  if (!describe) return `${formatFaultNoun(fault)} occurred`;
  const isOne = targets.length === 1;
  const isAll = members.length > 2 && members.every((node) => targets.includes(node));
  const nodes = isAll ? `all ${spellNumber(members.length)} nodes` : formatList(targets);
  const who = isOnLinks ? formatFaultTargets(targets) : nodes;
  const words = { who, was: isOne ? 'was' : 'were', s: isOne ? '' : 's', size };
  if (isWanDelay(fault)) return `messages on ${who} had the delay from ${size}`;
  return describe({ ...words, messages: formatAffectedMessages(fault) }, fault).trim();
}

/** Returns the clause for a fault that has had no effect yet, such as a power loss that waits for the next write. */
export function describePendingFault({ type, targets, parameters }: FaultSummary): string {
  const who = formatList(targets);
  if (type === 'failing-sync') return `a sync on ${who} was set to fail`;
  if (type === 'full-disk') return `the disk of ${who} was set to fill up`;
  const effect = type === 'kill' ? `crash${formatFailpoint(parameters)}` : 'lose power during a write';
  return conjugate(`% set to ${effect}`, targets);
}

/** Capitalizes a clause about faults, unless it begins with the name of a node. */
export function capitalizeClause(clause: string, faults: readonly Pick<FaultSummary, 'targets'>[]): string {
  const [word = ''] = clause.split(/[ ,]/);
  const isName = faults.some(({ targets }) => targets.some((target) => target.split('>').includes(word)));
  return isName ? clause : capitalize(clause);
}

/** Joins the faults on nodes that differ only in their targets. */
export function mergeAlikeFaults<T extends FaultSummary>(faults: readonly T[]): T[] {
  return [...Map.groupBy(faults, (fault) => describeFaultEffect(fault)).values()].flatMap((alike) => {
    const [first] = alike;
    if (first === undefined || getFaultEffect(first).cause === 'network') return alike;
    return { ...first, targets: [...new Set(alike.flatMap(({ targets }) => targets))].sort(compareNodeIds) };
  });
}

/** Returns the fault, and those that did the same to other nodes at the same time. */
export function listStruckTogether<T extends FaultSummary & Pick<FaultRow, 'fromNs'>>(
  fault: T,
  all: readonly T[],
): T[] {
  if (getFaultEffect(fault).cause === 'network') return [fault];
  const effect = describeFaultEffect(fault);
  const isAlike = (other: T): boolean =>
    Math.abs(other.fromNs - fault.fromNs) < WINDOW_NS.simultaneous && describeFaultEffect(other) === effect;
  return [fault, ...all.filter((other) => other !== fault && isAlike(other))];
}

/** True if the fault cuts every link from and to the node. Nodes that are not members at that time have no links. */
export function isolatesNode(fault: FaultSummary, node: NodeId, nodes: readonly NodeId[]): boolean {
  if (fault.type !== 'partition') return false;
  const links = [...listLinksBetween([node], nodes), ...listLinksBetween(nodes, [node])];
  return (
    links.every((link) => fault.targets.includes(link)) || formatFaultSize(fault) === formatIsolation([node])
  );
}
