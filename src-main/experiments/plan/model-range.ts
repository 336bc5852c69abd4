/** Says whether a cluster is outside the conditions in which the model was compared with real servers. */
import { formatMilliseconds } from '../../text/time-format.ts';
import { formatList } from '../../text/words.ts';
import type { CalibrationConditions } from '../calibration/model-errors.ts';
import { PLAN_SYSTEM_NAMES, type PlanSystem } from '../model/plan-request.ts';
import { DEFAULT_FSYNC_MS } from './inputs.ts';
import { getRealSystem } from './timers.ts';

/** Up to this fsync time, the disk has little effect on a failover. */
export const FAST_FSYNC_MS = 10;

const DESCRIPTIONS: Readonly<Record<keyof CalibrationConditions, (most: number, own: number) => string>> = {
  members: (most, own) => `up to ${most} nodes (this plan has ${own})`,
  roundTripMs: (most, own) =>
    `round trips of up to ${formatMilliseconds(most)} (yours take ${formatMilliseconds(own)})`,
  fsyncMs: (most, own) =>
    `fsyncs of up to ${formatMilliseconds(most)} (yours take up to ${formatMilliseconds(own)})`,
};

/** Returns the largest value that was measured of each condition. A disk without a delay counts as a typical SSD. */
export function getMeasuredRange(measured: readonly CalibrationConditions[]): CalibrationConditions {
  return {
    members: Math.max(0, ...measured.map(({ members }) => members)),
    roundTripMs: Math.max(0, ...measured.map(({ roundTripMs }) => roundTripMs)),
    fsyncMs: Math.max(DEFAULT_FSYNC_MS, ...measured.map(({ fsyncMs }) => fsyncMs)),
  };
}

/** @param measured The conditions of each comparison of the system that {@link getRealSystem} returns. */
export function listRangeCaveats(
  system: PlanSystem,
  cluster: CalibrationConditions,
  measured: readonly CalibrationConditions[],
): string[] {
  const listExcesses = (some: readonly CalibrationConditions[]): string[] => {
    const range = getMeasuredRange(some);
    return (['fsyncMs', 'roundTripMs', 'members'] as const).flatMap((key) =>
      cluster[key] > range[key] ? DESCRIPTIONS[key](range[key], cluster[key]) : [],
    );
  };
  const compared = `model was compared with real ${PLAN_SYSTEM_NAMES[getRealSystem(system)]} only for`;
  const overall = listExcesses(measured);
  const onSlowDisks =
    cluster.fsyncMs > FAST_FSYNC_MS
      ? listExcesses(measured.filter(({ fsyncMs }) => fsyncMs >= cluster.fsyncMs))
      : [];
  const sentences = system === 'vault' ? ['The failover of Vault was not measured.'] : [];
  if (overall.length > 0) sentences.push(`The ${compared} ${formatList(overall)}.`);
  else if (onSlowDisks.length > 0)
    sentences.push(`With disks this slow, the ${compared} ${formatList(onSlowDisks)}.`);
  return sentences.length === 0
    ? []
    : [
        `This plan is outside the measured range, so test a failover before you rely on it. ${sentences.join(' ')}`,
      ];
}
