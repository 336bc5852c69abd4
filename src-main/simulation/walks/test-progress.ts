/** Ends a walk with a phase in which a quorum is left alone and must commit. */
import type { NodeId } from '../../consensus/replica.ts';
import { isLeaderlessProtocol } from '../../trace/model/protocols/protocols.ts';
import type { Walk } from './walk.ts';

/** More deliveries than any exchange among correct nodes needs. */
export const DELIVERIES_MAX = 80;

/**
 * Gives each survivor a turn without a rival or a lost message, and sets the harm if nothing commits. That is only a
 * suspicion, because a walk has no timers and so repeats no message.
 */
export function testProgress(walk: Walk, survivors: readonly NodeId[]): void {
  // Only a timer would make a leader or a busy proposer repeat its lost messages.
  if (walk.harm !== undefined || survivors.some((node) => walk.leaders.has(node) || walk.proposers.has(node)))
    return;
  walk.calm = { from: walk.moves.length, survivors };
  const lost = new Set(walk.held);
  const before = walk.commitIndex;
  const hasLeader = !isLeaderlessProtocol(walk.setup.protocol);
  for (const node of survivors) {
    // The first attempt of a node that is behind only teaches it the current term.
    const isBehind = survivors.some((other) => walk.getTerm(other) > walk.getTerm(node));
    for (let attempts = isBehind ? 2 : 1; hasLeader && attempts > 0 && !walk.leaders.has(node); attempts--) {
      walk.perform({ kind: 'campaign', node });
      walk.exchange(survivors, lost, DELIVERIES_MAX);
    }
    if (hasLeader && !walk.leaders.has(node)) continue;
    walk.perform({ kind: 'put', node });
    walk.exchange(survivors, lost, DELIVERIES_MAX);
    break;
  }
  if (walk.commitIndex === before && walk.failed.size === 0) walk.harm ??= 'no-progress';
}
