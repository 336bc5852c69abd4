/** Makes messages arrive late and again, at every time scale from one message delay to several election timeouts. */
import type { Nanoseconds } from '../../../trace/model/events.ts';
import { listAllLinks } from '../../../trace/model/faults/links.ts';
import { createFaultAction, toRoundedMs } from '../generate-faults.ts';
import type { LinkQuality, ScheduleAction } from '../schedule.ts';
import type { StormContext } from './storm-context.ts';

/** A message that is late on its link can reach a node after that node has restarted. */
export function generateLateLinks({ dice, hopNs, timeoutNs, hasLeader }: StormContext): LinkQuality {
  // Competing proposers get past heavy loss and reordering sooner than a leader does.
  const isRough = dice.chance(hasLeader ? 0.2 : 0.6);
  const latestNs: Nanoseconds = Math.round(timeoutNs * (isRough ? dice.scale(0.2, 2) : dice.scale(1, 8)));
  return {
    delayNs: { min: Math.round(hopNs / dice.between(1, 5)), max: hopNs },
    loss: dice.pick(isRough ? [0, 0.15, 0.3] : [0, 0, 0.03]),
    duplicate: dice.pick([0, 0, 0.1, 0.5]),
    straggle: isRough ? dice.between(0.3, 0.7) : dice.pick([0, 0, 0.05, 0.15]),
    lateNs: { min: isRough || dice.chance(0.3) ? hopNs : Math.round(latestNs / 20), max: latestNs },
    // Without a leader, every command has a new ballot, so hardly any message is routine.
    echoes: dice.pick(hasLeader ? [0, 2, 5, 5] : [0, 1, 2]),
  };
}

/**
 * Generates the faults that copy messages throughout a storm. A duplicate arrives at once. A replayed message can
 * reach a node while its links lose every new one.
 */
export function generateCopies({ dice, nodeRefs, timeoutNs, durationNs }: StormContext): ScheduleAction[] {
  const links = listAllLinks(nodeRefs);
  const kind = links.length === 0 ? 'none' : dice.weighted({ none: 3, duplicate: 1, replay: 6 });
  if (kind === 'none') return [];
  if (kind === 'duplicate') return [createFaultAction(0, { type: kind, links, share: dice.between(0.5, 1) })];
  const share = dice.pick([0.3, 1]);
  const latestNs = timeoutNs * dice.scale(1, 6);
  const forNs = Math.round(timeoutNs / 2);
  const actions: ScheduleAction[] = [];
  // Two replay faults on one link would conflict, so each starts just after the previous one has ended.
  for (let atNs = 0; atNs < durationNs; atNs += forNs + 1) {
    const afterMs = toRoundedMs(latestNs * dice.between(0.05, 1));
    actions.push(createFaultAction(atNs, { type: 'replay', links, share, afterMs }, forNs));
  }
  return actions;
}
