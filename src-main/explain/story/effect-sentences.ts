/** Says what happened in an effect, together with the injected faults that caused it. */
import { selectClaims, type Cause } from '../../formats/model/diagnosis.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import type { DescribedSlowdown } from '../../formats/model/slowdowns.ts';
import { haltsNode } from '../../trace/model/faults/effects.ts';
import { getCrashError } from '../../trace/model/faults/recorded-fault.ts';
import type { FaultRow } from '../../trace/model/queries/rows.ts';
import { countToleratedFailures, readQuorums } from '../../trace/model/quorums.ts';
import { compareNodeIds } from '../../trace/model/state/reducer.ts';
import { findFaultyNode } from '../causes/blame-fault.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import { describeOutageEnding, formatSlowdownEffect } from '../slowdowns/describe-slowdowns.ts';
import { listInjected } from '../summary/cause-sentences.ts';
import type { DataLoss } from '../summary/find-data-loss.ts';
import type { RunRows } from '../summary/find-incidents.ts';
import { formatClaimedTime } from '../summary/leaderless-time.ts';
import { listLeaderDownFaults } from '../summary/leader-down.ts';
import { describeLyingDisks } from '../summary/opening/violation-sentences.ts';
import { describeCourse } from '../summary/row-sentence.ts';
import {
  capitalizeClause,
  describeInjection,
  isolatesNode,
  mergeAlikeFaults,
} from '../wording/fault-phrases.ts';
import { formatList, pluralize, quoteError } from '../wording/format.ts';

const CLAUSES_MAX = 3;

/** Returns the injected faults that began or prolonged an outage, in time order. */
export function listOutageFaults(incident: Incident, run: RunRows): FaultRow[] {
  const causes = incident.causes.filter(({ role }) => role !== 'alternative');
  const ids = new Set([
    ...listInjected(causes, run).map(({ id }) => id),
    ...incident.faults.flatMap(({ id, effect }) =>
      effect.kind === 'outage' || effect.kind === 'ended-outage' ? id : [],
    ),
    // The sentence names what took the leader down, even if other faults explain the whole outage.
    ...listLeaderDownFaults(incident, run.faults).map(({ id }) => id),
  ]);
  return run.faults.filter(({ id }) => ids.has(id));
}

/** @param faults The result of `listOutageFaults`. */
export function describeOutage(incident: Incident, faults: readonly FaultRow[], run: RunRows): string {
  const { atNs, claims, causes } = incident;
  const [loss] = selectClaims(claims, 'leader-lost');
  const startNs = loss?.atNs ?? selectClaims(claims, 'writes-stalled')[0]?.fromNs ?? atNs;
  const ending = incident.faults.find(({ effect }) => effect.kind === 'ended-outage');
  const named = listNamedWithLeader(incident, faults);
  const unnamed = faults.filter((fault) => !named.includes(fault) && fault.id !== ending?.id);
  const select = (timing: Timing): FaultRow[] =>
    unnamed.filter((fault) => getTiming(fault, startNs, incident, run) === timing);
  const [ended, earlier, triggers, later] = [
    select('ended'),
    select('earlier'),
    select('trigger'),
    select('later'),
  ];
  const [only, other] = triggers;
  const isIsolated =
    loss?.how === 'lost-quorum' &&
    only &&
    !other &&
    isolatesNode(only, loss.node, run.info.nodes) &&
    findFaultyNode(only) === loss.node;
  const circumstances = [
    !isIsolated &&
      triggers.length > 0 &&
      ` ${loss?.how === 'went-down' ? 'and' : 'when'} ${describeFaults(triggers, run)}`,
    earlier.length > 0 && ` while ${describeFaults(earlier, run, 'state')}`,
    ended.length > 0 && ` after ${describeFaults(ended, run)}`,
    hasCrashCostQuorum(incident, triggers) && ', which left no quorum',
  ].filter(Boolean);
  const isCertain = causes.every(
    ({ injected, certainty }) => certainty === 'logged' || !later.some(({ id }) => injected.includes(id)),
  );
  // The clause would hide that the cluster had a quorum until a later fault.
  const quorum = later.length === 0 && describeReturnOfQuorum(incident, faults, run);
  const course = describeCourse(incident, run.info, {
    ...(isIsolated && { lost: `${loss.node} was isolated` }),
    circumstances: `${circumstances.join('')}${quorum ? `. ${quorum}` : ''}`,
  });
  return [
    `${course}.`,
    later.length > 0 &&
      `Meanwhile, ${describeFaults(later, run)}, which ${isCertain ? '' : 'probably '}prolonged the outage.`,
    ...describeCrashErrors(faults),
    !quorum && incident.row.election,
    describeOutageEnding(incident, run),
  ]
    .filter(Boolean)
    .join(' ');
}

type Timing = 'ended' | 'earlier' | 'trigger' | 'later';

/** Compares the time of a fault with the start of an outage. */
function getTiming(fault: FaultRow, startNs: number, { causes }: Incident, { info }: RunRows): Timing {
  const { fromNs, toNs } = fault;
  // A stall is dated from the write in flight, which is earlier than a crash that this write causes.
  const isCause = causes.some((cause) => cause.role === 'began' && isCrashOf(cause, fault));
  if (isCause && fromNs > startNs) return 'trigger';
  // Real faults of one step are applied one after another.
  const togetherNs = info.simulated ? 0 : WINDOW_NS.faultApplied;
  if (fromNs > startNs + togetherNs) return 'later';
  if ((toNs ?? Infinity) <= startNs) return 'ended';
  return fromNs >= startNs - togetherNs ? 'trigger' : 'earlier';
}

function isCrashOf({ kind, node }: Cause, { type, targets }: FaultRow): boolean {
  return type === 'crash' && kind === 'restart' && node !== null && targets.includes(node);
}

/** True if a crash began a stall by taking away the last quorum. The sentence about a lost leader says so itself. */
function hasCrashCostQuorum({ kind, causes }: Incident, faults: readonly FaultRow[]): boolean {
  return (
    kind === 'writes-stalled' &&
    causes.some(
      (cause) =>
        cause.role === 'began' && cause.certainty === 'logged' && faults.some((one) => isCrashOf(cause, one)),
    )
  );
}

/** Quotes the messages with which nodes exited by themselves. */
function describeCrashErrors(faults: readonly FaultRow[]): string[] {
  return [...Map.groupBy(faults, getCrashError)]
    .flatMap(([error, alike]) =>
      error
        ? `${formatList([...new Set(alike.flatMap(({ targets }) => targets))])} exited${quoteError(error, ' with the error ')}.`
        : [],
    )
    .slice(0, CLAUSES_MAX);
}

/** Returns the faults that the clause about a leader that went down names: its own, and the same on other nodes. */
function listNamedWithLeader(incident: Incident, faults: readonly FaultRow[]): FaultRow[] {
  const [loss] = selectClaims(incident.claims, 'leader-lost');
  if (loss?.how === 'transferred')
    return faults.filter(({ type, targets }) => type === 'stop' && targets.includes(loss.node));
  const own = listLeaderDownFaults(incident, faults);
  // The clause names only the leader if it went down after the outage had begun.
  if (loss?.reportedNs !== undefined) return own;
  const isJoint = (fault: FaultRow, one: FaultRow): boolean =>
    Math.abs(fault.fromNs - one.fromNs) < WINDOW_NS.simultaneous &&
    mergeAlikeFaults([fault, one]).length === 1;
  return faults.filter((fault) => own.some((one) => isJoint(fault, one)));
}

/** Returns a clause about the restarts that gave a cluster its quorum back. Undefined unless exactly the given nodes were down. */
function describeReturnOfQuorum(
  { lostMajority, toNs }: Incident,
  faults: readonly FaultRow[],
  { info }: RunRows,
): string | undefined {
  if (lostMajority === null || lostMajority.hasMore || lostMajority.joint || toNs === null) return undefined;
  const { nodes, voters } = lostMajority;
  const down = faults.filter((fault) => haltsNode(fault) && nodes.some((one) => fault.targets.includes(one)));
  const endsNs = down.flatMap(({ targets, toNs: endNs }) => targets.map(() => endNs ?? Infinity));
  const needed = nodes.length - countToleratedFailures(voters, readQuorums(info.options));
  const returnNs = endsNs.sort((a, b) => a - b)[needed - 1] ?? Infinity;
  if (endsNs.length !== nodes.length || returnNs > toNs) return undefined;
  const back = down.filter((fault) => (fault.toNs ?? Infinity) <= returnNs + WINDOW_NS.faultApplied);
  const clauses = groupByState(back).map(({ who, was, isPaused }) =>
    isPaused ? `${who} resumed` : `${who} ${was} restarted`,
  );
  return `There was no quorum until ${formatList(clauses)}`;
}

function groupByState(halts: readonly FaultRow[]): { who: string; was: string; isPaused: boolean }[] {
  return [...Map.groupBy(halts, ({ type }) => type === 'pause')].map(([isPaused, alike]) => {
    const nodes = [...new Set(alike.flatMap(({ targets }) => targets))].sort(compareNodeIds);
    return { who: formatList(nodes), was: nodes.length === 1 ? 'was' : 'were', isPaused };
  });
}

/** Returns a clause about what the faults did or, with `state`, about what they had left behind. */
function describeFaults(faults: readonly FaultRow[], { info }: RunRows, tense?: 'state'): string {
  const halts = faults.filter((fault) => tense === 'state' && haltsNode(fault) && fault.targets.length > 0);
  const others = mergeAlikeFaults(faults.filter((fault) => !halts.includes(fault)));
  const clauses = [
    ...groupByState(halts).map(({ who, was, isPaused }) => `${who} ${was} ${isPaused ? 'paused' : 'down'}`),
    ...new Set(others.map((fault) => describeInjection(fault, info.nodes))),
  ];
  const more = clauses.length - CLAUSES_MAX;
  return formatList([
    ...clauses.slice(0, CLAUSES_MAX),
    ...(more > 0 ? [`${pluralize(more, 'more fault was', 'more faults were')} active`] : []),
  ]);
}

/** @param faults The faults that caused the slowdown, or that may have. */
export function describeSlowWrites(
  slowdown: DescribedSlowdown,
  faults: readonly FaultRow[],
  run: RunRows,
): string {
  const { leader, suspects, fromNs } = slowdown;
  const ended = run.faults.filter(({ toNs }) => toNs === fromNs);
  const isVague = suspects.length > CLAUSES_MAX;
  const circumstances = [
    leader !== undefined && `after ${leader} became the leader`,
    faults.length > 0 &&
      `while ${isVague ? `${faults.length} faults were active` : describeFaults(faults, run, 'state')}`,
    faults.length === 0 && leader === undefined && ended.length > 0 && 'after a fault was healed',
    suspects.length > 0 && !isVague && 'possibly for another reason',
  ].filter(Boolean);
  const title = formatSlowdownEffect(slowdown);
  const within = [...run.periods, ...run.stalls].filter(
    (one) => fromNs < one.fromNs && (one.toNs ?? Infinity) < slowdown.toNs,
  );
  const excluded =
    within.length > 0
      ? ` The length does not include the outage${within.length > 1 ? 's' : ''} in between.`
      : '';
  return `${title} ${circumstances.join(', ') || 'for an unknown reason'}.${excluded}`;
}

/** @param outage The outage that the same faults caused, if there was one. */
export function describeDataLoss(loss: DataLoss, outage: Incident | undefined, run: RunRows): string {
  const { faults, lyingDisks, finding } = loss;
  if (faults.length === 0) return finding.text;
  const disks = lyingDisks.length > 0 ? ` while ${describeLyingDisks(loss)}` : '';
  const time = outage?.outage?.ms && formatClaimedTime(outage.claims, run.info);
  const others = outage
    ? listOutageFaults(outage, run).filter(({ id }) => faults.every((one) => one.id !== id))
    : [];
  const meanwhile = others.length > 0 ? `, and meanwhile ${describeFaults(others, run, 'state')}` : '';
  return [
    `${capitalizeClause(describeFaults(faults, run), faults)}${disks}, which destroyed committed entries.`,
    time && `The cluster could not commit for ${time}${meanwhile}.`,
  ]
    .filter(Boolean)
    .join(' ');
}
