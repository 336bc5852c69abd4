import { withDefaultReplicationOptions } from '../../consensus/log-options.ts';
import type { ProtocolOptions } from '../../consensus/protocols.ts';
import type { ClientReadMode } from '../../node/host/ports.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { RandomChoices } from './random-choices.ts';
import type { ClientPlan, SimulatedEnvironment, LinkQuality, PlannedCall } from './schedule.ts';

const MS = 1e6;

/**
 * Generates the simulated network, disk and clock behaviour that applies when no fault is active. Delays are
 * small relative to the election timeout, so a leader is elected quickly.
 */
export function generateEnvironment(dice: RandomChoices, options: ProtocolOptions): SimulatedEnvironment {
  const timeoutNs = options.electionTimeoutMs.min * MS;
  const slowest = timeoutNs / dice.between(15, 60);
  const links: LinkQuality = {
    delayNs: { min: Math.round(slowest / dice.between(1, 5)), max: Math.round(slowest) },
    loss: dice.chance(0.3) ? dice.between(0, 0.03) : 0,
    duplicate: dice.chance(0.3) ? dice.between(0, 0.1) : 0,
    straggle: dice.chance(0.3) ? dice.between(0, 0.1) : 0,
  };
  const writeMax = dice.pick([0, 0.2 * MS, 2 * MS, 5 * MS]);
  return {
    links,
    clientLinks: {
      ...links,
      loss: dice.pick([0, 0, 0.03, 0.15]),
      duplicate: dice.pick([0, 0, 0.1]),
      straggle: dice.pick([0, 0.1]),
    },
    writeNs: { min: Math.round(writeMax / 4), max: writeMax },
    turnNs: dice.pick([5_000, 50_000, 500_000]),
    drift: Math.min(withDefaultReplicationOptions(options).clockDriftBound, 0.05),
  };
}

/** Overrides for how client calls are generated. */
interface ClientCallGenerationOverrides {
  /**
   * Overrides for client reads: `share` is the fraction of calls that are reads, and `anyNode` makes clients
   * often send calls to a random node.
   */
  readonly reads?: { readonly share: number; readonly anyNode: boolean };
  /** How long clients wait for a reply, as a multiple of the maximum election timeout. */
  readonly clientTimeouts?: number;
}

/** Generates the calls of all clients, spread over about `durationNs`. */
export function generateClients(
  dice: RandomChoices,
  options: ProtocolOptions,
  durationNs: Nanoseconds,
  { reads, clientTimeouts }: ClientCallGenerationOverrides = {},
): ClientPlan[] {
  const clients = dice.integer(1, 4);
  const calls = Math.round(dice.between(16, 34) / clients);
  const keys = dice.integer(1, 3);
  const readShare = reads?.share ?? dice.pick([0.1, 0.3, 0.5]);
  const askedShare = reads?.anyNode === true ? 0.6 : 0.1;
  const timeoutNs = options.electionTimeoutMs.max * MS;
  const attemptNs = Math.round(timeoutNs * (clientTimeouts ?? dice.between(0.4, 1.5)));
  return Array.from({ length: clients }, (_, at) => ({
    id: `c${at + 1}`,
    calls: Array.from({ length: calls }, (_, before) => {
      const pause = dice.chance(0.3) ? 0 : Math.round((durationNs / calls) * dice.between(0, 1.4));
      const call = generateCall(dice, options, keys, readShare);
      const asked =
        call.read === 'stale' || dice.chance(askedShare) ? { node: `@${dice.integer(0, 4)}` } : undefined;
      return { number: before + 1, afterNs: pause, ...call, ...asked };
    }),
    attemptNs,
    attemptsMax: dice.integer(3, 10),
  }));
}

export function generateCall(
  dice: RandomChoices,
  options: ProtocolOptions,
  keys: number,
  readShare: number,
): Pick<PlannedCall, 'call' | 'key' | 'read'> {
  const isRead = dice.chance(readShare);
  const call = isRead ? 'get' : dice.weighted({ put: 8, cas: 2, delete: 1 });
  return { call, key: `k${dice.integer(1, keys)}`, read: isRead ? generateReadMode(dice, options) : 'log' };
}

function generateReadMode(dice: RandomChoices, options: ProtocolOptions): ClientReadMode {
  // A leaderless protocol supports neither lease nor ReadIndex reads, so choose between log reads and stale
  // reads.
  if (!('reads' in options))
    return dice.weighted<ClientReadMode>({ stale: 1, lease: 0, 'read-index': 0, log: 6 });
  const { reads } = options;
  return dice.weighted<ClientReadMode>({
    stale: 1,
    lease: reads === 'lease' ? 6 : 0,
    'read-index': reads === 'read-index' ? 6 : reads === 'lease' ? 2 : 1,
    log: reads === 'log' ? 6 : 1,
  });
}
