/**
 * The fault actions in version 1 of the schedule format. Version 2 replaces them with the single `fault`
 * action. They are kept so that saved schedules can still be replayed.
 */
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { LinkQuality, NodeRef } from '../schedule/schedule.ts';

/**
 * The places at which a node can be made to crash in a version 1 schedule: on sending a message, before a
 * write, after a write is durable but before it is reported, before applying entries, or on replying to a
 * client.
 */
export type LegacyCrashPoint = 'send' | 'write' | 'written' | 'apply' | 'answer';

type Pair = readonly [from: NodeRef, to: NodeRef];

export type LegacyFault =
  /** Blocks directed links. */
  | {
      readonly kind: 'partition';
      readonly shape: string;
      readonly cuts: readonly Pair[];
      readonly forNs: Nanoseconds;
    }
  /** Overrides the latency and loss settings of links. */
  | {
      readonly kind: 'links';
      readonly links: readonly Pair[];
      readonly quality: LinkQuality;
      readonly forNs: Nanoseconds;
    }
  /**
   * Kills a node immediately, or the `nth` time that it reaches the given crash point. If `power` is true,
   * the kill is a power loss, and unsynced data is lost.
   */
  | {
      readonly kind: 'kill';
      readonly node: NodeRef;
      readonly power: boolean;
      readonly point?: LegacyCrashPoint;
      readonly nth?: number;
      readonly downNs: Nanoseconds;
    }
  | { readonly kind: 'wipe'; readonly node: NodeRef; readonly downNs: Nanoseconds }
  | { readonly kind: 'pause' | 'slow-apply'; readonly node: NodeRef; readonly forNs: Nanoseconds }
  | {
      readonly kind: 'slow-disk';
      readonly node: NodeRef;
      readonly writeNs: { readonly min: Nanoseconds; readonly max: Nanoseconds };
      readonly forNs: Nanoseconds;
    }
  | {
      readonly kind: 'clock';
      readonly node: NodeRef;
      /** The clock's rate relative to real time. 0 freezes it. */
      readonly rate: number;
      readonly stepMs: number;
      readonly forNs: Nanoseconds;
    };

const KINDS: Readonly<Record<LegacyFault['kind'], true>> = {
  partition: true,
  links: true,
  kill: true,
  wipe: true,
  pause: true,
  'slow-apply': true,
  'slow-disk': true,
  clock: true,
};

export function isLegacyFault<A extends { readonly kind: string }>(
  action: A,
): action is Extract<A, { readonly kind: LegacyFault['kind'] }> {
  return action.kind in KINDS;
}
