/**
 * Aligns the servers' logs to a common clock. Server clocks have offsets, including time zones, and may drift
 * or be reset. The offsets are therefore estimated again whenever the logs contradict the current estimate.
 */
import { ZONE_STEP_US } from '../common/logged-time.ts';
import { ClockBounds, type ClockConstraint } from './clock-bounds.ts';

/** A server's clock offset, valid from `fromUs` until the next one. */
export interface ClockOffset {
  /** The start time, on the common clock. */
  readonly fromUs: number;
  /** How far the server's clock was ahead of the common clock. */
  readonly aheadUs: number;
  /** The uncertainty of the offset, or Infinity if it is unbounded. */
  readonly uncertaintyUs: number;
}

export interface ServerClock {
  readonly settings: readonly ClockOffset[];
}

/**
 * If the expected clock offset is outside the known bounds, and the bounds are less than this far apart,
 * their midpoint is used instead.
 */
const CLOSE_US = 10 * 1_000_000;

/**
 * Estimates the clock offsets of each server.
 *
 * @param isZoned For each server, whether its log includes a UTC offset.
 */
export function alignClocks(isZoned: readonly boolean[], orders: readonly ClockConstraint[]): ServerClock[] {
  const servers = isZoned.length;
  // The first pass ignores contradictory constraints, because it only needs a rough order of events.
  const roughly = new ClockBounds(servers);
  for (const order of orders) roughly.add(order);
  const reference = chooseReference(
    isZoned,
    isZoned.map((_zoned, server) => guess(roughly, isZoned, 0, server).aheadUs),
  );
  const rough = settled(roughly, isZoned, reference, []);
  const inOrder = orders
    .map((order) => ({ order, atUs: order.causeUs - (rough[order.from]?.aheadUs ?? 0) }))
    .sort((a, b) => a.atUs - b.atUs);

  const clocks: ClockOffset[][] = isZoned.map(() => []);
  let bounds = new ClockBounds(servers);
  let fromUs = -Infinity;
  const close = (): void => {
    const before = clocks.map((settings) => settings.at(-1)?.aheadUs);
    for (const [server, setting] of settled(bounds, isZoned, reference, before).entries())
      clocks[server]?.push({ fromUs, ...setting });
  };
  for (const [at, { order, atUs }] of inOrder.entries()) {
    if (bounds.add(order)) continue;
    close();
    bounds = new ClockBounds(servers);
    // The clock changed at some earlier time, so start the new bounds from the most recent constraints, going
    // back until one conflicts.
    for (let back = at; back >= 0; back--) {
      const earlier = inOrder[back];
      if (earlier === undefined || !bounds.add(earlier.order)) break;
    }
    fromUs = atUs;
  }
  close();
  return clocks.map((settings) => ({ settings }));
}

/** Converts a server's timestamp to the common clock. */
export function toCommonClock({ settings }: ServerClock, atUs: number): number {
  let found = settings[0];
  for (const setting of settings) if (atUs >= setting.fromUs + setting.aheadUs) found = setting;
  return atUs - (found?.aheadUs ?? 0);
}

function settled(
  bounds: ClockBounds,
  isZoned: readonly boolean[],
  reference: number,
  before: readonly (number | undefined)[],
): Omit<ClockOffset, 'fromUs'>[] {
  const guesses = isZoned.map((_zoned, server) => guess(bounds, isZoned, reference, server, before[server]));
  const ahead = bounds.constrain(guesses.map(({ aheadUs }) => aheadUs));
  const zeroUs = ahead[reference] ?? 0;
  return ahead.map((aheadUs, server) => {
    const offUs = Math.abs(aheadUs - zeroUs - (guesses[server]?.aheadUs ?? 0));
    return { aheadUs: aheadUs - zeroUs, uncertaintyUs: (guesses[server]?.uncertaintyUs ?? Infinity) + offUs };
  });
}

/**
 * Estimates one server's clock offset within the known bounds. It prefers the previous offset. Without one,
 * it prefers zero, or a time zone difference if a log does not state its time zone.
 */
function guess(
  bounds: ClockBounds,
  isZoned: readonly boolean[],
  reference: number,
  server: number,
  before?: number,
): Omit<ClockOffset, 'fromUs'> {
  if (server === reference) return { aheadUs: 0, uncertaintyUs: 0 };
  const mostUs = bounds.atMostUs(reference, server);
  const leastUs = -bounds.atMostUs(server, reference);
  const isWhole = isZoned[server] === true && isZoned[reference] === true;
  const believed = before ?? believedBetween(leastUs, mostUs, isWhole);
  const isPossible = believed >= leastUs && believed <= mostUs;
  const nearest = Math.min(mostUs, Math.max(leastUs, believed));
  const aheadUs = !isPossible && mostUs - leastUs <= CLOSE_US ? (mostUs + leastUs) / 2 : nearest;
  return { aheadUs, uncertaintyUs: Math.max(mostUs - aheadUs, aheadUs - leastUs) };
}

function believedBetween(leastUs: number, mostUs: number, isZoned: boolean): number {
  if (isZoned || (leastUs <= 0 && mostUs >= 0)) return 0;
  return leastUs > 0
    ? Math.ceil(leastUs / ZONE_STEP_US) * ZONE_STEP_US
    : Math.floor(mostUs / ZONE_STEP_US) * ZONE_STEP_US;
}

/**
 * Chooses the reference server: the one with the median offset, among those with a time zone if there are
 * any.
 */
function chooseReference(isZoned: readonly boolean[], aheadUs: readonly number[]): number {
  const inOrder = aheadUs
    .map((ahead, server) => ({ ahead, server }))
    .filter(({ server }) => isZoned[server] === true || !isZoned.includes(true))
    .sort((a, b) => a.ahead - b.ahead);
  return inOrder[Math.floor((inOrder.length - 1) / 2)]?.server ?? 0;
}

/** Formats a time, such as `2024-05-01 10:00:03 UTC`. */
export function formatUtcTime(us: number): string {
  return `${new Date(us / 1_000).toISOString().slice(0, 19).replace('T', ' ')} UTC`;
}
