/** Finds where the writes of the largest slowdowns waited, and which of their suspects fit that. */
import { getFaultEffect } from '../../api/index.ts';
import type { DescribedSlowdown, Slowdown, TraceQueryFunction, WritePart } from '../../api/index.ts';
import type { RunRows } from '../summary/find-incidents.ts';
import { explainIncrease } from '../writes/dominant-part.ts';
import { describeSlowdown, sortLargestFirst } from './describe-slowdowns.ts';
import type { DelayedPart } from '../../trace/model/faults/effect-table.ts';
import { describeFaultEffect } from '../wording/faults.ts';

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
        ? { ...slowdown, part: found.part, text: describeSlowdown(slowdown, run, found.sentence) }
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
    const delayed = found && DELAYED_PARTS[found.part];
    const fitting = run.faults.filter((fault) => {
      const { part, blocks } = getFaultEffect(fault);
      return delayed && part === delayed && !blocks && slowdown.suspects.includes(fault.id);
    });
    const isClear = new Set(fitting.map(describeFaultEffect)).size === 1;
    narrowed.push(isClear ? { ...slowdown, faults: fitting.map(({ id }) => id), suspects: [] } : slowdown);
  }
  return narrowed;
}

function selectLargest<T extends Slowdown>(slowdowns: readonly T[], { info }: RunRows): T[] {
  const count = info.events > LARGE_RUN_EVENTS ? LARGE_RUN_EXPLAINED_MAX : EXPLAINED_MAX;
  return sortLargestFirst(slowdowns.filter(({ kind }) => kind !== 'throughput')).slice(0, count);
}

async function loadPart(
  ask: TraceQueryFunction,
  slowdown: Slowdown,
): Promise<ReturnType<typeof explainIncrease>> {
  const { fromNs, toNs, baseline, beforePerSecond, duringPerSecond, durationMs, duringMs, tail } = slowdown;
  const sample = (duringPerSecond * durationMs) / 1e3 > WRITES_MAX ? SMALL_SAMPLE : SAMPLE;
  const { typical: fast } = await ask('latencyParts', {
    fromNs: Math.max(baseline.fromNs, Math.floor(baseline.toNs - (WRITES_MAX / beforePerSecond) * 1e9)),
    toNs: baseline.toNs,
    sample: SMALL_SAMPLE,
  });
  const slow = (await ask('latencyParts', { fromNs, toNs, sample }))[tail ? 'slowest' : 'typical'];
  // A sample can miss the slow writes.
  if (!fast || !slow || slow.meanNs / 1e6 < (tail?.ms ?? duringMs ?? 0) / 2) return null;
  const found = explainIncrease(fast, slow, tail ? "slowest writes' added time" : undefined);
  // The sample can include writes that ran into an outage, which the slowdown does not count.
  return found?.part === 'no-leader' ? null : found;
}
