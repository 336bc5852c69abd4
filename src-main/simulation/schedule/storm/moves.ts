/** The single faults and commands that a storm repeats. */
import type { Nanoseconds } from '../../../trace/model/events.ts';
import type { Fault } from '../../../trace/model/faults/fault.ts';
import {
  createFaultAction,
  generateClockFault,
  generateKill,
  uniformDistribution,
} from '../generate-faults.ts';
import { generateDiskWipe, generateMembershipChanges } from '../generate-operator-actions.ts';
import type { NodeRef, PlannedCommand, ScheduleAction } from '../schedule.ts';
import { generateLinkFailure } from './link-failures.ts';
import type { StormContext } from './storm-context.ts';

const MOVE_WEIGHTS = {
  'instant-restart': 2,
  restart: 1.5,
  crash: 1.5,
  isolate: 1.5,
  pause: 0.7,
  'slow-disk': 0.7,
  'slow-apply': 0.3,
  clock: 0.3,
  campaign: 2.5,
  'transfer-leadership': 1.5,
  snapshot: 0.5,
  'change-membership': 2,
  wipe: 0.2,
} as const;

export type Move = keyof typeof MOVE_WEIGHTS;

export function pickMove({ dice, refused }: StormContext): Move {
  const possible = Object.entries(MOVE_WEIGHTS).filter(([move]) => !(move in refused));
  return dice.weighted(Object.fromEntries(possible) as Record<Move, number>);
}

/** @param forNs How long the move lasts, if it is a fault. */
export function generateMove(
  storm: StormContext,
  move: Move,
  node: NodeRef,
  atNs: Nanoseconds,
  forNs: Nanoseconds = 0,
): ScheduleAction[] {
  const { dice, nodeRefs } = storm;
  const inject = (fault: Fault): ScheduleAction[] => [createFaultAction(atNs, fault, forNs)];
  const send = (command: PlannedCommand): ScheduleAction[] => [{ atNs, kind: 'operator', command }];
  switch (move) {
    case 'instant-restart':
      return [createFaultAction(atNs, { type: 'kill', node }, 0)];
    case 'restart':
      return inject({ type: 'kill', node });
    case 'crash':
      return generateKill(storm, atNs).map((action) => ({ ...action, forNs }));
    case 'isolate':
      return generateLinkFailure(
        storm,
        { kind: 'partition', direction: 'both', spread: 'all' },
        node,
        atNs,
        forNs,
      );
    case 'pause':
    case 'slow-apply':
      return inject({ type: move, node });
    case 'slow-disk':
      return inject({ type: move, node, write: uniformDistribution(forNs / 8, forNs / 2) });
    case 'clock':
      return generateClockFault(storm, atNs);
    case 'campaign':
    case 'snapshot':
      return send({ kind: move, node });
    case 'transfer-leadership':
      return send({ kind: move, to: node });
    case 'change-membership':
      return generateMembershipChanges(storm, atNs, `n${Math.min(9, nodeRefs.length + dice.integer(1, 2))}`);
    case 'wipe':
      return generateDiskWipe(storm, atNs, `n${dice.integer(1, nodeRefs.length)}`);
  }
}
