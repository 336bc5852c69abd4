/** Finds where the writes of the largest slowdowns waited, and which of their suspects fit that. */
import type { DescribedSlowdown, Slowdown } from '../../formats/model/slowdowns.ts';
import { formatDuration } from '../../text/time-format.ts';
import { getFaultEffect } from '../../trace/model/faults/effects.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { PartTime, WritePart } from '../../trace/model/writes/write-path.ts';
import type { RunRows } from '../summary/find-incidents.ts';
import { DOMINANT_SHARE, explainIncrease, listIncreases, sumNs } from '../writes/dominant-part.ts';
import { describeSlowdown, sortLargestFirst } from './describe-slowdowns.ts';
import type { DelayedPart } from '../../trace/model/faults/effect-table.ts';
import { describeFaultEffect } from '../wording/faults.ts';
import { formatList } from '../wording/format.ts';

/** Each slowdown reads the paths of dozens of writes, so a large run explains fewer. */
const [EXPLAINED_MAX, LARGE_RUN_EXPLAINED_MAX] = [10, 3];
const LARGE_RUN_EVENTS = 200_000;
/** A path costs more under a heavy load. Of a slowdown with more writes than this, a smaller sample is followed. */
const WRITES_MAX = 2_000;
/** The number of operations from which the typical and the slowest writes of a period are chosen. */
const [SAMPLE, SMALL_SAMPLE] = [150, 40];
/** The parts of a write that only one kind of fault can delay. */
const DELAYED_PARTS: Partial<Record<WritePart, DelayedPart>> = {
  'in-transit': 'link',
  'leader-disk': 'disk',
  'follower-disk': 'disk',
  apply: 'apply',
};

const WAITS: Partial<Record<DelayedPart, string>> = {
  link: 'in transit',
  disk: 'waiting for disks',
  apply: 'waiting to be applied',
};
/** If no part dominates, those with at least this share of the added time are named together. */
const NOTABLE_SHARE = 0.15;

/** Where the writes of a slowdown spent their added time. */
interface SlowParts {
  /** Set if one part dominates. */
  readonly part?: WritePart;
  readonly delayed: readonly DelayedPart[];
  readonly sentence: string;
}

export async function addSlowParts(
  ask: TraceQueryFunction,
  slowdowns: readonly DescribedSlowdown[],
  run: RunRows,
): Promise<DescribedSlowdown[]> {
  const largest = selectLargest(slowdowns, run);
  const explained: DescribedSlowdown[] = [];
  for (const slowdown of slowdowns) {
    const found = largest.includes(slowdown) && (await loadPart(ask, slowdown));
    explained.push(
      found
        ? {
            ...slowdown,
            ...(found.part && { part: found.part }),
            where: found.sentence,
            text: describeSlowdown(slowdown, run, found.sentence),
          }
        : slowdown,
    );
  }
  return explained;
}

/** Of faults whose timing fits equally well, blames those that delay the part in which the writes waited. */
export async function narrowSuspects(
  ask: TraceQueryFunction,
  slowdowns: readonly Slowdown[],
  run: RunRows,
): Promise<Slowdown[]> {
  const open = selectLargest(slowdowns, run).filter(
    ({ suspects, leader }) => suspects.length > 1 && leader === undefined,
  );
  const narrowed: Slowdown[] = [];
  for (const slowdown of slowdowns) {
    const found = open.includes(slowdown) && (await loadPart(ask, slowdown));
    const suspects = run.faults.filter((fault) => slowdown.suspects.includes(fault.id));
    const byPart = (found ? found.delayed : []).map((delayed) =>
      suspects.filter((fault) => getFaultEffect(fault).part === delayed && !getFaultEffect(fault).blocks),
    );
    const isClear =
      byPart.length > 0 && byPart.every((some) => new Set(some.map(describeFaultEffect)).size === 1);
    const faults = suspects.filter((fault) => byPart.flat().includes(fault)).map(({ id }) => id);
    narrowed.push(isClear ? { ...slowdown, faults, suspects: [] } : slowdown);
  }
  return narrowed;
}

function selectLargest<T extends Slowdown>(slowdowns: readonly T[], { info }: RunRows): T[] {
  const count = info.events > LARGE_RUN_EVENTS ? LARGE_RUN_EXPLAINED_MAX : EXPLAINED_MAX;
  return sortLargestFirst(slowdowns.filter(({ kind }) => kind !== 'throughput')).slice(0, count);
}

async function loadPart(ask: TraceQueryFunction, slowdown: Slowdown): Promise<SlowParts | null> {
  const { fromNs, toNs, baseline, beforePerSecond, duringPerSecond, durationMs, duringMs, tail, answerMs } =
    slowdown;
  const sample = (duringPerSecond * durationMs) / 1e3 > WRITES_MAX ? SMALL_SAMPLE : SAMPLE;
  const { typical: fast } = await ask('latencyParts', {
    fromNs: Math.max(baseline.fromNs, Math.floor(baseline.toNs - (WRITES_MAX / beforePerSecond) * 1e9)),
    toNs: baseline.toNs,
    sample: SMALL_SAMPLE,
    answerOnly: true,
  });
  const slow = (await ask('latencyParts', { fromNs, toNs, sample, answerOnly: true }))[
    tail ? 'slowest' : 'typical'
  ];
  // A sample can miss the slow writes.
  if (!fast || !slow || slow.meanNs / 1e6 < (answerMs ?? tail?.ms ?? duringMs ?? 0) / 2) return null;
  const hasQueue = answerMs !== undefined;
  const added = hasQueue ? "time added to the cluster's answer" : tail && "slowest writes' added time";
  const found = explainIncrease(fast, slow, added);
  if (found === null) return splitIncrease(listIncreases(fast, slow), hasQueue ? 'The cluster' : 'It');
  // The sample can include writes that ran into an outage, which the slowdown does not count.
  if (found.part === 'no-leader') return null;
  const delayed = DELAYED_PARTS[found.part];
  return { ...found, delayed: delayed ? [delayed] : [] };
}

/** Returns null unless links, disks and applying together explain most of the added time. */
function splitIncrease(increases: readonly PartTime[], subject: string): SlowParts | null {
  const totalNs = sumNs(increases);
  const notable = [...Map.groupBy(increases, ({ part }) => DELAYED_PARTS[part])]
    .flatMap(([delayed, parts]) => (delayed ? { delayed, ns: sumNs(parts) } : []))
    .filter(({ ns }) => ns >= NOTABLE_SHARE * totalNs)
    .sort((a, b) => b.ns - a.ns);
  if (notable.length < 2 || notable.reduce((sum, { ns }) => sum + ns, 0) < DOMINANT_SHARE * totalNs)
    return null;
  const waits = notable.map(({ delayed, ns }) => `${formatDuration(ns)} ${WAITS[delayed]}`);
  return {
    delayed: notable.map(({ delayed }) => delayed),
    sentence: `${subject} spent an extra ${formatList(waits)}.`,
  };
}
