/** Describes in sentences how the faults of an incident began and ended. */
import { selectClaims, type IncidentClaim, type ClaimOf } from '../../formats/model/diagnosis.ts';
import { formatDuration, formatEstimatedDuration, type Rounding } from '../../text/time-format.ts';
import { conjugate } from '../../text/words.ts';
import { hasClientTimes, hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import { haltsNode } from '../../trace/model/faults/effects.ts';
import { isInferredFault } from '../../trace/model/faults/inferred.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { FaultRow } from '../../trace/model/queries/rows.ts';
import { compareNodeIds } from '../../trace/model/state/reducer.ts';
import { formatDefiniteFaultNoun } from '../../trace/wording/fault-nouns.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import { formatRunTime } from '../drawing/ruler.ts';
import { getBoundRounding } from '../wording/time.ts';
import { capitalizeClause, describeInjection, mergeAlikeFaults } from '../wording/fault-phrases.ts';
import type { FaultSummary } from '../wording/faults.ts';
import { capitalize, formatList, pluralize, quoteError } from '../wording/format.ts';
import type { TimedSentence } from './sequence-of-events.ts';

export type FaultClaim = ClaimOf<'node-down' | 'fault-active'>;

interface OutageWords {
  /** `%` stands for `was` or `were`. */
  readonly began: string;
  readonly state: string;
  readonly ended: string;
}

const DOWN = { state: 'down', ended: 'restarted' } as const;
const OUTAGE_WORDS: Readonly<Record<ClaimOf<'node-down'>['how'], OutageWords>> = {
  killed: { ...DOWN, began: '% killed' },
  stopped: { ...DOWN, began: '% stopped' },
  crashed: { ...DOWN, began: 'crashed' },
  'went-down': { ...DOWN, began: 'went down' },
  'failed-start': { ...DOWN, began: 'failed to start' },
  removal: { ...DOWN, began: '% removed from the cluster' },
  seal: { began: '% sealed', state: 'sealed', ended: '% unsealed' },
  paused: { began: '% paused', state: 'paused', ended: 'resumed' },
  stalled: { began: 'stalled', state: 'stalled', ended: 'resumed' },
};

/** An incident describes at most this many kinds of fault. */
const GROUPS_MAX = 4;

/** Faults that one sentence describes: the same fault on several nodes at one time, or a single fault. */
interface FaultGroup {
  readonly first: FaultClaim;
  readonly nodes: string[];
  /** True if the times of the faults differ, so that the time of the first is only approximate for the others. */
  isSpread: boolean;
}

export function toFault({ faultType: type, targets, parameters }: ClaimOf<'fault-active'>): FaultSummary {
  return { type, targets, parameters };
}

function isAlike(one: FaultClaim, other: FaultClaim): boolean {
  if (one.certainty !== other.certainty) return false;
  if (one.type === 'node-down')
    return other.type === 'node-down' && one.how === other.how && one.error === other.error;
  if (other.type === 'node-down' || one.isPending !== other.isPending) return false;
  return mergeAlikeFaults([toFault(one), toFault(other)]).length === 1;
}

/** Returns the fault that stands for a group of claims of the type `fault-active`. */
function mergeGroup(first: ClaimOf<'fault-active'>, nodes: readonly string[]): FaultSummary {
  return { ...toFault(first), targets: [...new Set(nodes)] };
}

/** Returns a clause such as `n1 and n2 lost power`. */
function describeStart({ first, nodes }: FaultGroup): string {
  if (first.type === 'node-down') return conjugate(hedge(OUTAGE_WORDS[first.how].began, first), nodes);
  const fault = mergeGroup(first, nodes);
  if (!first.isPending) return describeInjection(fault);
  const reason =
    'point' in fault.parameters ? 'the node did not reach that point' : 'it waits for a write to the disk';
  return `${formatDefiniteFaultNoun(fault)} did not take effect, because ${reason}`;
}

/** Returns a clause about the first faults that never took effect, if there are any. */
export function describePendingFaults(claims: readonly IncidentClaim[]): string | undefined {
  const pending = selectClaims(claims, 'fault-active').filter(({ isPending }) => isPending);
  return groupFaults(pending, 'fromNs').map(describeStart)[0];
}

/** Says what the faults did, in one clause for each group. */
export function describeFaultGroups(faults: readonly FaultClaim[]): string[] {
  return groupFaults(faults, 'fromNs').map((group, at) =>
    at === 0 ? capitalizeClause(describeStart(group), [{ targets: group.nodes }]) : describeStart(group),
  );
}

/** Says what took a node down, and names the nodes that the same fault struck with it. Undefined if a plain verb will do. */
export function describeJointOutage(node: string, faults: readonly FaultClaim[]): string | undefined {
  const group = groupFaults(faults, 'fromNs').find(
    ({ first, nodes }) =>
      nodes.includes(node) && (first.type === 'node-down' || (!first.isPending && haltsNode(toFault(first)))),
  );
  if (group === undefined || (group.first.type === 'node-down' && group.nodes.length === 1)) return undefined;
  return capitalizeClause(describeStart({ ...group, nodes: group.nodes.toSorted(compareNodeIds) }), [
    { targets: group.nodes },
  ]);
}

function groupFaults(faults: readonly FaultClaim[], time: 'fromNs' | 'toNs'): FaultGroup[] {
  const groups: FaultGroup[] = [];
  for (const fault of faults) {
    const nodes = fault.type === 'node-down' ? [fault.node] : [...fault.targets];
    const same = groups.find(
      ({ first }) =>
        isAlike(first, fault) &&
        Math.abs((first[time] ?? -WINDOW_NS.simultaneous) - (fault[time] ?? -WINDOW_NS.simultaneous)) <
          WINDOW_NS.simultaneous,
    );
    if (same) {
      same.nodes.push(...nodes);
      same.isSpread ||= Math.abs((same.first[time] ?? 0) - (fault[time] ?? 0)) >= 1e6;
    } else groups.push({ first: fault, nodes, isSpread: false });
  }
  return groups;
}

/** Describes the first groups of each list, and counts the others. */
function describeGroups(
  lists: readonly (readonly FaultClaim[])[],
  time: 'fromNs' | 'toNs',
  describe: (group: FaultGroup) => string,
): TimedSentence[] {
  const grouped = lists.map((faults) => groupFaults(faults, time));
  const sentences = grouped
    .flatMap((groups) => groups.slice(0, GROUPS_MAX))
    .map((group) => ({ atNs: group.first[time] ?? Infinity, text: describe(group) }));
  const more = grouped.flat().length - sentences.length;
  if (more === 0) return sentences;
  const text = `The ${time === 'fromNs' ? 'start' : 'end'} of ${pluralize(more, 'more fault')} is not described here.`;
  return [...sentences, { atNs: Math.max(...sentences.map(({ atNs }) => atNs)), text }];
}

/** Adds `probably` to the verb of an inferred claim: `probably crashed`, `was probably deposed`. */
export function hedge(verb: string, { certainty }: Pick<FaultClaim, 'certainty'>): string {
  return certainty === 'likely' ? verb.replace(/^((?:%|was|had|has) )?/, '$1probably ') : verb;
}

/** A member's last failed start stands for the outages before it. */
export function keepLastAttempts(faults: readonly FaultClaim[]): FaultClaim[] {
  const failed = selectClaims(faults, 'node-down').filter(({ how }) => how === 'failed-start');
  const lastNs = new Map(failed.map(({ node, fromNs }) => [node, fromNs]));
  return faults.filter(
    (fault) => fault.type !== 'node-down' || fault.fromNs >= (lastNs.get(fault.node) ?? 0),
  );
}

/** Returns a heading for faults: `n2 and n3 were killed` or `n1 was isolated`. */
export function formatFaultsHeading(faults: readonly FaultClaim[]): string {
  const [group, ...more] = groupFaults(keepLastAttempts(faults), 'fromNs');
  if (group === undefined) return '';
  return `${describeStart(group)}${more.length === 0 ? '' : `, and ${pluralize(more.length, 'more fault')}`}`;
}

export function selectFaults(
  claims: readonly IncidentClaim[],
  ...timings: FaultClaim['timing'][]
): FaultClaim[] {
  return selectClaims(claims, 'node-down', 'fault-active').filter(({ timing }) => timings.includes(timing));
}

/** True if the fault is a stall that server logs revealed only some time after it began. */
export function isInferredStall(fault: FaultRow): boolean {
  return fault.type === 'pause' && isInferredFault(fault);
}

/** True for an outage that server logs revealed only some time after it began. */
function isNoticedLate(fault: FaultClaim | undefined): boolean {
  return fault?.type === 'node-down' && fault.beganEarlier === true;
}

/** Returns the preposition for the start of an outage whose time is only a bound. */
export function findStartBound(fault: FaultClaim | undefined): 'before' | 'after' | undefined {
  if (isNoticedLate(fault)) return 'before';
  return fault?.type === 'node-down' && fault.beganLater ? 'after' : undefined;
}

/** @param lists Each has its own limit on the number of sentences. */
export function describeFaultStarts(
  lists: readonly (readonly FaultClaim[])[],
  info: TraceInfo,
): TimedSentence[] {
  return describeGroups(lists, 'fromNs', (group) => {
    const { first, isSpread } = group;
    const when = formatWhen(
      first,
      first.fromNs,
      info,
      findStartBound(first) ?? (isSpread ? 'at about' : 'at'),
    );
    if (first.type === 'fault-active')
      return when === ''
        ? `${capitalizeClause(describeStart(group), [first])}.`
        : `${capitalize(when.trim())}, ${describeStart(group)}.`;
    return `${describeStart(group)}${when}${quoteError(first.error)}.`;
  });
}

/** @param lists Each has its own limit on the number of sentences. */
export function describeFaultEnds(
  lists: readonly (readonly FaultClaim[])[],
  info: TraceInfo,
): TimedSentence[] {
  return describeGroups(lists, 'toNs', (group) => {
    const { first, nodes, isSpread } = group;
    const when = formatWhen(first, first.toNs ?? 0, info, isSpread ? 'at about' : 'at');
    if (first.type === 'fault-active')
      return `${capitalize(formatDefiniteFaultNoun(mergeGroup(first, nodes)))} ${first.toNs === null ? 'lasted until the end of the run' : `ended${when}`}.`;
    const { state, ended } = OUTAGE_WORDS[first.how];
    if (first.toNs !== null && first.endedEarlier)
      return `${conjugate('% running again', nodes)}${formatWhen(first, first.toNs, info, 'by')}.`;
    if (first.toNs !== null) return `${conjugate(ended, nodes)}${when}.`;
    return hasServerClocks(info.coverage)
      ? `The logs do not show that ${conjugate(ended, nodes)} afterwards.`
      : `${conjugate(`% still ${state}`, nodes)} at the end of the run.`;
  });
}

/** Returns a phrase for how long each fault lasted: `n2 down for 2,543 ms`. */
export function describeFaultDurations(faults: readonly FaultClaim[], info: TraceInfo): string[] {
  return groupFaults(faults, 'toNs')
    .slice(0, GROUPS_MAX)
    .filter(({ first }) => isTimed(first, info))
    .map(({ first, nodes }) => {
      const what =
        first.type === 'node-down'
          ? `${formatList(nodes)} ${OUTAGE_WORDS[first.how].state}`
          : `${first.faultType.replaceAll('-', ' ')} active`;
      if (first.toNs !== null)
        return `${what} ${formatFaultLength(first, (ns, rounding) => `${nodes.length > 1 ? 'about ' : ''}${formatDuration(ns, rounding)}`)}`;
      return hasServerClocks(info.coverage) ? `${what} for an unknown time` : `${what} until the end`;
    });
}

/** Returns how long a fault that has ended lasted: `for about 12 s`. */
export function formatFaultLength(
  fault: FaultClaim,
  format: (ns: number, rounding?: Rounding) => string,
): string {
  const ns = (fault.toNs ?? fault.fromNs) - fault.fromNs;
  if (fault.type === 'node-down' && fault.beganEarlier && (fault.endedEarlier || ns < 1e9))
    return 'for an unknown time';
  if (fault.type === 'node-down' && fault.endedEarlier) return `for up to ${format(ns, 'up')}`;
  if (fault.certainty === 'logged' && !isNoticedLate(fault)) return `for ${format(ns)}`;
  const rounding = isNoticedLate(fault) ? 'down' : 'nearest';
  return `for about ${(ns < 1e9 ? formatDuration : formatEstimatedDuration)(ns, rounding)}${isNoticedLate(fault) ? ' or more' : ''}`;
}

/** False for the faults of a history that has no timestamps. */
export function isTimed({ certainty }: FaultClaim, { coverage }: TraceInfo): boolean {
  return certainty === 'likely' || hasClientTimes(coverage);
}

/** False for the faults of a history that is not aligned with the server logs. Only their lengths may be known. */
export function isDated(fault: FaultClaim, info: TraceInfo): boolean {
  const isFromHistory = fault.type === 'fault-active' || fault.how === 'killed' || fault.how === 'paused';
  return isTimed(fault, info) && !(isFromHistory && info.coverage.alignment !== undefined);
}

function formatWhen(fault: FaultClaim, atNs: number, info: TraceInfo, preposition: string): string {
  return isDated(fault, info)
    ? ` ${preposition} ${formatRunTime(info, atNs, getBoundRounding(preposition))}`
    : '';
}
