import type { LaneSegment, MessageRow } from '../../../src-main/api/index.ts';
import { getLaneSegmentStyle } from '../../../src-main/explain/timeline/segments.ts';

/**
 * Leaves out the messages that were sent to a dead node and never delivered. A working leader keeps sending them, so
 * their crosses would make the healthier run look worse.
 */
export function omitMessagesToDeadNodes(
  messages: readonly MessageRow[],
  segments: readonly LaneSegment[],
): MessageRow[] {
  const dead = segments.filter((segment) => getLaneSegmentStyle(segment) === 'dead');
  return messages.filter(
    ({ to, sentNs, fate }) =>
      fate === 'delivered' ||
      !dead.some(({ node, fromNs, toNs }) => node === to && fromNs <= sentNs && sentNs < (toNs ?? Infinity)),
  );
}
