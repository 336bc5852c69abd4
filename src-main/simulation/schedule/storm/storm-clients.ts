/** The clients of a storm. They ask any node, at random times or just after an event. */
import { generateCall } from '../generate-environment.ts';
import type { ClientPlan, PlannedCall, TriggerEvent } from '../schedule.ts';
import { pickEvent, randomHops, type StormContext } from './storm-context.ts';

type Calls = Pick<ClientPlan, 'calls' | 'attemptNs' | 'attemptsMax'>;
type CallContent = () => Pick<PlannedCall, 'call' | 'key' | 'read'>;

const BURSTS_MAX = 6;

export function generateStormClients(storm: StormContext): ClientPlan[] {
  const { dice, options, timeoutNs, hasLeader } = storm;
  const keys = dice.integer(1, 2);
  const everyNs = dice.scale(0.4, 2) * timeoutNs;
  const mix =
    (readShare: number): CallContent =>
    () =>
      generateCall(dice, options, keys, readShare);
  const some = (min: number, max: number, content: CallContent, event?: TriggerEvent): Calls[] =>
    Array.from({ length: dice.integer(min, max) }, () => generateRandomCalls(storm, everyNs, content, event));
  const writers = (): Calls[] => [
    ...some(1, 3, mix(0.1)),
    ...some(0, hasLeader ? 3 : 6, mix(0), pickEvent(storm)),
  ];
  const read = 'reads' in options ? options.reads : 'log';
  const bursts = hasLeader && dice.chance(0.25) ? generateBursts(storm, mix(0)) : [];
  if (read === 'log') return name([...writers(), ...bursts]);
  const get: CallContent = () => ({ call: 'get', key: 'k1', read });
  // Without writes, a node stays up to date while it is cut off, so it can still win an election.
  const isQuiet = dice.chance(0.5);
  const reads = isQuiet ? get : mix(1);
  return name([
    ...(isQuiet ? [] : writers()),
    ...bursts,
    ...some(1, 3, reads),
    ...some(0, 2, reads, pickEvent(storm)),
    // These look for stale reads: one writes at each new leader, and two then read at the one that it has replaced.
    generateAimedCalls(storm, mix(0), 'elected', 0, timeoutNs / 5),
    generateAimedCalls(storm, get, 'outdated', 0, 4 * timeoutNs),
    generateAimedCalls(storm, get, 'outdated', 8, 4 * timeoutNs),
  ]);
}

/** Many clients write at once at a leader that has been replaced, which leaves it with a long stale tail. */
function generateBursts(storm: StormContext, write: CallContent): Calls[] {
  return Array.from({ length: storm.dice.integer(4, 12) }, () => {
    const client = generateAimedCalls(storm, write, 'replaced', 0, storm.timeoutNs / 10);
    return { ...client, calls: client.calls.slice(0, BURSTS_MAX) };
  });
}

function name(clients: readonly Calls[]): ClientPlan[] {
  return clients.map((calls, before) => ({ id: `c${before + 1}`, ...calls }));
}

/** Generates calls to random nodes. If `event` is given, each call waits for it. */
function generateRandomCalls(
  storm: StormContext,
  everyNs: number,
  content: CallContent,
  event: TriggerEvent | undefined,
): Calls {
  const { dice, nodeRefs, timeoutNs, durationNs } = storm;
  const hops = dice.pick([1, 4]);
  return {
    calls: Array.from({ length: Math.ceil(durationNs / everyNs) }, (_, before) => ({
      number: before + 1,
      afterNs: Math.round(everyNs * dice.between(0, event === undefined ? 2 : 1)),
      ...content(),
      node: dice.pick(nodeRefs),
      ...(event !== undefined && { when: { event, afterNs: randomHops(storm, hops) } }),
    })),
    attemptNs: Math.round(timeoutNs * dice.scale(0.2, 1.5)),
    attemptsMax: dice.integer(1, 3),
  };
}

/** Generates a call for each occurrence of an event, to the node of that event and within `hops` message delays. */
function generateAimedCalls(
  storm: StormContext,
  content: CallContent,
  event: TriggerEvent,
  hops: number,
  attemptNs: number,
): Calls {
  return {
    calls: Array.from({ length: Math.ceil((2 * storm.durationNs) / storm.timeoutNs) }, (_, before) => ({
      number: before + 1,
      afterNs: 0,
      ...content(),
      node: '@0',
      when: { event, afterNs: randomHops(storm, hops) },
    })),
    attemptNs: Math.round(attemptNs),
    attemptsMax: 1,
  };
}
