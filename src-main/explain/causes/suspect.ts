/** A cause as the rules find it, and its conversion to the `Cause` that users see. */
import type { NodeId } from '../../consensus/replica.ts';
import { formatEventId, type Nanoseconds, type TraceEvent } from '../../trace/model/events.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import { readSourceLines } from '../../trace/model/source-lines.ts';
import { addInterval, getTotalDurationNs, type TimeInterval } from '../../trace/model/time-intervals.ts';
import { formatRunTime } from '../drawing/ruler.ts';
import type { FailedConnections, Cause, CauseKind, LostMajority } from '../../formats/model/diagnosis.ts';
import { getBoundRounding } from '../wording/time.ts';
import { advise } from './advise.ts';

export interface Observation {
  readonly nodes: readonly NodeId[];
  readonly atNs: Nanoseconds;
  /** Set if `atNs` is only a bound. */
  readonly bound?: 'before' | 'after';
  readonly text: string;
  readonly connections?: FailedConnections;
  readonly isInjection?: true;
  readonly events: readonly TraceEvent[];
}

export interface Suspect extends Pick<
  Cause,
  'kind' | 'node' | 'certainty' | 'isRemoval' | 'isSplitVote' | 'withoutQuorum' | 'warning' | 'remedy'
> {
  /** By default, `began`. */
  readonly role?: Cause['role'];
  readonly injected?: Cause['injected'];
  /** The times at which it kept every node from being elected. Undefined if they are not known. */
  readonly preventedElection?: readonly TimeInterval[] | undefined;
  readonly observations: readonly Observation[];
  /** Replaces the usual title of the kind. A string already names its members. */
  readonly title?: Title | string;
  /** Replaces the usual check of the kind. */
  readonly check?: string;
}

export interface Explanation {
  readonly suspects: readonly Suspect[];
  readonly lostMajority: LostMajority | null;
  /** The failures of members that did not begin or prolong the outage, but may need a remedy. */
  readonly laterFailures?: readonly Suspect[];
}

/** A noun, and the preposition that joins a member's name to it. */
export type Title = readonly [noun: string, preposition: string];

const TITLES: Readonly<Record<CauseKind, Title>> = {
  'slow-disk': ['Slow disk', 'on'],
  overloaded: ['Overload', 'of'],
  network: ['Network fault', 'at'],
  restart: ['Restart', 'of'],
  'out-of-memory': ['Out of memory', 'on'],
  'out-of-space': ['Full disk', 'on'],
  clock: ['Clock fault', 'on'],
  transfer: ['Leadership transfer', 'by'],
  misconfiguration: ['Misconfiguration', 'of'],
  'disruptive-member': ['Disruptive election', 'by'],
  'damaged-data': ['Damaged data', 'on'],
  'diverged-data': ['Data ahead of the leader', 'on'],
  'address-changed': ['Changed address', 'of'],
  'removed-member': ['Removal', 'of'],
  'failed-start': ['Failed start', 'of'],
  sealed: ['Sealed Vault', 'on'],
  'failed-restore': ['Failed snapshot restore', 'on'],
  'failed-rounds': ['Failed election rounds', ''],
  unknown: ['Unknown', ''],
};

const CAUSES_MAX = 12;
const OBSERVATIONS_MAX = 4;
const EVENTS_MAX = 6;
const SOURCE_LINES_MAX = 8;

/** Keeps the order of the suspects, and gives one cause for each kind and member. */
export function toCauses(suspects: readonly Suspect[], info: TraceInfo): Cause[] {
  const getKey = ({ kind, node, role = 'began' }: Suspect): string =>
    `${kind} ${node} ${role === 'prolonged'}`;
  return [...Map.groupBy(suspects, getKey).values()]
    .map((alike) => alike.reduce(mergeSuspects))
    .slice(0, CAUSES_MAX)
    .map(
      ({
        kind,
        node,
        certainty,
        role = 'began',
        injected = [],
        preventedElection = [],
        isRemoval,
        isSplitVote,
        withoutQuorum,
        warning,
        observations,
        title = TITLES[kind],
        ...advice
      }) => ({
        kind,
        node,
        certainty,
        role,
        injected,
        ...(isRemoval && { isRemoval }),
        ...(isSplitVote && { isSplitVote }),
        ...(withoutQuorum && { withoutQuorum }),
        ...(warning && { warning }),
        ...(preventedElection.length > 0 &&
          info.coverage.times !== 'none' && { preventedElectionNs: getTotalDurationNs(preventedElection) }),
        title: typeof title === 'string' ? title : node === null ? title[0] : `${title.join(' ')} ${node}`,
        evidence: observations
          .slice(0, OBSERVATIONS_MAX)
          .toSorted((a, b) => a.atNs - b.atNs)
          .map(({ nodes, atNs, bound, text, connections, isInjection, events }) => ({
            nodes,
            atNs: Math.max(atNs, 0),
            time:
              info.coverage.times === 'none' || (isInjection && info.coverage.alignment !== undefined)
                ? 'unknown'
                : `${atNs < 0 ? 'before' : (bound ?? '')} ${formatRunTime(info, Math.max(atNs, 0), getBoundRounding(atNs < 0 ? 'before' : bound))}`.trim(),
            text,
            ...(connections && { connections }),
            ...(isInjection && { isInjection }),
            events: events.slice(0, EVENTS_MAX).map(formatEventId),
            sourceLines: listSourceLines(events),
          })),
        ...advise(kind, advice, info),
      }),
    );
}

/** The evidence of a second suspect from logs repeats the first, but every injected fault is named. */
function mergeSuspects(first: Suspect, { injected = [], preventedElection, observations }: Suspect): Suspect {
  return {
    ...first,
    preventedElection:
      first.preventedElection && preventedElection?.reduce(addInterval, [...first.preventedElection]),
    ...(injected.length > 0 && {
      injected: [...(first.injected ?? []), ...injected],
      observations: [...first.observations, ...observations],
    }),
  };
}

/** Marks suspects that the evidence fits too, but less well than the one before them. */
export function asAlternatives(suspects: readonly Suspect[]): Suspect[] {
  return suspects.map((suspect) => ({ ...suspect, role: 'alternative' }));
}

/** Takes the first lines of every event, so that each member that is named has a line. */
function listSourceLines(events: readonly TraceEvent[]): Cause['evidence'][number]['sourceLines'] {
  const perEvent = Math.ceil(SOURCE_LINES_MAX / events.length);
  const lines = events.flatMap((event) => readSourceLines(event).slice(0, perEvent));
  const distinct = new Map(lines.map((one) => [`${one.file}:${one.line}`, one]));
  return [...distinct.values()].slice(0, SOURCE_LINES_MAX);
}

export function observe(event: TraceEvent, text: string, node: NodeId = event.source): Observation {
  return { nodes: [node], atNs: event.atNs, text, events: [event] };
}

/** Returns the only member that takes part in every pair, or null if there is none or more than one. */
export function singleOut(pairs: readonly (readonly NodeId[])[]): NodeId | null {
  const common = pairs[0]?.filter((node) => pairs.every((pair) => pair.includes(node))) ?? [];
  return common.length === 1 ? (common[0] ?? null) : null;
}
