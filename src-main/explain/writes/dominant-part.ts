/** Decides whether one part explains the time of a write, or the difference between two samples of writes. */
import { formatDuration } from '../../text/time-format.ts';
import type { LatencyParts, PartTime, WritePart, WriteSample } from '../../trace/model/writes/write-path.ts';
import { describeWait } from './part-names.ts';

export interface DominantPart {
  readonly part: WritePart;
  readonly ns: number;
  readonly share: number;
  /** The words that follow "spent 54 ms". */
  readonly wait: string;
}

export const DOMINANT_SHARE = 0.8;
const FOLLOWER_PARTS: readonly WritePart[] = ['follower', 'follower-disk', 'forwarder'];

export function findDominantPart(parts: readonly PartTime[]): DominantPart | undefined {
  const totalNs = sumNs(parts);
  const join = (part: WritePart, other: WritePart): PartTime => {
    const both = parts.filter((one) => one.part === part || one.part === other);
    return { part, ns: sumNs(both), nodes: [...new Set(both.flatMap(({ nodes }) => nodes))] };
  };
  const disks = join('follower-disk', 'leader-disk');
  const isLeaderSlower = parts.some(({ part, ns }) => part === 'leader-disk' && ns > disks.ns / 2);
  const candidates = [
    // A member that forwards a request is a follower too.
    ...[...parts, join('follower', 'forwarder')].map((one) => ({ ...one, wait: describeWait(one) })),
    { ...join('in-transit', 'send-queue'), wait: 'in transit between nodes, or waiting to be sent or read' },
    {
      ...disks,
      part: isLeaderSlower ? 'leader-disk' : disks.part,
      wait: 'waiting for the disks of the leader and a follower',
    } as const,
  ];
  const found = candidates.find(({ ns }) => ns > 0 && ns >= totalNs * DOMINANT_SHARE);
  return found?.wait === undefined
    ? undefined
    : { part: found.part, ns: found.ns, share: found.ns / totalNs, wait: found.wait };
}

/** Returns the time that `slow` lost against `fast` in each part. */
export function listIncreases(fast: WriteSample, slow: WriteSample): PartTime[] {
  return slow.parts
    .map((one) => ({ ...one, ns: one.ns - sumNs(fast.parts.filter(({ part }) => part === one.part)) }))
    .filter(({ ns }) => ns > 0);
}

/** Names the part in which `slow` lost its time against `fast`. Returns null if no part dominates. */
export function explainIncrease(
  fast: WriteSample,
  slow: WriteSample,
  subject = 'added time',
): { part: WritePart; sentence: string } | null {
  const increases = listIncreases(fast, slow)
    // Followers take turns in completing the quorum, so a sample does not show which of them were slow.
    .map((one) => (FOLLOWER_PARTS.includes(one.part) ? { ...one, nodes: [] } : one));
  const found = slow.meanNs > fast.meanNs ? findDominantPart(increases) : undefined;
  if (found === undefined) return null;
  return {
    part: found.part,
    sentence: `${found.share >= 0.95 ? 'Nearly all' : 'Most'} of the ${subject} was spent ${found.wait}.`,
  };
}

export function describeSlowestWrites({ typical, slowest, unacknowledged }: LatencyParts): string {
  if (typical === null || slowest === null) return 'No write was acknowledged.';
  const slow = formatDuration(slowest.meanNs);
  const noun = unacknowledged.count > 0 ? 'acknowledged write' : 'write';
  const took = slowest.count === 1 ? `${noun} took ${slow}` : `1% of the ${noun}s took ${slow} on average`;
  const times = `The slowest ${took}, and a typical write ${formatDuration(typical.meanNs)}.`;
  return [times, explainIncrease(typical, slowest)?.sentence].filter(Boolean).join(' ');
}

export function sumNs(parts: readonly PartTime[]): number {
  return parts.reduce((all, { ns }) => all + ns, 0);
}
