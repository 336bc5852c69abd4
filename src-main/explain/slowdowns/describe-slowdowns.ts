/** Puts slowdowns and the effects of faults into words. */
import { formatDuration, getFaultEffect } from '../../api/index.ts';
import type {
  DescribedSlowdown,
  FaultRow,
  Incident,
  Slowdown,
  UnknownEffectReason,
} from '../../api/index.ts';
import { formatRunTime } from '../drawing/ruler.ts';
import type { RunRows } from '../summary/find-incidents.ts';
import { describeFaultEffect, formatFaultTitle } from '../wording/faults.ts';
import { formatList, pluralize } from '../wording/format.ts';

const NAMED_MAX = 3;
const QUIET_NAMED_MAX = 6;
const UNKNOWN_EFFECTS: Readonly<Record<UnknownEffectReason, string>> = {
  'not-recorded': '',
  'no-writes': 'Effect unknown: no client was writing.',
  'few-writes': 'Effect unknown: too few writes to judge.',
  'no-baseline': 'Effect unknown: the run has no comparable time without it.',
  overlap: 'Effect unknown: it overlapped another incident.',
  'outage-suspect': 'It may have contributed to an outage.',
  'slowdown-suspect': 'It may have contributed to a slowdown.',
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

export function formatSlowdownTitle(slowdown: Slowdown): string {
  const { kind, tail, beforeMs, duringMs, beforePerSecond, duringPerSecond, unacknowledgedShare } = slowdown;
  const length = `for ${formatMs(slowdown.durationMs)}`;
  if (duringMs === null) return `No new write was acknowledged ${length}`;
  if (kind === 'throughput')
    return duringPerSecond > beforePerSecond / 2 && unacknowledgedShare > 0
      ? `${formatShare(unacknowledgedShare)} of writes were not acknowledged ${length}`
      : `Write throughput fell by ${formatShare(1 - duringPerSecond / beforePerSecond)} ${length}`;
  const subject = tail ? `${formatShare(tail.share)} of writes` : 'Writes';
  const factor = beforeMs > 0 ? `${formatRounded((tail?.ms ?? duringMs) / beforeMs)} times ` : '';
  return `${subject} were ${factor}slower ${length}`;
}

/** @param where The sentence about where the writes waited, if that is known. */
export function describeSlowdown(slowdown: Slowdown, run: RunRows, where?: string): string {
  const { kind, tail, beforeMs, duringMs, beforePerSecond, duringPerSecond, unacknowledgedShare, suspects } =
    slowdown;
  const when = formatCircumstances(slowdown, run);
  const rate = `Throughput ${duringPerSecond < beforePerSecond ? 'fell' : 'went'} from ${formatRounded(beforePerSecond)} to ${formatRounded(duringPerSecond)} writes per second`;
  const { queuedMs } = slowdown;
  const subjects = queuedMs
    ? {
        typical: 'The cluster answered a typical write in',
        tail: 'The cluster answered the slow writes in about',
      }
    : { typical: 'A typical write took', tail: 'The slow writes took about' };
  const latency = `${tail ? subjects.tail : subjects.typical} ${formatMs(tail?.ms ?? duringMs ?? 0)} instead of ${formatMs(beforeMs)}`;
  return [
    `${kind === 'throughput' ? rate : latency}${when}.`,
    where,
    // The rate of clients that are all busy does not show what the cluster could do.
    queuedMs
      ? `The clients fell behind their rate, and writes waited up to ${formatMs(queuedMs)} for a free client.`
      : kind !== 'throughput' && duringPerSecond < 0.8 * beforePerSecond && `${rate}.`,
    unacknowledgedShare > 0 && `${formatShare(unacknowledgedShare)} of the writes failed or got no answer.`,
    suspects.length > 0 &&
      `The timing does not show ${suspects.length > 1 ? 'which of these faults' : 'whether that fault'} mattered.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** Faults that differ only in their targets share one title. */
function formatFaults(faults: readonly FaultRow[]): string {
  const titles = [...Map.groupBy(faults, (fault) => describeFaultEffect(fault)).values()].flatMap((alike) => {
    const [first] = alike;
    if (first === undefined || getFaultEffect(first).part === 'link')
      return alike.map((fault) => formatFaultTitle(fault));
    return formatFaultTitle({
      ...first,
      targets: [...new Set(alike.flatMap(({ targets }) => targets))].sort(),
    });
  });
  return formatSome(
    [...new Set(titles)].map((title) => `“${title}”`),
    NAMED_MAX,
  );
}

function formatCircumstances({ faults, suspects, leader, fromNs, toNs }: Slowdown, run: RunRows): string {
  const active = run.faults.filter(({ id }) => faults.includes(id) || suspects.includes(id));
  // A second slow follower matters only because of the first.
  const effects = active.map(describeFaultEffect);
  const earlier = run.faults.filter(
    (fault) =>
      !active.includes(fault) &&
      fault.fromNs < fromNs &&
      (fault.toNs ?? Infinity) > (fromNs + toNs) / 2 &&
      effects.includes(describeFaultEffect(fault)),
  );
  const during = active.length > 0 ? ` during ${formatFaults([...earlier, ...active])}` : '';
  if (leader !== undefined) return `${during}${during && ','} after ${leader} became the leader`;
  const ended = run.faults.filter((fault) => fault.toNs === fromNs);
  return during || (ended.length > 0 ? ` after ${formatFaults(ended)} ended` : '');
}

/** Returns what an incident's row says about writes. The row of an outage already states that effect. */
export function describeEffectInRow(
  { kind, faults }: Incident,
  own: readonly DescribedSlowdown[],
  run: RunRows,
): string {
  const [largest] = sortLargestFirst(own);
  if (largest) {
    const blamed = run.faults.filter(({ id }) => largest.faults.includes(id));
    const during =
      blamed.length > 0 && blamed.length < faults.length ? ` during ${formatFaults(blamed)}` : '';
    const doubt = largest.suspects.length > 0 ? ', possibly for another reason' : '';
    return `${largest.title}${during}${doubt}${own.length > 1 ? `, the worst of ${pluralize(own.length, 'slowdown')}` : ''}.`;
  }
  const effects = faults.map(({ effect }) => effect);
  if (kind !== 'fault' || effects.length === 0) return '';
  if (effects.some((effect) => effect.kind === 'outage')) return 'It contributed to an outage.';
  if (effects.every((effect) => effect.kind === 'none')) return 'Writes were not measurably slower.';
  const unknown = effects.find((effect) => effect.kind === 'unknown');
  return unknown ? UNKNOWN_EFFECTS[unknown.reason] : 'It contributed to a slowdown.';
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

/** Returns the one line that names the faults without an effect, and all others that have no row. */
export function describeQuietFaults(incidents: readonly Incident[], run: RunRows): string {
  const titles = new Map(run.faults.map((fault) => [fault.id, formatFaultTitle(fault)]));
  const quiet = incidents.flatMap(({ isQuiet, kind, faults, number }) =>
    faults
      .filter(
        ({ effect }) =>
          isQuiet ||
          (faults.length > 1 &&
            (effect.kind === 'none' ||
              (kind === 'fault' && effect.kind === 'unknown' && effect.reason === 'overlap'))),
      )
      .map(({ id, effect }) => ({ effect, name: `${titles.get(id)} (incident ${number})` })),
  );
  const groups = Map.groupBy(quiet, ({ effect }) => {
    if (effect.kind !== 'none') return 'Effect hidden by a slowdown or an outage';
    return `No measured effect on writes${effect.isAloneOnly ? ' by itself' : ''}`;
  });
  return [...groups]
    .map(
      ([label, alike]) =>
        `${label}: ${formatSome(
          alike.map(({ name }) => name),
          QUIET_NAMED_MAX,
        )}.`,
    )
    .join(' ');
}
