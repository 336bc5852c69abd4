/**
 * Schemas for the faults in scenario steps. Symbolic targets, such as the leader or a random half of the
 * nodes, are resolved when the step runs. The generic form `fault: { type: … }` takes a fault exactly as it
 * is recorded in a trace, and is used by scenarios that are generated from interactive runs.
 */
import { z } from 'zod';
import { createRangeErrorOptions } from '../../text/limit-errors.ts';
import { MESSAGE_TYPES } from '../../trace/model/protocols/protocols.ts';
import { FAILPOINT_NAMES } from '../../trace/model/faults/failpoint-names.ts';
import type { Fault, LinkFault, NodeFault } from '../../trace/model/faults/fault.ts';
import { faultSchema } from '../../trace/model/faults/fault-schema.ts';
import type { Region } from '../../trace/model/faults/regions.ts';
import { GROUP_NODES_MAX } from '../../trace/model/groups.ts';
import type { FaultKeyword } from '../../trace/wording/faults/fault-description.ts';
import { durationSchema } from './durations.ts';
import {
  distributionSchema,
  networkRegionSchema,
  fractionSchema,
  signedDurationSchema,
  positiveDurationSchema,
} from './amounts.ts';
import { linkSelectorSchema, listLinkEnds, type LinkSelector } from './links.ts';
import { faultTargetSchema, nodeNameSchema, singleNodeTargetSchema, type NodeTarget } from './names.ts';

type WithoutLinks<F> = F extends LinkFault ? Omit<F, 'links'> : never;
type WithoutNode<F> = F extends NodeFault ? Omit<F, 'node'> : never;
type LinkFaultParameters = WithoutLinks<LinkFault>;
type NodeFaultParameters = WithoutNode<NodeFault>;

export type PartitionShape =
  | { readonly groups: readonly (readonly NodeTarget[])[] }
  /** With `skipsIsolated`, a role such as `follower` selects a node that is not isolated yet. */
  | { readonly isolate: NodeTarget; readonly skipsIsolated?: true }
  | { readonly halves: 'random' }
  | { readonly ring: 'majority' }
  | { readonly oneWay: { readonly from: NodeTarget; readonly to: NodeTarget } }
  | { readonly bridge: NodeTarget }
  | { readonly links: readonly LinkSelector[] };

/** A fault whose target nodes and links have not been resolved yet. */
export type UnresolvedFault =
  | { readonly kind: 'links'; readonly on: readonly LinkSelector[]; readonly fault: LinkFaultParameters }
  | { readonly kind: 'node'; readonly node: NodeTarget; readonly fault: NodeFaultParameters }
  | { readonly kind: 'partition'; readonly shape: PartitionShape }
  | { readonly kind: 'regions'; readonly regions: Readonly<Record<string, Region>> }
  | { readonly kind: 'whole'; readonly fault: Fault };

const messageType = z.enum(MESSAGE_TYPES, `the message type must be one of ${MESSAGE_TYPES.join(', ')}`);
const messages = z
  .union([messageType, z.array(messageType).min(1)], {
    error: `expected a list of message types such as [RequestVote, RequestVoteReply]; valid types: ${MESSAGE_TYPES.join(', ')}`,
  })
  .transform((given) => (Array.isArray(given) ? given : [given]));

const on = { on: linkSelectorSchema };
/** The fields of a fault that can be limited to some types of message. */
const some = { ...on, messages: messages.optional() };

function onLinks(
  { on, messages }: { readonly on: readonly LinkSelector[]; readonly messages?: string[] },
  fault: LinkFaultParameters,
): UnresolvedFault {
  return { kind: 'links', on, fault: { ...fault, ...(messages && { messages }) } };
}

function onNode(node: NodeTarget, fault: NodeFaultParameters): UnresolvedFault {
  return { kind: 'node', node, fault };
}

/** A member of a partition group. `rest` means all nodes that are in no other group. */
const grouped = z.union([z.literal('rest'), faultTargetSchema], {
  error: 'a group may contain leader, follower, followers, 2 followers, random, rest or nodes such as n2',
});
const groups = z
  .array(z.array(grouped).min(1, 'a group needs at least one node').max(GROUP_NODES_MAX))
  .min(1, 'at least one group is required')
  .max(9);

const partitionForm = z
  .union(
    [
      z.strictObject({ groups }),
      z.strictObject({ isolate: faultTargetSchema }),
      z.strictObject({ halves: z.literal('random') }),
      z.strictObject({ ring: z.literal('majority') }),
      z.strictObject({ oneWay: z.strictObject({ from: faultTargetSchema, to: faultTargetSchema }) }),
      z.strictObject({ bridge: singleNodeTargetSchema }),
      z.strictObject({ links: linkSelectorSchema }),
    ],
    {
      error:
        'a partition must be one of { groups: [[n1, n2], [n3]] }, { isolate: leader }, { halves: random }, { ring: majority }, { oneWay: { from: n1, to: n2 } }, { bridge: n3 }, { links: [n1>n2] }',
    },
  )
  .transform((shape): UnresolvedFault => ({ kind: 'partition', shape }));

const delayForm = z
  .union(
    [
      z.strictObject({ ...some, by: distributionSchema }),
      z.strictObject({
        wan: z.record(
          nodeNameSchema,
          networkRegionSchema,
          'expected a region for each node, such as { n1: virginia }',
        ),
      }),
    ],
    {
      error: 'expected a mapping such as { on: all, by: 20ms } or { wan: { n1: virginia, n2: ireland } }',
    },
  )
  .transform((form): UnresolvedFault =>
    'wan' in form ? { kind: 'regions', regions: form.wan } : onLinks(form, { type: 'delay', delay: form.by }),
  );

const nth = { nth: z.int().min(1, 'nth must be at least 1').max(1_000_000).optional() };

const killSchema = z
  .union(
    [
      faultTargetSchema,
      z.strictObject({
        node: faultTargetSchema,
        at: z.enum(FAILPOINT_NAMES, `the crash point must be one of ${FAILPOINT_NAMES.join(', ')}`),
        ...nth,
      }),
    ],
    {
      error:
        'expected leader, follower, a node such as n2, or a mapping such as { node: leader, at: vote-before-write }',
    },
  )
  .transform((form): UnresolvedFault => {
    if (typeof form === 'string') return onNode(form, { type: 'kill' });
    const { node, at: point, ...occurrence } = form;
    return onNode(node, { type: 'kill', point, ...occurrence });
  });

/** Returns the schema for a fault whose only parameter is its target node. */
function plain(
  type: 'stop' | 'pause' | 'slow-apply' | 'clock-freeze' | 'lying-disk' | 'stale-disk' | 'wiped-disk',
) {
  return faultTargetSchema.transform((node): UnresolvedFault => onNode(node, { type }));
}

/** Returns the schema for a fault on a node whose parameters are optional, and are stored as they are written. */
function withOptions(type: 'failing-sync' | 'power-loss' | 'bit-rot', options: z.ZodRawShape) {
  return z
    .union([faultTargetSchema, z.strictObject({ node: faultTargetSchema, ...options })])
    .transform((form) => {
      const { node, ...parameters } = typeof form === 'string' ? { node: form } : form;
      return onNode(node, { type, ...parameters });
    });
}

/** The schema of each fault, keyed by its field name in a step. */
export const FAULT_SCHEMAS = {
  partition: partitionForm,
  isolate: faultTargetSchema.transform((isolate): UnresolvedFault => ({
    kind: 'partition',
    shape: { isolate, skipsIsolated: true },
  })),
  delay: delayForm,
  loss: z
    .strictObject({ ...some, share: fractionSchema })
    .transform((form) => onLinks(form, { type: 'loss', share: form.share })),
  duplicate: z
    .strictObject({ ...some, share: fractionSchema })
    .transform((form) => onLinks(form, { type: 'duplicate', share: form.share })),
  reorder: z
    .strictObject({ ...some, share: fractionSchema, by: durationSchema })
    .transform((form) => onLinks(form, { type: 'reorder', share: form.share, byMs: form.by })),
  rate: z
    .strictObject({
      ...on,
      bytesPerSecond: z
        .int(createRangeErrorOptions('bytes per second'))
        .min(100, 'must be at least 100 bytes per second')
        .max(1e9),
    })
    .transform((form) => onLinks(form, { type: 'rate', bytesPerSecond: form.bytesPerSecond })),
  clog: z.strictObject(some).transform((form) => onLinks(form, { type: 'clog' })),
  replay: z
    .strictObject({ ...some, share: fractionSchema, after: durationSchema })
    .transform((form) => onLinks(form, { type: 'replay', share: form.share, afterMs: form.after })),
  hold: z.strictObject(some).transform((form) => onLinks(form, { type: 'hold' })),
  corrupt: z
    .strictObject({ ...on, share: fractionSchema })
    .transform((form) => onLinks(form, { type: 'corrupt', share: form.share })),
  reset: z
    .strictObject({
      ...on,
      every: durationSchema.refine((ms) => ms >= 1, {
        error: 'resets must be at least 1ms apart',
        abort: true,
      }),
    })
    .transform((form) => onLinks(form, { type: 'reset', everyMs: form.every })),
  halfOpen: z.strictObject(on).transform((form) => onLinks(form, { type: 'half-open' })),
  slice: z
    .strictObject({
      ...on,
      bytes: z.int().min(1, 'a slice must be at least 1 byte').max(65_536),
      gap: durationSchema,
    })
    .transform((form) => onLinks(form, { type: 'slice', bytes: form.bytes, gapMs: form.gap })),
  slowClose: z
    .strictObject({ ...on, by: durationSchema })
    .transform((form) => onLinks(form, { type: 'slow-close', ms: form.by })),
  kill: killSchema,
  stop: plain('stop'),
  pause: plain('pause'),
  cpuStall: z
    .strictObject({ node: faultTargetSchema, busy: durationSchema, every: positiveDurationSchema })
    .refine(({ busy, every }) => busy < every, {
      path: ['busy'],
      error: '"busy" must be shorter than "every"',
      abort: true,
    })
    .transform(({ node, busy, every }) => onNode(node, { type: 'cpu-stall', busyMs: busy, everyMs: every })),
  slowApply: plain('slow-apply'),
  clockStep: z
    .strictObject({ node: faultTargetSchema, by: signedDurationSchema })
    .transform(({ node, by }) => onNode(node, { type: 'clock-step', byMs: by })),
  clockDrift: z
    .strictObject({
      node: faultTargetSchema,
      rate: z
        .number(createRangeErrorOptions('a multiple of real time'))
        .gt(0, 'the rate must be greater than 0; use clockFreeze to stop a clock')
        .max(100),
    })
    .transform(({ node, rate }) => onNode(node, { type: 'clock-drift', rate })),
  clockStrobe: z
    .strictObject({ node: faultTargetSchema, by: durationSchema, every: positiveDurationSchema })
    .transform(({ node, by, every }) => onNode(node, { type: 'clock-strobe', byMs: by, everyMs: every })),
  clockFreeze: plain('clock-freeze'),
  slowDisk: z
    .strictObject({ node: faultTargetSchema, write: distributionSchema })
    .transform(({ node, write }) => onNode(node, { type: 'slow-disk', write })),
  slowRestore: z
    .strictObject({ node: faultTargetSchema, by: durationSchema })
    .transform(({ node, by }) => onNode(node, { type: 'slow-restore', byMs: by })),
  failingSync: withOptions('failing-sync', nth),
  fullDisk: z
    .union([
      faultTargetSchema,
      z.strictObject({ node: faultTargetSchema, bytesLeft: z.int().min(0).max(1e9) }),
    ])
    .transform((form) =>
      typeof form === 'string'
        ? onNode(form, { type: 'full-disk', bytesLeft: 0 })
        : onNode(form.node, { type: 'full-disk', bytesLeft: form.bytesLeft }),
    ),
  lyingDisk: plain('lying-disk'),
  powerLoss: withOptions('power-loss', { kept: z.number().min(0).max(1).optional(), ...nth }),
  bitRot: withOptions('bit-rot', {
    file: z
      .enum(['log', 'wal', 'state', 'snapshot'], 'the file must be log, wal, state or snapshot')
      .optional(),
    seed: z.int().min(0).max(0xffffffff).optional(),
  }),
  staleDisk: plain('stale-disk'),
  wipedDisk: plain('wiped-disk'),
  fault: faultSchema.transform((fault): UnresolvedFault => ({ kind: 'whole', fault })),
} as const satisfies Record<FaultKeyword | 'isolate' | 'fault', z.ZodType<UnresolvedFault>>;

export type FaultFieldName = keyof typeof FAULT_SCHEMAS;
export const FAULT_FIELDS = Object.keys(FAULT_SCHEMAS) as readonly FaultFieldName[];

/** Returns the nodes that a fault refers to, so that their existence can be validated. */
export function listNodesInFault(draft: UnresolvedFault): readonly NodeTarget[] {
  switch (draft.kind) {
    case 'links':
      return listLinkEnds(draft.on);
    case 'node':
      return [draft.node];
    case 'regions':
      return Object.keys(draft.regions);
    case 'whole':
      return 'links' in draft.fault
        ? draft.fault.links.flatMap((link) => link.split('>'))
        : [draft.fault.node];
    case 'partition': {
      const { shape } = draft;
      if ('groups' in shape) return shape.groups.flat();
      if ('isolate' in shape) return [shape.isolate];
      if ('oneWay' in shape) return [shape.oneWay.from, shape.oneWay.to];
      if ('bridge' in shape) return [shape.bridge];
      return 'links' in shape ? listLinkEnds(shape.links) : [];
    }
  }
}
