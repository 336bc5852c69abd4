/** The schemas of a schedule's parts. `schedule.ts` derives its types from them. */
import { z } from 'zod';
import { plannedFaultSchema } from './planned-fault.ts';

const ns = z.number().nonnegative();
const share = z.number().min(0).max(1);
const range = z.strictObject({ min: ns, max: ns });
const node = z.string().min(1);
const transition = z.enum(['auto', 'simple', 'joint', 'joint-explicit']);

/** The latency and reliability of a directed link. */
export const linkQualitySchema = z.strictObject({
  delayNs: range,
  /** The fraction of messages that are lost, from 0 to 1. */
  loss: share,
  /** The fraction of messages that arrive twice. */
  duplicate: share,
  /** The fraction of messages that take up to ten times as long and may be overtaken. */
  straggle: share,
  /** If set, stragglers and duplicates are late by a time in this range, in which every time scale is equally likely. */
  lateNs: z.strictObject({ min: ns.positive(), max: ns }).optional(),
  /** The number of late copies of a node's first message of each type and term. Most other messages are routine. */
  echoes: z.int().min(0).max(16).optional(),
});

export const TRIGGER_EVENTS = [
  'candidacy',
  'vote',
  'elected',
  'deposed',
  'term',
  'proposal',
  'store',
  'truncate',
  'commit',
  'configuration',
  'snapshot',
  'reads',
  'replaced',
  'outdated',
] as const;

/**
 * Once an action or a call is due, it waits for the next such event on any node, and then for `afterNs`. Its node
 * references count from that node instead of the leader. An action is skipped if no event comes within `withinNs`.
 */
const when = z
  .strictObject({ event: z.enum(TRIGGER_EVENTS), withinNs: ns.optional(), afterNs: ns })
  .optional();

const call = z.strictObject({
  /** The operation number. The operation's id is `client/number`. */
  number: z.int().nonnegative(),
  /** The delay after the client's previous call, or after the start of the run. */
  afterNs: ns,
  /**
   * The kind of operation. A compare-and-set (`cas`) expects the value that the client last read or wrote for
   * the key.
   */
  call: z.enum(['put', 'get', 'delete', 'cas']),
  key: z.string().min(1),
  /** The read mode of a get. */
  read: z.enum(['log', 'read-index', 'lease', 'stale']),
  /** The node to try first. Other nodes are found through redirects. */
  node: node.optional(),
  when,
});

const client = z.strictObject({
  id: z.string().min(1),
  calls: z.array(call),
  /**
   * If a reply takes longer than this, the client also sends the operation to another node, keeping the same
   * operation id.
   */
  attemptNs: ns,
  /** An unanswered operation times out after this many times `attemptNs`. */
  attemptsMax: z.int().positive(),
});

const change = z.strictObject({ kind: z.enum(['add-voter', 'add-learner', 'remove']), node });

/** An operator command, sent to the named node or otherwise to the current leader. */
const command = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('change-membership'), changes: z.array(change), transition }),
  z.strictObject({ kind: z.literal('leave-joint') }),
  z.strictObject({ kind: z.literal('transfer-leadership'), to: node }),
  z.strictObject({ kind: z.enum(['campaign', 'snapshot', 'forget-leader']), node }),
]);

const at = { atNs: ns };

export const actionSchema = z.discriminatedUnion('kind', [
  z.strictObject({
    ...at,
    kind: z.literal('fault'),
    /**
     * The fault to inject. Its nodes may be given as references relative to the leader, including at both
     * ends of a link, as in `@0>@1`. A fault that cannot start is skipped, and the trace records why.
     */
    fault: plannedFaultSchema,
    /**
     * How long the fault lasts, or how long the node stays down if the fault kills it. If absent, it lasts
     * until the run's final, stable phase.
     */
    forNs: ns.optional(),
    when,
  }),
  /** Starts a node that is not in any configuration. */
  z.strictObject({ ...at, kind: z.literal('join'), node }),
  z.strictObject({ ...at, kind: z.literal('operator'), command, when }),
  /** Changes the options of all nodes. Nodes that are down use them after they restart. */
  z.strictObject({ ...at, kind: z.literal('options'), options: z.looseObject({}) }),
  /** Marks the point at which this run diverges from the run that it was forked from. */
  z.strictObject({
    ...at,
    kind: z.literal('fork'),
    from: z.strictObject({ runId: z.string(), title: z.string(), atNs: ns }),
    /**
     * True if the run was forked during its final, stable phase, and the fork ends that phase. Faults may
     * then be injected again, and liveness is not checked.
     */
    endsStablePhase: z.boolean(),
    /**
     * The seed for all random choices after the fork. If absent, the original run's random number
     * generators continue.
     */
    seed: z.int().nonnegative().optional(),
  }),
]);

/**
 * The final phase of a run, in which liveness is checked. From `atNs` onwards, a majority of the nodes is
 * healthy and connected.
 */
const stable = z.strictObject({
  atNs: ns,
  /**
   * What happens in the run's final phase to a node outside the healthy majority: it crashes, is isolated
   * (`cut`), or can reach only part of the majority (`bridge`). If the list is empty, all nodes heal at once.
   */
  rest: z.array(z.enum(['crash', 'cut', 'bridge'])),
  /** A write must commit within this time. */
  commitWithinNs: ns,
  /**
   * The time limit for elections to end. Within this time, a write must commit, after which the leader must
   * remain unchanged for `calmNs`.
   */
  settleWithinNs: ns,
  calmNs: ns,
  /** The interval between the writes that the liveness check issues. */
  probeNs: ns.refine((value) => value > 0, 'must be greater than 0'),
});

/** The behaviour of links, disks and clocks while no fault is active. */
const environment = z.strictObject({
  links: linkQualitySchema,
  /**
   * The latency and reliability of the links between clients and nodes. Duplicate messages are discarded, as
   * on a real connection.
   */
  clientLinks: linkQualitySchema,
  /** The range of durations of a disk write. If both bounds are 0, a write is durable immediately. */
  writeNs: range,
  /** The delay between the arrival of an input at a node and the node processing it. */
  turnNs: ns,
  /** The maximum fraction by which a clock runs faster or slower than real time. */
  drift: share,
});

/** The fields of a schedule that follow its header. */
export const scheduleFields = {
  voters: z.array(node).min(1),
  environment,
  clients: z.array(client),
  /** Sorted by time. */
  actions: z.array(actionSchema),
  stable: stable.nullable(),
  /** The latest time at which the run ends. */
  untilNs: ns,
};
