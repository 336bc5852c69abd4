/**
 * Aligns the servers' logs to a common clock. Server clocks have offsets, including time zones, and may drift
 * or be reset. The offsets are therefore estimated again whenever the logs contradict the current estimate.
 */
import { ZONE_STEP_US } from '../../formats/files/logged-time.ts';
import { ClockBounds, type ClockConstraint } from './clock-bounds.ts';
import type { SilentInterval } from '../servers/log-survey.ts';

/** A server's clock offset, valid from `fromUs` until the next one. */
export interface ClockOffset {
  /** The start time, on the common clock. */
  readonly fromUs: number;
  /** How far the server's clock was ahead of the common clock. */
  readonly aheadUs: number;
  /** The uncertainty of the offset, or Infinity if it is unbounded. */
  readonly uncertaintyUs: number;
}

/** The places in a server's log at which its clock may have changed, on its own clock. */
interface ClockSigns {
  /** A clock that is set forward leaves a silence. */
  readonly silences: readonly SilentInterval[];
  /** A step back has been corrected by its least possible size, so a part of it may remain. */
  readonly stepsUs: readonly number[];
}

export interface ServerClock {
  readonly settings: readonly ClockOffset[];
}

/**
 * If the expected clock offset is outside the known bounds, and the bounds are less than this far apart,
 * their midpoint is used instead.
 */
const CLOSE_US = 10 * 1_000_000;
/** A smaller change of an offset may be drift, which leaves no sign in the log. */
const JUMP_MIN_US = 5 * 1_000_000;

/**
 * Estimates the clock offsets of each server.
 *
 * @param isZoned For each server, whether its log includes a UTC offset.
 */
export function alignClocks(
  isZoned: readonly boolean[],
  orders: readonly ClockConstraint[],
  signs: readonly ClockSigns[] = [],
): ServerClock[] {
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
  /** The constraint that showed that a clock had changed, and began the current bounds. */
  let conflict: ClockConstraint | undefined;
  const close = (): void => {
    const before = clocks.flatMap((settings) => settings.at(-1)?.aheadUs ?? []);
    const offsets = conflict
      ? resettled(bounds, isZoned, reference, before, signs)
      : settled(bounds, isZoned, reference, []);
    const noticedUs = conflict ? conflict.causeUs - (offsets[conflict.from]?.aheadUs ?? 0) : -Infinity;
    for (const [server, settings] of clocks.entries()) {
      const [old, offset] = [settings.at(-1), offsets[server]];
      if (offset === undefined) continue;
      const changedUs = old && locateChange(signs[server], old, offset.aheadUs, noticedUs);
      settings.push({ fromUs: changedUs ?? noticedUs, ...offset });
    }
  };
  for (const [at, { order, atUs }] of inOrder.entries()) {
    if (bounds.add(order)) continue;
    close();
    const isJump = order.causeUs - order.effectUs - bounds.atMostUs(order.to, order.from) >= JUMP_MIN_US;
    bounds = new ClockBounds(servers);
    // The clock changed at some earlier time, so start the new bounds from the most recent constraints, going
    // back until one conflicts. After a jump, only those of the same incident are likely to hold still.
    for (let back = at; back >= 0; back--) {
      const earlier = inOrder[back];
      if (earlier === undefined || (isJump && atUs - earlier.atUs > CLOSE_US) || !bounds.add(earlier.order))
        break;
    }
    conflict = order;
  }
  close();
  return clocks.map((settings) => ({ settings }));
}

/**
 * Returns the time, on the common clock, at which a server's offset changed, if its log has a sign of that.
 *
 * @param noticedUs The time at which the change first contradicts another log.
 */
function locateChange(
  signs: ClockSigns | undefined,
  old: ClockOffset,
  aheadUs: number,
  noticedUs: number,
): number | undefined {
  const jumpUs = aheadUs - old.aheadUs;
  if (signs === undefined || Math.abs(jumpUs) < JUMP_MIN_US) return undefined;
  const isInRange = (fromUs: number): boolean =>
    fromUs - old.aheadUs >= old.fromUs && fromUs - old.aheadUs < noticedUs;
  const excessUs = ({ fromUs, toUs }: SilentInterval): number => toUs - fromUs - jumpUs;
  const ownUs =
    jumpUs < 0
      ? signs.stepsUs.findLast(isInRange)
      : signs.silences
          .filter((silence) => isInRange(silence.fromUs) && excessUs(silence) > -JUMP_MIN_US)
          .sort((a, b) => excessUs(a) - excessUs(b))[0]?.toUs;
  return ownUs === undefined ? undefined : ownUs - aheadUs;
}

/**
 * Estimates the offsets after a clock has changed. That may be the clock of the reference, so the server that
 * keeps its offset is the one that requires the smallest changes to the others. Changes to a clock that is
 * known to have been adjusted do not count.
 */
function resettled(
  bounds: ClockBounds,
  isZoned: readonly boolean[],
  reference: number,
  before: readonly number[],
  signs: readonly ClockSigns[],
): Omit<ClockOffset, 'fromUs'>[] {
  const keeping = (kept: number): { offsets: Omit<ClockOffset, 'fromUs'>[]; changedUs: number } => {
    const zeroUs = before[kept] ?? 0;
    const relative = before.map((aheadUs) => aheadUs - zeroUs);
    const offsets = settled(bounds, isZoned, kept, relative).map((one) => ({
      ...one,
      aheadUs: one.aheadUs + zeroUs,
    }));
    const changedUs = offsets.reduce(
      (sum, { aheadUs }, at) => sum + (signs[at]?.stepsUs.length ? 0 : Math.abs(aheadUs - (before[at] ?? 0))),
      0,
    );
    return { offsets, changedUs };
  };
  let best = keeping(reference);
  for (const server of before.keys()) {
    const other = keeping(server);
    if (other.changedUs < best.changedUs - JUMP_MIN_US) best = other;
  }
  return best.offsets;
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
