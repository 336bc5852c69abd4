/** Says what each type of fault does. `effects.ts` reads this table for all other code. */
import type { Nanoseconds } from '../events.ts';
import {
  ENDLESS_NS,
  estimateClockJump,
  estimateCpuStalls,
  estimateDrift,
  estimateLosses,
  estimateQueue,
  estimateResets,
  type DelayEstimator,
} from './delay-estimates.ts';
import type { FaultType } from './fault.ts';

/** What a fault delays. `late-timers` and `early-timers` are the effects of a wrong clock. */
export type DelayedPart = 'process' | 'disk' | 'apply' | 'restore' | 'link' | 'late-timers' | 'early-timers';

/** Reads the parameters of a fault. */
export interface ParameterReader {
  /** Returns 0 for a missing parameter. */
  number(name: string): number;
  /** Converts a parameter in milliseconds. */
  ns(name: string): Nanoseconds;
  distribution(name: string): FaultSize['delayNs'];
}

export interface FaultSize {
  /** Undefined for a fault that delays nothing, such as duplicated messages. */
  readonly part: DelayedPart | undefined;
  /** True if the fault stops its part outright. */
  readonly blocks: boolean;
  /**
   * Returns the delay that the fault adds whatever the load and the timers are, or undefined if it has no such delay.
   *
   * @param z The percentile, as a standard normal value. 0 gives the median.
   */
  readonly delayNs: (z: number) => Nanoseconds | undefined;
  /** Set if `delayNs` alone does not describe the effect. */
  readonly estimate?: DelayEstimator;
}

export interface FaultTraits {
  /** The kind of cause as which a diagnosis names the fault, and its title if that of the kind does not fit. */
  readonly cause:
    | 'network'
    | 'restart'
    | 'overloaded'
    | 'clock'
    | 'slow-disk'
    | 'out-of-space'
    | 'misconfiguration'
    | 'unknown';
  readonly title?: readonly [noun: string, preposition: string];
  /** Set if the fault takes its node down until it is restarted. A kill at a crash point waits for that point. */
  readonly exits?: 'at-once' | 'gracefully' | 'at-write';
  /** Set if the fault holds back every message. A link can have only one such fault at a time. */
  readonly holdsMessages?: true;
  /** Set if the effect grows with the number of operations. */
  readonly dependsOnLoad?: true;
}

export interface EffectRow extends FaultTraits, Pick<FaultSize, 'part'> {
  readonly size: (read: ParameterReader) => Partial<FaultSize>;
}

const UNKNOWN_SIZE: EffectRow['size'] = () => ({});
const HARMLESS = { part: undefined, size: UNKNOWN_SIZE };
const LINK = { cause: 'network', part: 'link' } as const;
const CLOCK = { cause: 'clock', part: 'late-timers' } as const;
const DOWN: EffectRow = { cause: 'restart', part: 'process', size: () => ({ blocks: true }) };
const HOLD: EffectRow = { ...LINK, holdsMessages: true, size: () => ({ blocks: true }) };
const LOSS: EffectRow = {
  ...LINK,
  size: ({ number }) => ({
    blocks: number('share') === 1,
    estimate: estimateLosses(number('share'), ENDLESS_NS),
  }),
};
const CLOCK_JUMP: EffectRow = {
  ...CLOCK,
  size: ({ ns }) => ({
    part: ns('byMs') < 0 ? 'late-timers' : 'early-timers',
    estimate: estimateClockJump(ns('byMs')),
  }),
};
const FROZEN: EffectRow['size'] = () => ({ estimate: () => ({ usualNs: ENDLESS_NS }) });

const ROWS = {
  partition: { ...LINK, title: ['Partition', 'of'], size: () => ({ blocks: true }) },
  delay: { ...LINK, size: ({ distribution }) => ({ delayNs: distribution('delay') }) },
  loss: LOSS,
  duplicate: { ...LINK, ...HARMLESS },
  reorder: {
    ...LINK,
    size: ({ number, ns }) => ({
      delayNs: () => (number('share') === 1 ? ns('byMs') : undefined),
      estimate: estimateLosses(number('share'), ns('byMs')),
    }),
  },
  rate: {
    ...LINK,
    dependsOnLoad: true,
    size: ({ number }) => ({ estimate: estimateQueue(number('bytesPerSecond'), 1e9) }),
  },
  clog: HOLD,
  replay: { ...LINK, ...HARMLESS },
  hold: HOLD,
  corrupt: LOSS,
  reset: { ...LINK, size: ({ ns }) => ({ estimate: estimateResets(ns('everyMs')) }) },
  'half-open': HOLD,
  slice: {
    ...LINK,
    dependsOnLoad: true,
    size: ({ number, ns }) => ({ estimate: estimateQueue(number('bytes'), ns('gapMs')) }),
  },
  'slow-close': { ...LINK, ...HARMLESS },
  kill: { ...DOWN, exits: 'at-once', title: ['Kill', 'of'] },
  stop: { ...DOWN, exits: 'gracefully', title: ['Shutdown', 'of'] },
  pause: { ...DOWN, cause: 'overloaded', title: ['Pause', 'of'] },
  'cpu-stall': {
    cause: 'overloaded',
    title: ['CPU stalls', 'on'],
    part: 'process',
    size: ({ ns }) => ({
      delayNs: () => ns('busyMs'),
      estimate: estimateCpuStalls(ns('busyMs'), ns('everyMs')),
    }),
  },
  'slow-apply': {
    cause: 'overloaded',
    title: ['Stalled state machine', 'on'],
    part: 'apply',
    dependsOnLoad: true,
    size: FROZEN,
  },
  'clock-step': CLOCK_JUMP,
  'clock-drift': {
    ...CLOCK,
    size: ({ number }) =>
      number('rate') > 0
        ? {
            part: number('rate') < 1 ? 'late-timers' : 'early-timers',
            estimate: estimateDrift(number('rate')),
          }
        : { part: 'early-timers' },
  },
  'clock-strobe': CLOCK_JUMP,
  'clock-freeze': { ...CLOCK, size: FROZEN },
  'slow-disk': {
    cause: 'slow-disk',
    part: 'disk',
    size: ({ distribution }) => ({ delayNs: distribution('write') }),
  },
  'slow-restore': {
    cause: 'slow-disk',
    title: ['Slow snapshot restore', 'on'],
    part: 'restore',
    dependsOnLoad: true,
    size: ({ ns }) => ({
      delayNs: () => ns('byMs'),
      estimate: () => ({ usualNs: 0, worstNs: ns('byMs'), lingersNs: ns('byMs') }),
    }),
  },
  'failing-sync': { ...DOWN, exits: 'at-write', title: ['Disk error', 'on'] },
  'full-disk': { ...DOWN, exits: 'at-write', cause: 'out-of-space', dependsOnLoad: true },
  'lying-disk': { ...HARMLESS, cause: 'misconfiguration', title: ['Disk that ignores syncs', 'on'] },
  'power-loss': { ...DOWN, exits: 'at-write', title: ['Power loss', 'on'] },
  'bit-rot': { ...DOWN, exits: 'at-once', title: ['Restart with a corrupt disk', 'of'] },
  'stale-disk': { ...DOWN, exits: 'at-once', title: ['Restart with an old disk', 'of'] },
  'wiped-disk': { ...DOWN, exits: 'at-once', title: ['Restart with an empty disk', 'of'] },
} as const satisfies Record<FaultType, EffectRow>;

/** The types that can wait for a write or a crash point before they act. */
export type WaitingFaultType =
  | 'kill'
  | { [T in FaultType]: (typeof ROWS)[T] extends { exits: 'at-write' } ? T : never }[FaultType];

const UNKNOWN: EffectRow = { ...HARMLESS, cause: 'unknown' };

/** The first words of the faults of Jepsen's nemesis that the lab does not have, and the lab's own `crash`. */
const FOREIGN_ROWS: ReadonlyMap<string, EffectRow> = new Map([
  ...Object.entries(ROWS),
  ['crash', { ...DOWN, title: ['Crash', 'of'] }],
  ['packet', ROWS.delay],
  ['clock', CLOCK_JUMP],
  ['bump', CLOCK_JUMP],
  ['strobe', CLOCK_JUMP],
  // The lab's `reset` breaks connections, but the nemesis also resets clocks.
  ['reset', UNKNOWN],
]);

/** A foreign type resembles the fault that its first word names. On a link, its size is unknown. */
export function getEffectRow(type: string): EffectRow {
  if (Object.hasOwn(ROWS, type)) return ROWS[type as FaultType];
  const { cause, title, part, size } = FOREIGN_ROWS.get(type.split('-')[0] ?? '') ?? UNKNOWN;
  return { cause, ...(title && { title }), part, size: part === 'link' ? UNKNOWN_SIZE : size };
}
