/** Reflexes react to events throughout a storm, such as "restart a node just after it has voted". */
import { listLinksBetween } from '../../../trace/model/faults/links.ts';
import { createFaultAction, pickNode } from '../generate-faults.ts';
import type { ScheduleAction, TriggerEvent } from '../schedule.ts';
import { generateMove, pickMove, type Move } from './moves.ts';
import { awaitEvent, pickEvent, randomHops, type StormContext } from './storm-context.ts';

/** These events usually happen first on the node that drives the protocol. */
const LEADER_EVENTS: readonly TriggerEvent[] = ['candidacy', 'elected', 'proposal', 'commit'];
const RARE_EVENTS: readonly TriggerEvent[] = ['configuration', 'truncate'];
const QUICK_MOVES: readonly Move[] = ['instant-restart', 'snapshot', 'isolate', 'campaign'];

export function generateReflexes(storm: StormContext): ScheduleAction[] {
  const { dice, hasLeader } = storm;
  const actions = hasLeader && dice.chance(0.8) ? generateDeafLeaders(storm) : [];
  // An instant restart hardly delays the cluster, so a storm can afford many of them.
  const electionEvents: TriggerEvent[] = hasLeader ? ['candidacy', 'vote'] : ['elected', 'vote'];
  if (dice.chance(0.5))
    for (const event of [...dice.sample(electionEvents, dice.integer(1, 2)), pickEvent(storm)])
      actions.push(...generateReflex(storm, 'instant-restart', [event]));
  for (let more = dice.pick([0, 0, 1, 1, 2]); more > 0; more--)
    actions.push(...generateReflex(storm, pickMove(storm), [pickEvent(storm), pickEvent(storm)]));
  // These events are too rare to be picked often. A reflex that waits for them in vain costs nothing.
  for (const event of RARE_EVENTS)
    if (event in storm.events && dice.chance(0.5))
      actions.push(...generateReflex(storm, dice.pick(QUICK_MOVES), [event]));
  return actions;
}

function generateReflex(storm: StormContext, move: Move, events: readonly TriggerEvent[]): ScheduleAction[] {
  const { dice, hopNs, timeoutNs, durationNs, hasLeader } = storm;
  const isInstant = move === 'instant-restart';
  const aim = isInstant ? 0.8 : dice.pick([0, 0.5, 1]);
  const lastsNs = isInstant ? 0 : dice.scale(2 * hopNs, 1.5 * timeoutNs);
  const everyNs = Math.max(lastsNs, dice.scale(timeoutNs / 4, 2 * timeoutNs));
  const actions: ScheduleAction[] = [];
  for (let atNs = 0; atNs < durationNs;) {
    const event = dice.pick(events);
    // A leader that restarts after each of its steps would never get anything done.
    const node = pickNode(storm, isInstant && hasLeader && LEADER_EVENTS.includes(event) ? 0.15 : aim);
    const startNs = atNs + randomHops(storm, dice.pick([0, 1, 1, 2, 5]));
    const moves = generateMove(storm, move, node, startNs, Math.round(lastsNs * dice.scale(0.5, 2)));
    const periodNs = Math.ceil(everyNs * dice.between(0.2, 1.8));
    actions.push(...awaitEvent(moves, event, atNs, periodNs));
    atNs += periodNs;
  }
  return actions;
}

/** Keeps a leader that has been replaced from hearing about it. */
function generateDeafLeaders({ dice, nodeRefs, timeoutNs, durationNs }: StormContext): ScheduleAction[] {
  const actions: ScheduleAction[] = [];
  for (let atNs = 0; atNs < durationNs; atNs += timeoutNs) {
    const forNs = Math.round(timeoutNs * dice.scale(0.1, 1));
    // Each link has its own fault, because some of them may already have failed.
    const cuts = listLinksBetween(nodeRefs.slice(1), ['@0']).map((link) =>
      createFaultAction(atNs, { type: 'loss', links: [link], share: 1 }, forNs),
    );
    actions.push(...awaitEvent(cuts, 'replaced', atNs, timeoutNs));
  }
  return actions;
}
