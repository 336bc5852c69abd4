/**
 * A storm has few kinds of fault, and repeats them throughout the run. It looks for bugs that need several faults at
 * the right moments, and it knows no bug and no message type.
 */
import type { ProtocolId, ProtocolOptions } from '../../../consensus/protocols.ts';
import { getAbilities } from '../../../trace/model/coverage/abilities.ts';
import type { Nanoseconds } from '../../../trace/model/events.ts';
import { isLeaderlessProtocol } from '../../../trace/model/protocols/protocols.ts';
import { generateEnvironment } from '../generate-environment.ts';
import type { FaultGenerationContext } from '../generate-faults.ts';
import type { RandomChoices } from '../random-choices.ts';
import type { Schedule, SimulatedEnvironment } from '../schedule.ts';
import { generateLateLinks, generateCopies } from './old-messages.ts';
import { generateReflexes } from './reflexes.ts';
import { generateStormClients } from './storm-clients.ts';
import { listStormEvents, type StormContext } from './storm-context.ts';
import { generateWaves } from './waves.ts';

/**
 * In a small cluster, the faults most often hit the same quorum. Without a leader, it takes more nodes for two
 * proposers to overlook each other.
 */
export function pickStormClusterSize(dice: RandomChoices, protocol: ProtocolId): number {
  return dice.pick(isLeaderlessProtocol(protocol) ? [3, 4, 5, 5] : [3, 3, 3, 3, 3, 3, 3, 4, 5, 5]);
}

/** Returns the options that a storm prefers. Elections are mostly easy to start, and snapshots can have many chunks. */
export function generateStormOptions(dice: RandomChoices, given: Partial<ProtocolOptions>): object {
  const reads = 'reads' in given ? given.reads : dice.weighted({ log: 0.5, 'read-index': 1.75, lease: 1.75 });
  return {
    reads,
    checkQuorum: reads === 'lease' || dice.chance(0.15),
    preVote: dice.chance(0.25),
    termStartNoOp: dice.chance(0.65),
    snapshotEveryEntries: dice.pick([10_000, 10_000, dice.integer(2, 5), dice.integer(2, 12)]),
    snapshotChunkBytes: dice.pick([32, 100, 4096, 4096]),
    ...(dice.chance(0.25) && {
      electionTimer: dice.pick(['random', 'ticks', 'polling']),
      blockingDisk: dice.chance(0.3),
      stickyUntilTimeout: dice.chance(0.3),
      heartbeatsBypassDisk: dice.chance(0.6),
    }),
  };
}

export function generateStorm(
  setting: FaultGenerationContext,
  protocol: ProtocolId,
): Pick<Schedule, 'environment' | 'clients' | 'actions'> & { readonly durationNs: Nanoseconds } {
  const { dice, options } = setting;
  const hasLeader = !isLeaderlessProtocol(protocol);
  // Without a leader, nothing waits for an election timeout, so a storm can be faster.
  const timeoutNs = Math.round(setting.timeoutNs / (hasLeader ? 1 : 3));
  const storm: StormContext = {
    ...setting,
    timeoutNs,
    hopNs: Math.ceil(timeoutNs / dice.scale(40, 400)),
    durationNs: Math.round(timeoutNs * dice.between(5, 22)),
    hasLeader,
    events: listStormEvents(protocol, options),
    refused: getAbilities({ protocol }),
  };
  return {
    environment: generateStormEnvironment(storm),
    clients: generateStormClients(storm),
    actions: [...generateCopies(storm), ...generateWaves(storm), ...generateReflexes(storm)],
    // Old messages keep arriving after the last wave. No later fault can then hide what they do.
    durationNs: storm.durationNs + Math.round(timeoutNs * dice.between(0, 4)),
  };
}

/** The clients are closer to the nodes than those are to each other, so that a call can hit a brief state. */
function generateStormEnvironment(storm: StormContext): SimulatedEnvironment {
  const { dice, options, hopNs } = storm;
  const { clientLinks, drift } = generateEnvironment(dice, options);
  const links = generateLateLinks(storm);
  const writeMax = Math.round(hopNs * dice.pick([0, 0, 0.1, 0.1, 1, 3]));
  return {
    links,
    clientLinks: {
      ...clientLinks,
      loss: dice.pick([0, 0, 0, 0.1]),
      delayNs: { min: 0, max: Math.round(links.delayNs.min / 2) },
    },
    writeNs: { min: Math.round(writeMax / 4), max: writeMax },
    turnNs: Math.round(hopNs / dice.pick([5, 100])),
    drift,
  };
}
