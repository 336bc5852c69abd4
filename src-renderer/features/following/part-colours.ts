import type { WritePart } from '../../../src-main/api/index.ts';

/** The CSS colour of each part of a write. Disks are purple, messages blue, work in a node green, and stalls red. */
export const WRITE_PART_COLOURS: Readonly<Record<WritePart, string>> = {
  'client-queue': 'color-mix(in srgb, var(--fault) 40%, var(--term-5))',
  'no-leader': 'var(--fault)',
  retry: 'color-mix(in srgb, var(--fault) 60%, var(--t1))',
  'to-and-from-leader': 'var(--term-5)',
  forwarder: 'color-mix(in srgb, var(--term-3) 50%, var(--term-4))',
  leader: 'var(--term-3)',
  'leader-disk': 'var(--term-2)',
  'send-queue': 'var(--term-4)',
  'in-transit': 'var(--follower)',
  follower: 'var(--term-6)',
  'follower-disk': 'var(--candidate)',
  apply: 'color-mix(in srgb, var(--learner) 35%, var(--t1))',
  paused: 'color-mix(in srgb, var(--fault) 55%, var(--candidate))',
  'cpu-stall': 'color-mix(in srgb, var(--fault) 55%, var(--down))',
  unknown: 'var(--down)',
};
