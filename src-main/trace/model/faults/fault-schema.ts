/** The form of every fault, and what makes no sense of it in words: for what comes from outside. Nodes go without it (`fault.ts`). */
import { z } from 'zod';
import { withLimits } from '../limit-words.ts';
import { DEATH_POINTS } from './death-points.ts';
import { REGIONS } from './regions.ts';

// Before the first schema: zod's probe for `eval` would violate the content security policy of the window, which reads this too.
z.config({ jitless: true });

const HOUR_MS = 3_600_000;

const nodeId = z.string().regex(/^n[1-9]$/, 'a node is n1 to n9');
const milliseconds = (what: string) =>
  z
    .number(`${what} is a number of milliseconds`)
    .min(0, `${what} is not negative`)
    .max(HOUR_MS, `${what} is at most an hour`);
const positiveMs = (what: string) =>
  z
    .number(`${what} is a number of milliseconds`)
    .gt(0, `${what} is more than 0`)
    .max(HOUR_MS, `${what} is at most an hour`);
const share = (what: string) =>
  z
    .number(`${what} is a number from 0 to 1`)
    .gt(0, `${what} is more than 0`)
    .max(1, `${what} is a share: at most 1, which is all`);

const region = z.enum(REGIONS, `a region is one of ${REGIONS.join(', ')}`);

/** How long something takes. Nothing takes less than no time: what a distribution says below 0 counts as 0. */
export const distributionSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('fixed'), ms: milliseconds('a delay') }),
  z
    .strictObject({
      kind: z.literal('uniform'),
      minMs: milliseconds('the shortest delay'),
      maxMs: milliseconds('the longest delay'),
    })
    .refine(({ minMs, maxMs }) => minMs <= maxMs, 'the shortest delay is not above the longest'),
  z.strictObject({
    kind: z.literal('normal'),
    meanMs: milliseconds('the mean'),
    deviationMs: milliseconds('the standard deviation'),
  }),
  /** `minMs / U^(1/shape)`, heavy-tailed; cut off at 100 times `minMs`. */
  z.strictObject({
    kind: z.literal('pareto'),
    minMs: positiveMs('the shortest delay'),
    shape: z.number().gt(1, 'a shape of 1 or less has no mean').max(100),
  }),
  /** One way between two regions as measured; see `regions.ts`. */
  z
    .strictObject({ kind: z.literal('wan'), from: region, to: region })
    .refine(({ from, to }) => from !== to, 'the way leads from one region to another'),
]);
export type Distribution = z.infer<typeof distributionSchema>;

/** A directed link, sender first. */
const linkName = z
  .string()
  .regex(/^n[1-9]>n[1-9]$/, 'a link is sender and receiver, such as n1>n2')
  .refine((name) => name.slice(0, 2) !== name.slice(3), 'a link leads from one node to another');
export type LinkName = z.infer<typeof linkName>;

const links = {
  links: z
    .array(linkName)
    .min(1, 'at least one link')
    .max(72)
    .refine((names) => new Set(names).size === names.length, 'each link once'),
};
/** Types of messages that are meant; absent: all. */
const messages = { messages: z.array(z.string().min(1).max(32)).min(1).max(32).optional() };

/** What a door in the receiver does with messages that have arrived. */
const doorFaults = [
  /** Nothing passes. `shape` says how it was meant, for people. */
  z.strictObject({ type: z.literal('partition'), ...links, shape: z.string().max(80).optional() }),
  z.strictObject({ type: z.literal('delay'), ...links, ...messages, delay: distributionSchema }),
  z.strictObject({ type: z.literal('loss'), ...links, ...messages, share: share('the share lost') }),
  z.strictObject({ type: z.literal('duplicate'), ...links, ...messages, share: share('the share doubled') }),
  /** Such a message waits, and those behind it pass. */
  z.strictObject({
    type: z.literal('reorder'),
    ...links,
    ...messages,
    share: share('the share overtaken'),
    byMs: positiveMs('how long it waits'),
  }),
  /** The link carries no more than this; what is too much queues, in order. */
  z.strictObject({
    type: z.literal('rate'),
    ...links,
    bytesPerSecond: z.int(withLimits('bytes a second')).min(100, 'at least 100 bytes a second').max(1e9),
  }),
  /** Nothing passes until it ends; then everything that came, in order. */
  z.strictObject({ type: z.literal('clog'), ...links, ...messages }),
  /** Such a message comes again, that much later. */
  z.strictObject({
    type: z.literal('replay'),
    ...links,
    ...messages,
    share: share('the share replayed'),
    afterMs: positiveMs('how much later it comes again'),
  }),
  /** Waits until somebody releases it, drops it or doubles it; when the fault ends, everything that is still held passes. */
  z.strictObject({ type: z.literal('hold'), ...links, ...messages }),
] as const;

/** What happens to the connections and their bytes. */
const transportFaults = [
  /** A bit of a frame is flipped on the way; the receiver must refuse it, which ends the connection. */
  z.strictObject({ type: z.literal('corrupt'), ...links, share: share('the share of frames') }),
  /** The connection is reset, again and again. */
  z.strictObject({
    type: z.literal('reset'),
    ...links,
    everyMs: milliseconds('the time between resets').min(1, 'the time between resets is at least 1 ms'),
  }),
  /** The receiver has silently forgotten the connection: it reads nothing, and the sender does not learn of it. */
  z.strictObject({ type: z.literal('half-open'), ...links }),
  /** Bytes come in slices with gaps between them. */
  z.strictObject({
    type: z.literal('slice'),
    ...links,
    bytes: z.int().min(1, 'a slice has a byte at least').max(65_536),
    gapMs: milliseconds('the gap'),
  }),
  /** A connection that the other end has closed is noticed that much later. */
  z.strictObject({ type: z.literal('slow-close'), ...links, ms: positiveMs('the time') }),
] as const;

const node = { node: nodeId };
const nth = { nth: z.int().min(1, 'the first time is 1').max(1_000_000).optional() };

const processFaults = [
  /** SIGKILL: now, or the `nth` time from now that it comes to `point`. */
  z.strictObject({ type: z.literal('kill'), ...node, point: z.enum(DEATH_POINTS).optional(), ...nth }),
  z.strictObject({ type: z.literal('stop'), ...node }),
  z.strictObject({ type: z.literal('pause'), ...node }),
  /** Every `everyMs` its thread is busy with nothing for `busyMs`. */
  z
    .strictObject({
      type: z.literal('cpu-stall'),
      ...node,
      busyMs: positiveMs('the stall'),
      everyMs: positiveMs('the time between stalls'),
    })
    .refine(({ busyMs, everyMs }) => busyMs < everyMs, 'a stall is shorter than the time between two'),
  /** The state machine takes in nothing new. */
  z.strictObject({ type: z.literal('slow-apply'), ...node }),
] as const;

/** Faults of the node's own clock. When one ends, the clock runs at its right rate from where it stands. */
const clockFaults = [
  z.strictObject({
    type: z.literal('clock-step'),
    ...node,
    byMs: z.number(withLimits('the step is a number of milliseconds')).min(-HOUR_MS).max(HOUR_MS),
  }),
  /** Times real time. */
  z.strictObject({
    type: z.literal('clock-drift'),
    ...node,
    rate: z.number().gt(0, 'a rate of 0 is clock-freeze').max(100),
  }),
  /** To and fro by this much. */
  z.strictObject({
    type: z.literal('clock-strobe'),
    ...node,
    byMs: positiveMs('the step'),
    everyMs: positiveMs('the time between steps'),
  }),
  z.strictObject({ type: z.literal('clock-freeze'), ...node }),
] as const;

const diskFaults = [
  z.strictObject({ type: z.literal('slow-disk'), ...node, write: distributionSchema }),
  /** The `nth` sync from now fails, and the process with it. */
  z.strictObject({ type: z.literal('failing-sync'), ...node, ...nth }),
  /** No more than this can be written. */
  z.strictObject({
    type: z.literal('full-disk'),
    ...node,
    bytesLeft: z.int().min(0, 'there are no fewer than 0 bytes').max(1e9),
  }),
  /** Reports as synced what is not: a later loss of power takes it away. */
  z.strictObject({ type: z.literal('lying-disk'), ...node }),
  /** It dies right after a commit and before anything leaves; of what was not synced, `kept` (a share of the bytes) stays. */
  z.strictObject({
    type: z.literal('power-loss'),
    ...node,
    kept: z.number().min(0).max(1).optional(),
    ...nth,
  }),
  /** Killed; while it is down one bit of its log is flipped. */
  z.strictObject({
    type: z.literal('bit-rot'),
    ...node,
    file: z.enum(['log', 'wal', 'state', 'snapshot']).optional(),
    seed: z.int().min(0).max(0xffffffff).optional(),
  }),
  /** Killed; it comes back on the copy of its disk that was made last (`copy-disk`). */
  z.strictObject({ type: z.literal('stale-disk'), ...node }),
  /** Killed; its disk is empty when it comes back. */
  z.strictObject({ type: z.literal('wiped-disk'), ...node }),
] as const;

export const faultSchema = z.discriminatedUnion('type', [
  ...doorFaults,
  ...transportFaults,
  ...processFaults,
  ...clockFaults,
  ...diskFaults,
]);
export type Fault = z.infer<typeof faultSchema>;

type TypesOf<S extends readonly { readonly shape: { readonly type: { readonly value: string } } }[]> =
  S[number]['shape']['type']['value'];

export type DoorFaultType = TypesOf<typeof doorFaults>;
export type TransportFaultType = TypesOf<typeof transportFaults>;
export type ClockFaultType = TypesOf<typeof clockFaults>;
export type DiskFaultType = TypesOf<typeof diskFaults>;
