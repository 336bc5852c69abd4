/** Puts slowdowns and the effects of faults into words. */
import type { Incident } from '../../formats/model/incidents.ts';
import type {
  DescribedSlowdown,
  Slowdown,
  UnknownEffectReason,
  WriteEffect,
} from '../../formats/model/slowdowns.ts';
import { formatDuration } from '../../text/time-format.ts';
import type { FaultRow } from '../../trace/model/queries/rows.ts';
import { formatDefiniteFaultNoun } from '../../trace/wording/fault-nouns.ts';
import { delaysWrites, blocksLink, haltsNode } from '../../trace/model/faults/effects.ts';
import { formatRunTime } from '../drawing/ruler.ts';
import type { RunRows } from '../summary/find-incidents.ts';
import { capitalizeClause, describeInjection, mergeAlikeFaults } from '../wording/fault-phrases.ts';
import { describeFaultEffect, type FaultSummary } from '../wording/faults.ts';
import { formatList, pluralize } from '../wording/format.ts';

const SEVERE_MS = 500;
const PAST = { is: 'was', are: 'were', fell: 'fell' };
const PRESENT = { is: 'is', are: 'are', fell: 'has fallen' };
const NAMED_MAX = 3;
const UNKNOWN_EFFECTS: Readonly<Record<UnknownEffectReason, string>> = {
  'not-recorded': '',
  'no-writes': 'Effect unknown: no client was writing.',
  'few-writes': 'Effect unknown: too few writes to judge.',
  'no-baseline': 'Effect unknown: the run has no comparable time without it.',
  overlap: 'Effect unknown: it overlapped another incident.',
  'outage-suspect': 'This may have contributed to an outage.',
  'slowdown-suspect': 'This may have contributed to a slowdown.',
  inconclusive: 'Effect unclear: writes were worse, but not enough to count as a slowdown.',
};

/** Rounds to two significant digits, because a ratio of medians is no more exact. */
function formatRounded(value: number): string {
  return Number(value.toPrecision(2)).toLocaleString('en');
}

function formatShare(share: number): string {
  return `${formatRounded(100 * (share < 1 ? Math.min(share, 0.99) : 1))}%`;
}

function formatMs(ms: number): string {
  return formatDuration(ms * 1e6);
}

function formatSome(names: readonly string[], max: number): string {
  const more = names.length - max;
  return formatList([...names.slice(0, max), ...(more > 0 ? [`${more} more`] : [])]);
}

/** Orders slowdowns by their length, weighted by how much worse the writes were. */
export function sortLargestFirst<T extends Slowdown>(slowdowns: readonly T[]): T[] {
  const weigh = (one: Slowdown): number => {
    const slower = one.tail
      ? (one.tail.share * one.tail.ms) / one.beforeMs
      : (one.duringMs ?? 0) / one.beforeMs;
    const fewer = one.beforePerSecond / Math.max(one.duringPerSecond, one.beforePerSecond / 100);
    return one.durationMs * Math.max(slower, fewer);
  };
  return slowdowns.toSorted((a, b) => weigh(b) - weigh(a));
}

/** Returns the time of the cluster's answer to a typical write, or an upper bound if only some writes were slow. */
export function getTypicalAnswerMs({ duringMs, answerMs = Infinity }: Slowdown): number {
  return Math.min(duringMs ?? 0, answerMs);
}

/** True if a typical answer took half a second or more. A load that is not sustained is then only a symptom. */
export function isSevere(slowdown: Slowdown): boolean {
  return getTypicalAnswerMs(slowdown) >= SEVERE_MS;
}

export function formatSlowdownTitle(slowdown: Slowdown): string {
  return `${formatSlowdownEffect(slowdown)} for ${formatMs(slowdown.durationMs)}`;
}

/**
 * Describes a time within a slowdown, such as `Syncs on n1 and n2 were delayed by 30 ms. Writes are 4 times slower.`
 *
 * @param active The faults at that time. Those of the blamed type are named, because they may slow writes only together.
 */
export function describeOngoingSlowdown(
  slowdown: Slowdown,
  active: readonly (FaultSummary & { readonly id: string })[],
): string {
  const types = active.filter(({ id }) => slowdown.faults.includes(id)).map(({ type }) => type);
  const named = mergeAlikeFaults(active.filter(({ type }) => types.includes(type)));
  const clauses = formatSome(
    named.map((fault) => describeInjection(fault)),
    NAMED_MAX,
  );
  const effect = `${formatSlowdownEffect(slowdown, PRESENT)}.`;
  return named.length === 0 ? effect : `${capitalizeClause(clauses, named)}. ${effect}`;
}

/** Returns the title without the length. */
export function formatSlowdownEffect(slowdown: Slowdown, { is, are, fell }: typeof PAST = PAST): string {
  const { kind, tail, beforeMs, duringMs, beforePerSecond, duringPerSecond, unacknowledgedShare } = slowdown;
  if (duringMs === null) return `No new write ${is} acknowledged`;
  if (kind === 'throughput')
    return duringPerSecond > beforePerSecond / 2 && unacknowledgedShare > 0
      ? `${formatShare(unacknowledgedShare)} of writes ${are} not acknowledged`
      : `Write throughput ${fell} by ${formatShare(1 - duringPerSecond / beforePerSecond)}`;
  const factor = formatFactor((tail?.ms ?? duringMs) / beforeMs);
  return `${formatSlowWrites(slowdown)} ${are} ${factor === '2 times ' ? 'twice as slow' : `${factor}slower`}`;
}

function formatSlowWrites({ tail, through, blockedClients: clients }: Slowdown): string {
  if (through !== undefined) return `Writes through ${through}`;
  if (clients) return `The writes of ${clients.count} of ${clients.of} clients`;
  return tail ? `${formatShare(tail.share)} of writes` : 'Writes';
}

/** Returns `12% ` or `28 times `, and nothing if the writes took no measurable time before. */
function formatFactor(factor: number): string {
  if (!Number.isFinite(factor) || factor <= 1) return '';
  return factor < 1.5 ? `${Math.round(100 * (factor - 1))}% ` : `${formatRounded(factor)} times `;
}

function formatRateChange({ beforePerSecond, duringPerSecond }: Slowdown): string {
  return `Throughput ${duringPerSecond < beforePerSecond ? 'fell' : 'went'} from ${formatRounded(beforePerSecond)} to ${formatRounded(duringPerSecond)} writes per second`;
}

/** Returns the clause that compares the slowdown with the usual writes, and names its faults. */
export function formatSlowdownComparison(slowdown: Slowdown, run: RunRows): string {
  const { kind, tail, beforeMs, duringMs } = slowdown;
  const latency = `${tail ? 'The slow writes took about' : 'A typical write took'} ${formatMs(tail?.ms ?? duringMs ?? 0)} instead of ${formatMs(beforeMs)}`;
  return `${kind === 'throughput' ? formatRateChange(slowdown) : latency}${formatCircumstances(slowdown, run)}`;
}

/** Returns the sentences without which the comparison would understate the harm, or overstate what is known. */
export function listSlowdownCaveats(slowdown: Slowdown): string[] {
  const { unacknowledgedShare, suspects } = slowdown;
  return [
    describeQueue(slowdown),
    unacknowledgedShare > 0 && `${formatShare(unacknowledgedShare)} of the writes failed or got no answer.`,
    suspects.length > 0 &&
      `The timing does not show ${suspects.length > 1 ? 'which of these faults' : 'whether that fault'} mattered.`,
  ].filter((sentence) => sentence !== false);
}

/** Divides the latency into the cluster's answer and the wait for a free client, if that wait matters. */
function describeQueue({ kind, queuedMs, answerMs }: Slowdown): string | false {
  if (answerMs === undefined || kind === 'throughput')
    return (
      queuedMs !== undefined &&
      `The load was not sustained, and writes waited up to ${formatMs(queuedMs)} for a free client.`
    );
  const subject = queuedMs === undefined ? 'The' : 'The load was not sustained: the';
  return `${subject} cluster typically answered in ${formatMs(answerMs)}, and the rest was the wait for a free client.`;
}

/** @param where The sentence about where the writes waited, if that is known. */
export function describeSlowdown(slowdown: Slowdown, run: RunRows, where?: string): string {
  const { kind, beforePerSecond, duringPerSecond, queuedMs, through, blockedClients: clients } = slowdown;
  // The rate of clients that are all busy does not show what the cluster could do.
  const hasRateFallen = !queuedMs && kind !== 'throughput' && duringPerSecond < 0.8 * beforePerSecond;
  return [
    `${formatSlowdownComparison(slowdown, run)}.`,
    where,
    through !== undefined && clients && `They held up ${clients.count} of ${clients.of} clients.`,
    hasRateFallen && `${formatRateChange(slowdown)}.`,
    ...listSlowdownCaveats(slowdown),
  ]
    .filter(Boolean)
    .join(' ');
}

function formatFaults(faults: readonly FaultRow[], describe: (fault: FaultRow) => string): string {
  return formatSome([...new Set(mergeAlikeFaults(faults).map((fault) => describe(fault)))], NAMED_MAX);
}

/** Returns the faults that caused a slowdown or may have, after the earlier ones without which they would not matter. */
export function listSlowdownFaults(slowdown: Slowdown, run: RunRows): FaultRow[] {
  const { faults, suspects, fromNs, toNs } = slowdown;
  const active = run.faults.filter(({ id }) => faults.includes(id) || suspects.includes(id));
  // A second slow follower, or the loss of a fast one, matters only because of the first.
  const effects = active.map(describeFaultEffect);
  const isBlocking = active.some((fault) => haltsNode(fault) || blocksLink(fault));
  const partners = listFaultsOnOtherFollowers(slowdown, active, run);
  const earlier = run.faults.filter(
    (fault) =>
      !active.includes(fault) &&
      fault.fromNs < fromNs &&
      (fault.toNs ?? Infinity) > (fromNs + toNs) / 2 &&
      (effects.includes(describeFaultEffect(fault)) ||
        partners.includes(fault) ||
        (isBlocking && !run.info.zones && delaysWrites(fault))),
  );
  return [...earlier, ...active];
}

/** If a slowdown began with faults on one follower, returns those that kept other followers from taking its place. */
function listFaultsOnOtherFollowers(
  { kind, through, fromNs, toNs }: Slowdown,
  blamed: readonly FaultRow[],
  { faults, elections, info }: RunRows,
): FaultRow[] {
  const leader = elections.findLast(({ electedNs }) => electedNs <= (fromNs + toNs) / 2)?.leader;
  // With zones, or for the clients of one node, a single follower can matter by itself.
  if (leader === undefined || info.zones || through !== undefined || kind !== 'typical') return [];
  const listNodes = ({ targets }: FaultRow): string[] =>
    targets.flatMap((target) => {
      const ends = target.split('>');
      if (ends.length === 1) return ends;
      return ends.includes(leader) ? ends.filter((end) => end !== leader) : [];
    });
  const [follower, other] = new Set(blamed.flatMap(listNodes));
  if (follower === undefined || follower === leader || other !== undefined) return [];
  return faults.filter(
    (fault) =>
      (haltsNode(fault) || blocksLink(fault) || delaysWrites(fault)) &&
      listNodes(fault).some((node) => node !== leader && node !== follower),
  );
}

function formatCircumstances(slowdown: Slowdown, run: RunRows): string {
  const { suspects, leader, fromNs } = slowdown;
  const faults = listSlowdownFaults(slowdown, run);
  const during =
    faults.length > 0
      ? ` ${faults.some(haltsNode) ? 'after' : 'while'} ${formatFaults(faults, describeInjection)}`
      : '';
  if (leader !== undefined && suspects.length > NAMED_MAX)
    return ` after ${leader} became the leader, while ${suspects.length} faults were active`;
  if (leader !== undefined) return `${during}${during && ', and'} after ${leader} became the leader`;
  const ended = run.faults.filter((fault) => fault.toNs === fromNs);
  return during || (ended.length > 0 ? ` after ${formatFaults(ended, formatDefiniteFaultNoun)} ended` : '');
}

/** Returns what an incident's row says about writes. The row of an outage already states that effect. */
export function describeEffectInRow(
  { kind, faults }: Incident,
  own: readonly DescribedSlowdown[],
  run: RunRows,
): string {
  return [describeOutageEnding({ faults }, run), describeWritesInRow({ kind, faults }, own, run)]
    .filter(Boolean)
    .join(' ');
}

/** Returns a sentence about the fault that ended an outage, if the incident has one. */
export function describeOutageEnding({ faults }: Pick<Incident, 'faults'>, run: RunRows): string | undefined {
  const ending = run.faults.find(({ id }) =>
    faults.some((one) => one.id === id && one.effect.kind === 'ended-outage'),
  );
  return ending && `The outage ended only after ${describeInjection(ending)}.`;
}

function describeWritesInRow(
  { kind, faults }: Pick<Incident, 'kind' | 'faults'>,
  own: readonly DescribedSlowdown[],
  run: RunRows,
): string {
  const [largest] = sortLargestFirst(own);
  if (largest) {
    const blamed = run.faults.filter(({ id }) => largest.faults.includes(id));
    const during =
      blamed.length > 0 && blamed.length < faults.length
        ? ` during ${formatFaults(blamed, formatDefiniteFaultNoun)}`
        : '';
    const doubt = largest.suspects.length > 0 ? ', possibly for another reason' : '';
    return `${largest.title}${during}${doubt}${own.length > 1 ? `, the worst of ${pluralize(own.length, 'slowdown')}` : ''}.`;
  }
  const effects = faults.map(({ effect }) => effect);
  if (kind !== 'fault' || effects.length === 0) return '';
  if (effects.some((effect) => effect.kind === 'outage')) return 'This contributed to an outage.';
  if (effects.every((effect) => effect.kind === 'none')) return 'Writes were not measurably slower.';
  const unknown = effects.find((effect) => effect.kind === 'unknown');
  return unknown ? describeUnknownEffect(unknown) : 'This contributed to a slowdown.';
}

function describeUnknownEffect({ reason, medians }: WriteEffect & { kind: 'unknown' }): string {
  if (medians === undefined) return UNKNOWN_EFFECTS[reason];
  return `Effect unclear: a typical write took ${formatMs(medians.duringMs)} instead of ${formatMs(medians.beforeMs)}, which may have other reasons.`;
}

/** Adds the incident's largest slowdowns to its sentences about the clients. */
export function addSlowdownsToEffect(
  incident: Incident,
  all: readonly DescribedSlowdown[],
  info: RunRows['info'],
): Incident {
  const own = sortLargestFirst(all.filter((slowdown) => slowdown.incident === incident.number));
  const isOnlyEffect = own.length === 1 && incident.outage === null;
  const texts = own
    .slice(0, NAMED_MAX)
    .map(({ title, text, fromNs }) =>
      isOnlyEffect ? text : `${title} from ${formatRunTime(info, fromNs)}. ${text}`,
    );
  return {
    ...incident,
    effect: (isOnlyEffect ? [...texts, incident.effect] : [incident.effect, ...texts]).join(' '),
  };
}
