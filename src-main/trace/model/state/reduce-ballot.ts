/** Applies a basic Paxos `ballot` event to the proposer's state. */
import type { TraceEvent } from '../events.ts';
import type { NodeState } from './state.ts';

export function applyBallotEvent(node: NodeState, event: Extract<TraceEvent, { kind: 'ballot' }>): void {
  const { stage, slot, ballot, by, pauseMs, atNs } = event;
  if (ballot > node.term) node.term = ballot;
  const begunNs = stage === 'begun' || node.ownBallot === undefined ? atNs : node.ownBallot.begunNs;
  node.ownBallot = {
    ballot,
    slot,
    stage,
    begunNs,
    atNs,
    ...(by === undefined ? {} : { by }),
    ...(pauseMs === undefined ? {} : { pauseMs }),
  };
}
