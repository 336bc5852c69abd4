/** Waves follow each other. Each makes the links of one node fail, usually for long enough to replace the leader. */
import { pickNode } from '../generate-faults.ts';
import type { ScheduleAction, TriggerEvent } from '../schedule.ts';
import { generateLinkFailure, type LinkFailure } from './link-failures.ts';
import { generateMove, pickMove, type Move } from './moves.ts';
import { awaitEvent, randomHops, type StormContext } from './storm-context.ts';

const WAVES_MAX = 30;
/** A wave that waits for one of these events hits a cluster that works. */
const WAVE_EVENTS: readonly TriggerEvent[] = ['commit', 'commit', 'proposal', 'reads', 'elected'];

export function generateWaves(storm: StormContext): ScheduleAction[] {
  const { dice, options, hopNs, timeoutNs, durationNs, hasLeader } = storm;
  const isSticky = 'checkQuorum' in options && options.checkQuorum;
  const kinds = [0, 1].map(() => dice.weighted({ cut: 4, late: 2.5, clog: 0.7, lossy: hasLeader ? 1.3 : 6 }));
  const companion = dice.chance(0.4) ? pickMove(storm) : undefined;
  const election = pickElectionCommand(storm, isSticky);
  // With leader stickiness, a leader outlasts the loss of one link, while the node behind it keeps campaigning.
  const spreads = {
    all: 2,
    gradual: 2,
    one: isSticky && election === undefined ? dice.pick([1, 4, 16]) : 0.7,
  };
  // A leader that only cannot receive keeps its followers, unless a command starts an election.
  const directions = { both: 4, in: election === undefined ? 0.3 : 4, out: 0.7 };
  const shortestNs =
    election === undefined ? timeoutNs : dice.scale(Math.min(15 * hopNs, timeoutNs / 4), timeoutNs);
  const pauseNs = shortestNs * dice.pick([0.2, 0.5, 1]);
  const events = WAVE_EVENTS.filter((event) => event in storm.events);
  const actions: ScheduleAction[] = [];
  for (let atNs = 0, waves = 0; atNs < durationNs && waves < WAVES_MAX; waves++) {
    const forNs = Math.round(shortestNs * dice.between(1, 2.2));
    const startNs = atNs + randomHops(storm, dice.pick([0, 2]));
    const failure: LinkFailure = {
      kind: dice.pick(kinds),
      direction: dice.weighted(directions),
      spread: dice.weighted(spreads),
    };
    const wave = generateLinkFailure(storm, failure, pickNode(storm, 0.85), startNs, forNs);
    if (companion !== undefined && dice.chance(0.7))
      wave.push(...generateMove(storm, companion, pickNode(storm, 0.3), atNs + randomHops(storm, 3), hopNs));
    if (election !== undefined)
      wave.push(
        ...generateMove(
          storm,
          election,
          pickNode(storm, 0),
          startNs + Math.round(dice.scale(hopNs / 4, forNs / 2)),
        ),
      );
    const periodNs = forNs + Math.round(pauseNs * dice.between(0, 2));
    actions.push(...(dice.chance(0.6) ? awaitEvent(wave, dice.pick(events), atNs, periodNs) : wave));
    atNs += periodNs;
  }
  return actions;
}

/** Picks the command, if any, that replaces a leader before it can notice that its links have failed. */
function pickElectionCommand({ dice, refused }: StormContext, isSticky: boolean): Move | undefined {
  if (!('transfer-leadership' in refused) && dice.chance(isSticky ? 0.35 : 0.1)) return 'transfer-leadership';
  return dice.chance(isSticky ? 0.15 : 0.65) ? 'campaign' : undefined;
}
