/** Completes the round-trip times of a request. */
import { formatMilliseconds } from '../../text/time-format.ts';
import { formatList } from '../../text/words.ts';
import type { PlanRequest, ZoneRoundTrip } from '../model/plan-request.ts';
import { PlanError } from './plan-error.ts';
import { readPeerRoundTrips } from './scrape.ts';

/** The round-trip time within a zone, unless the request gives one. */
export const WITHIN_ZONE_MS = 0.5;

export interface PlanNetwork {
  /** The time for every pair of zones in use, and within each of them. */
  readonly roundTrips: readonly ZoneRoundTrip[];
  /** The time that was taken from the scrape, if any. */
  readonly scraped: ZoneRoundTrip | undefined;
  /** The zones in which {@link WITHIN_ZONE_MS} is assumed. */
  readonly assumedWithin: readonly string[];
}

/** Returns the round-trip time between two zones, in either order, or undefined if it is not listed. */
export function findRoundTripMs(
  roundTrips: readonly ZoneRoundTrip[],
  one: string,
  other: string,
): number | undefined {
  return roundTrips.find(({ between: [a, b] }) => (a === one && b === other) || (a === other && b === one))
    ?.ms;
}

/**
 * Returns the times between all zones that hold members or the clients.
 *
 * @throws PlanError if the time between two zones is missing
 */
export function resolveNetwork(request: PlanRequest): PlanNetwork {
  const names = request.zones
    .filter(({ name, members }) => members > 0 || name === request.clientsIn)
    .map(({ name }) => name);
  const pairs = names.flatMap((one, at) => names.slice(at).map((other) => [one, other] as const));
  const scraped = takeFromScrape(request);
  const known = scraped === undefined ? request.roundTrips : [...request.roundTrips, scraped];
  const unknown = pairs.filter((pair) => findRoundTripMs(known, ...pair) === undefined);
  const missing = unknown.filter(([one, other]) => one !== other);
  if (missing.length > 0)
    throw new PlanError(
      'roundTrips',
      `No round-trip time is given for ${formatList(missing.map((pair) => pair.join('-')))}. Add one for each pair of zones.${explainUnusedScrape(request)}`,
    );
  return {
    roundTrips: pairs.map((between) => ({
      between,
      ms: findRoundTripMs(known, ...between) ?? WITHIN_ZONE_MS,
    })),
    scraped,
    assumedWithin: unknown.map(([name]) => name),
  };
}

function readPeers({ fsync }: PlanRequest): Map<string, number> {
  return fsync !== undefined && 'scrape' in fsync
    ? readPeerRoundTrips(fsync.scrape)
    : new Map<string, number>();
}

/**
 * A scrape names peers by id, not by zone. With members in one or two zones, that does not matter: the longest
 * time is the one between the zones, provided that the scrape has a time for every peer.
 */
function takeFromScrape(request: PlanRequest): ZoneRoundTrip | undefined {
  const zones = request.zones.filter(({ members }) => members > 0);
  const [first, second = first, third] = zones.map(({ name }) => name);
  if (first === undefined || second === undefined || third !== undefined) return undefined;
  if (findRoundTripMs(request.roundTrips, first, second) !== undefined) return undefined;
  const peers = readPeers(request);
  const members = zones.reduce((sum, zone) => sum + zone.members, 0);
  if (peers.size === 0 || peers.size < members - 1) return undefined;
  const longestMs = [...peers.values()].reduce((longest, ms) => Math.max(longest, ms));
  return { between: [first, second], ms: Number(longestMs.toPrecision(3)) };
}

function explainUnusedScrape(request: PlanRequest): string {
  const times = [...readPeers(request).values()].sort((one, other) => one - other);
  if (times.length === 0) return '';
  const shown = formatList(times.slice(-9).map((ms) => formatMilliseconds(ms)));
  return ` The scrape has round-trip times to peers (${shown}), but they can be used only between nodes in two zones, and only if no peer is missing.`;
}
