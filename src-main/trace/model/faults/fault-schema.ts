/** The schemas that validate faults in external input. Nodes do not load this module; they use `fault.ts`. */
import { z } from 'zod';
import { createRangeErrorOptions } from '../../../text/limit-errors.ts';
import { EXPECTED_NODE_NAME, GROUP_NODES_MAX, NODE_NAME_PATTERN, NODE_NAME_SOURCE } from '../node-names.ts';
import { FAILPOINT_NAMES } from './failpoint-names.ts';
import { REGIONS } from './regions.ts';

// Disable zod's JIT before any schema is created. Otherwise zod tests whether `eval` is available, which
// violates the content security policy of the UI, where this module is also loaded.
z.config({ jitless: true });

const HOUR_MS = 3_600_000;
const BUCKETS_MAX = 64;

const nodeId = z.string().regex(NODE_NAME_PATTERN, EXPECTED_NODE_NAME);
const milliseconds = (what: string) =>
  z
    .number(`${what} must be a number of milliseconds`)
    .min(0, `${what} must not be negative`)
    .max(HOUR_MS, `${what} must be at most one hour`);
const positiveMs = (what: string) =>
  z
    .number(`${what} must be a number of milliseconds`)
    .gt(0, `${what} must be more than 0`)
    .max(HOUR_MS, `${what} must be at most one hour`);
const share = (what: string) =>
  z
    .number(`${what} must be a number from 0 to 1`)
    .gt(0, `${what} must be more than 0`)
    .max(1, `${what} must be at most 1 (100%)`);

const region = z.enum(REGIONS, `the region must be one of ${REGIONS.join(', ')}`);

/** The schema of a delay distribution. Negative samples are treated as 0. */
export const delayDistributionSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('fixed'), ms: milliseconds('the delay') }),
  z
    .strictObject({
      kind: z.literal('uniform'),
      minMs: milliseconds('the minimum delay'),
      maxMs: milliseconds('the maximum delay'),
    })
    .refine(({ minMs, maxMs }) => minMs <= maxMs, 'the minimum delay must not exceed the maximum delay'),
  z.strictObject({
    kind: z.literal('normal'),
    meanMs: milliseconds('the mean'),
    deviationMs: milliseconds('the standard deviation'),
  }),
  z.strictObject({ kind: z.literal('exponential'), meanMs: milliseconds('the mean') }),
  /**
   * A Pareto (heavy-tailed) distribution: `minMs / U^(1/shape)` for a uniform random `U` between 0 and 1,
   * capped at 100 times `minMs`.
   */
  z.strictObject({
    kind: z.literal('pareto'),
    minMs: positiveMs('the minimum delay'),
    shape: z.number().gt(1, 'the shape must be more than 1, or the distribution has no mean').max(100),
  }),
  /** Measured counts. A bucket starts where the previous one ends, the first at 0, and is uniform inside. */
  z.strictObject({
    kind: z.literal('histogram'),
    buckets: z
      .array(
        z.strictObject({
          upToMs: positiveMs('the upper edge of a bucket'),
          count: z
            .number('the count of a bucket must be a number')
            .min(0, 'the count of a bucket must not be negative')
            .max(Number.MAX_SAFE_INTEGER, 'the count of a bucket is too large'),
        }),
      )
      .max(BUCKETS_MAX, `a histogram may have at most ${BUCKETS_MAX} buckets`)
      .refine(
        (buckets) => buckets.some(({ count }) => count > 0),
        'a histogram needs a bucket whose count is more than 0',
      )
      .refine(
        (buckets) => buckets.every(({ upToMs }, at) => upToMs > (buckets[at - 1]?.upToMs ?? -1)),
        'each bucket of a histogram must have a higher edge than the one before',
      ),
  }),
  /** The measured one-way latency between two regions. See `regions.ts`. */
  z
    .strictObject({ kind: z.literal('wan'), from: region, to: region })
    .refine(({ from, to }) => from !== to, 'the two regions must be different'),
]);
export type DelayDistribution = z.infer<typeof delayDistributionSchema>;

/** A directed link, sender first. */
const linkName = z
  .string()
  .regex(
    new RegExp(`^${NODE_NAME_SOURCE}>${NODE_NAME_SOURCE}$`),
    'expected a link as sender>receiver, such as n1>n2',
  )
  .refine((name) => name.split('>')[0] !== name.split('>')[1], 'a link must connect two different nodes');
export type LinkName = z.infer<typeof linkName>;

export const PARTITION_SHAPE_LENGTH_MAX = 80;

const links = {
  links: z
    .array(linkName)
    .min(1, 'at least one link is required')
    .max(GROUP_NODES_MAX * (GROUP_NODES_MAX - 1))
    .refine((names) => new Set(names).size === names.length, 'each link may be listed only once'),
};
/** The message types that a fault applies to. Defaults to all types. */
const messages = { messages: z.array(z.string().min(1).max(32)).min(1).max(32).optional() };

/** Faults that the receiving node applies to messages as they arrive. */
const messageFaults = [
  /** Blocks all messages. `shape` names the kind of partition and is only used for display. */
  z.strictObject({
    type: z.literal('partition'),
    ...links,
    shape: z.string().max(PARTITION_SHAPE_LENGTH_MAX).optional(),
  }),
  z.strictObject({ type: z.literal('delay'), ...links, ...messages, delay: delayDistributionSchema }),
  z.strictObject({
    type: z.literal('loss'),
    ...links,
    ...messages,
    share: share('the fraction of messages lost'),
  }),
  z.strictObject({
    type: z.literal('duplicate'),
    ...links,
    ...messages,
    share: share('the fraction of messages duplicated'),
  }),
  z.strictObject({
    type: z.literal('reorder'),
    ...links,
    ...messages,
    share: share('the fraction of messages reordered'),
    byMs: positiveMs('the reordering delay'),
  }),
  z.strictObject({
    type: z.literal('rate'),
    ...links,
    bytesPerSecond: z
      .int(createRangeErrorOptions('a number of bytes per second'))
      .min(100, 'the rate must be at least 100 bytes per second')
      .max(1e9),
  }),
  z.strictObject({ type: z.literal('clog'), ...links, ...messages }),
  /** Delivers some messages a second time, `afterMs` later. */
  z.strictObject({
    type: z.literal('replay'),
    ...links,
    ...messages,
    share: share('the fraction of messages replayed'),
    afterMs: positiveMs('the replay delay'),
  }),
  z.strictObject({ type: z.literal('hold'), ...links, ...messages }),
] as const;

/** Faults that affect connections and their byte streams. */
const transportFaults = [
  z.strictObject({ type: z.literal('corrupt'), ...links, share: share('the fraction of frames corrupted') }),
  z.strictObject({
    type: z.literal('reset'),
    ...links,
    everyMs: milliseconds('the time between resets').min(1, 'the time between resets must be at least 1 ms'),
  }),
  z.strictObject({ type: z.literal('half-open'), ...links }),
  z.strictObject({
    type: z.literal('slice'),
    ...links,
    bytes: z.int().min(1, 'a slice must have at least one byte').max(65_536),
    gapMs: milliseconds('the gap'),
  }),
  z.strictObject({ type: z.literal('slow-close'), ...links, ms: positiveMs('the delay') }),
] as const;

const node = { node: nodeId };
const nth = { nth: z.int().min(1, 'nth must be at least 1').max(1_000_000).optional() };

const processFaults = [
  /**
   * Sends SIGKILL immediately or, if a failpoint (`point`) is given, the `nth` time that the node reaches it.
   */
  z.strictObject({ type: z.literal('kill'), ...node, point: z.enum(FAILPOINT_NAMES).optional(), ...nth }),
  z.strictObject({ type: z.literal('stop'), ...node }),
  z.strictObject({ type: z.literal('pause'), ...node }),
  /** Blocks the node's thread for `busyMs` every `everyMs`. */
  z
    .strictObject({
      type: z.literal('cpu-stall'),
      ...node,
      busyMs: positiveMs('the stall duration'),
      everyMs: positiveMs('the time between stalls'),
    })
    .refine(
      ({ busyMs, everyMs }) => busyMs < everyMs,
      'a stall must be shorter than the time between stalls',
    ),
  z.strictObject({ type: z.literal('slow-apply'), ...node }),
] as const;

/**
 * Faults that affect a node's clock. When one ends, the clock continues from its current value at the normal
 * rate.
 */
const clockFaults = [
  z.strictObject({
    type: z.literal('clock-step'),
    ...node,
    byMs: z.number(createRangeErrorOptions('a clock step in milliseconds')).min(-HOUR_MS).max(HOUR_MS),
  }),
  /** The clock runs at `rate` times real time. */
  z.strictObject({
    type: z.literal('clock-drift'),
    ...node,
    rate: z.number().gt(0, 'the rate must be more than 0; use clock-freeze to stop the clock').max(100),
  }),
  /** The clock jumps back and forth by `byMs`. */
  z.strictObject({
    type: z.literal('clock-strobe'),
    ...node,
    byMs: positiveMs('the step'),
    everyMs: positiveMs('the time between steps'),
  }),
  z.strictObject({ type: z.literal('clock-freeze'), ...node }),
] as const;

const diskFaults = [
  z.strictObject({ type: z.literal('slow-disk'), ...node, write: delayDistributionSchema }),
  /** Restoring a snapshot from another node takes `byMs` longer. */
  z.strictObject({ type: z.literal('slow-restore'), ...node, byMs: positiveMs('the delay') }),
  /** The `nth` fsync from now fails, and the process exits. */
  z.strictObject({ type: z.literal('failing-sync'), ...node, ...nth }),
  /** Only `bytesLeft` more bytes can be written. */
  z.strictObject({
    type: z.literal('full-disk'),
    ...node,
    bytesLeft: z.int().min(0, 'the number of bytes must not be negative').max(1e9),
  }),
  z.strictObject({ type: z.literal('lying-disk'), ...node }),
  /**
   * The node loses power right after a disk transaction commits, before it sends any message. `kept` is the
   * fraction of its unsynced bytes that survives.
   */
  z.strictObject({
    type: z.literal('power-loss'),
    ...node,
    kept: z.number().min(0).max(1).optional(),
    ...nth,
  }),
  z.strictObject({
    type: z.literal('bit-rot'),
    ...node,
    file: z.enum(['log', 'wal', 'state', 'snapshot']).optional(),
    seed: z.int().min(0).max(0xffffffff).optional(),
  }),
  z.strictObject({ type: z.literal('stale-disk'), ...node }),
  z.strictObject({ type: z.literal('wiped-disk'), ...node }),
] as const;

export const faultSchema = z.discriminatedUnion('type', [
  ...messageFaults,
  ...transportFaults,
  ...processFaults,
  ...clockFaults,
  ...diskFaults,
]);
export type Fault = z.infer<typeof faultSchema>;

type TypesOf<S extends readonly { readonly shape: { readonly type: { readonly value: string } } }[]> =
  S[number]['shape']['type']['value'];

export type MessageFaultType = TypesOf<typeof messageFaults>;
export type TransportFaultType = TypesOf<typeof transportFaults>;
export type ProcessFaultType = TypesOf<typeof processFaults>;
export type ClockFaultType = TypesOf<typeof clockFaults>;
export type DiskFaultType = TypesOf<typeof diskFaults>;
