/**
 * Converts the faults of schedule version 1 to the closest `fault` actions when a file is read. Its clients and its
 * other actions already have today's form, as do all parts of later versions.
 */
import { z } from 'zod';
import type { FailpointName } from '../../trace/model/faults/failpoint-names.ts';
import { PARTITION_SHAPE_LENGTH_MAX } from '../../trace/model/faults/fault-schema.ts';
import type { DelayDistribution, Fault, LinkName } from '../../trace/model/faults/fault.ts';
import { actionSchema, linkQualitySchema } from './schedule-schema.ts';
import type { LinkQuality } from './schedule.ts';

const ns = z.number().nonnegative();
const node = z.string().min(1);
const pairs = z.array(z.tuple([node, node]));
const lasting = { atNs: ns, forNs: ns };
const killing = { atNs: ns, node, downNs: ns };

const storedAction = z.discriminatedUnion('kind', [
  ...actionSchema.options,
  z.strictObject({ ...lasting, kind: z.literal('partition'), shape: z.string(), cuts: pairs }),
  z.strictObject({ ...lasting, kind: z.literal('links'), links: pairs, quality: linkQualitySchema }),
  z.strictObject({ ...lasting, kind: z.enum(['pause', 'slow-apply']), node }),
  z.strictObject({
    ...lasting,
    kind: z.literal('slow-disk'),
    node,
    writeNs: linkQualitySchema.shape.delayNs,
  }),
  z.strictObject({ ...lasting, kind: z.literal('clock'), node, rate: ns, stepMs: ns }),
  z.strictObject({ ...killing, kind: z.literal('wipe') }),
  z.strictObject({
    ...killing,
    kind: z.literal('kill'),
    power: z.boolean(),
    point: z.enum(['send', 'write', 'written', 'apply', 'answer']).optional(),
    nth: z.int().positive().optional(),
  }),
]);

type Action = z.infer<typeof actionSchema>;
type StoredAction = z.infer<typeof storedAction>;
type OldFault = Exclude<StoredAction, Action>;
type OldKill = Extract<OldFault, { kind: 'kill' }>;

/** A list of actions of any version. The result is validated again, so that it can be saved and read. */
export const storedActionsSchema = z
  .array(storedAction)
  .transform((actions) => actions.flatMap(convertAction))
  .pipe(z.array(actionSchema));

const CRASH_POINTS: Readonly<Record<NonNullable<OldKill['point']>, FailpointName>> = {
  send: 'replicate-before-send',
  write: 'append-before-write',
  written: 'append-after-write',
  apply: 'commit-before-apply',
  answer: 'answer-before-send',
};

/** In version 1, a straggler or a duplicate was late by about this many times the delay of its link. */
const LATE_TIMES = 5;

function convertAction(action: StoredAction): Action[] {
  switch (action.kind) {
    case 'fault':
    case 'join':
    case 'operator':
    case 'options':
    case 'fork':
      return [action];
    default: {
      const forNs = 'downNs' in action ? action.downNs : action.forNs;
      return convertFault(action)
        .filter((fault) => !('links' in fault) || fault.links.length > 0)
        .map((fault) => ({
          atNs: action.atNs,
          kind: 'fault',
          fault,
          ...(fault.type !== 'clock-step' && { forNs }),
        }));
    }
  }
}

function convertFault(old: OldFault): Fault[] {
  switch (old.kind) {
    case 'partition':
      return [
        {
          type: 'partition',
          links: toLinks(old.cuts),
          shape: old.shape.slice(0, PARTITION_SHAPE_LENGTH_MAX),
        },
      ];
    case 'links':
      return convertLinkQuality(toLinks(old.links), old.quality);
    case 'kill':
      return [convertKill(old)];
    case 'wipe':
      return [{ type: 'wiped-disk', node: old.node }];
    case 'pause':
    case 'slow-apply':
      return [{ type: old.kind, node: old.node }];
    case 'slow-disk':
      return [{ type: 'slow-disk', node: old.node, write: toUniform(old.writeNs) }];
    case 'clock': {
      const { node, rate, stepMs } = old;
      const fault: Fault = rate === 0 ? { type: 'clock-freeze', node } : { type: 'clock-drift', node, rate };
      return stepMs === 0 ? [fault] : [fault, { type: 'clock-step', node, byMs: stepMs }];
    }
  }
}

function convertLinkQuality(links: LinkName[], { delayNs, loss, duplicate, straggle }: LinkQuality): Fault[] {
  const lateMs = Math.max(0.001, (LATE_TIMES * delayNs.max) / 1e6);
  const faults: Fault[] = [{ type: 'delay', links, delay: toUniform(delayNs) }];
  if (loss > 0) faults.push({ type: 'loss', links, share: loss });
  if (duplicate > 0) faults.push({ type: 'replay', links, share: duplicate, afterMs: lateMs });
  if (straggle > 0) faults.push({ type: 'reorder', links, share: straggle, byMs: lateMs });
  return faults;
}

/** A `power-loss` fault strikes only at a write, so a power loss at any other time becomes a kill. */
function convertKill({ node, power, point, nth = 1 }: OldKill): Fault {
  if (point === undefined) return { type: 'kill', node };
  if (power && (point === 'write' || point === 'written'))
    return { type: 'power-loss', node, kept: point === 'write' ? 0 : 1, nth };
  return { type: 'kill', node, point: CRASH_POINTS[point], nth };
}

function toLinks(ends: z.infer<typeof pairs>): LinkName[] {
  return [...new Set(ends.filter(([from, to]) => from !== to).map(([from, to]) => `${from}>${to}`))];
}

function toUniform({ min, max }: LinkQuality['delayNs']): DelayDistribution {
  return { kind: 'uniform', minMs: Math.min(min, max) / 1e6, maxMs: Math.max(min, max) / 1e6 };
}
