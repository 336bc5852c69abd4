/** Compares the lab's diagnosis of an episode with what the clients saw, with all its faults and with subsets. */
import { computeGroupOutages } from '../../src-main/trace/model/group-outages.ts';
import type { TimeInterval } from '../../src-main/trace/model/time-intervals.ts';
import {
  getStepNs,
  PATIENCE_MS,
  toScenario,
  WRITES_PER_SECOND,
  type Episode,
  type TimedFault,
} from './generate-episode.ts';
import { diagnoseScenario, listEvents } from './simulate-scenario.ts';

const PATIENCE_NS = PATIENCE_MS * 1e6;
/** Chance decides who wins an election. The same faults at slightly different times show the other outcomes. */
const SHIFTS_MS = [-60, -30, 30, 60];
const LENGTH_TOLERANCE = 0.1;

type Diagnosis = Awaited<ReturnType<typeof diagnoseScenario>>;

/** What the clients saw in one run. */
interface Truth {
  /** The intervals from the first unanswered write until the next answer, if a client timed out meanwhile. */
  readonly outages: readonly TimeInterval[];
  /** Also the shorter ones. */
  readonly waits: readonly TimeInterval[];
  readonly totalNs: number;
  readonly endNs: number;
}

export interface Judgement {
  readonly hasOutage: boolean;
  /** Each is a description of what is wrong, or undefined. */
  readonly causes: string | undefined;
  readonly certainty: string | undefined;
  readonly recovery: string | undefined;
  readonly length: string | undefined;
  readonly ranges: string | undefined;
}

async function observe(episode: Episode, faults: readonly TimedFault[]): Promise<Truth> {
  const events = await listEvents(toScenario(episode, faults), episode.seed);
  const endNs = events.findLast((event) => event.kind === 'operator' && event.origin === 'scenario')!.atNs;
  const waits: TimeInterval[] = [];
  let fromNs: number | undefined;
  const close = (toNs: number): void => {
    if (fromNs !== undefined) waits.push({ fromNs, toNs });
    fromNs = undefined;
  };
  for (const event of events.filter(({ atNs }) => atNs <= endNs))
    if (event.kind === 'invoke') fromNs ??= event.atNs;
    else if (event.kind === 'complete' && event.outcome === 'ok') close(event.atNs);
  close(endNs);
  const outages = waits.filter((wait) => sumNs([wait]) > PATIENCE_NS);
  return { outages, waits, totalNs: sumNs(outages), endNs };
}

const sumNs = (intervals: readonly TimeInterval[]): number =>
  intervals.reduce((sum, { fromNs, toNs }) => sum + toNs - fromNs, 0);
const format = (intervals: readonly TimeInterval[]): string =>
  intervals
    .map(({ fromNs, toNs }) => `${(fromNs / 1e9).toFixed(2)}–${(toNs / 1e9).toFixed(2)} s`)
    .join(', ') || 'none';
const describe = (faults: readonly TimedFault[]): string => JSON.stringify(faults.map(({ step }) => step));

/** Cuts intervals off at the last step, and joins those that touch. */
function clip(rows: readonly { fromNs: number; toNs: number | null }[], endNs: number): TimeInterval[] {
  const joined: { fromNs: number; toNs: number }[] = [];
  for (const row of rows.filter(({ fromNs }) => fromNs < endNs)) {
    const [last, toNs] = [joined.at(-1), Math.min(row.toNs ?? endNs, endNs)];
    if (last?.toNs === row.fromNs) last.toNs = toNs;
    else joined.push({ fromNs: row.fromNs, toNs });
  }
  return joined;
}

/** @param diagnosis By default, that of the lab. */
export async function judgeEpisode(episode: Episode, diagnosis?: Diagnosis): Promise<Judgement> {
  const { summary, outages, faults, overview } =
    diagnosis ?? (await diagnoseScenario(toScenario(episode, episode.faults), episode.seed));
  const truth = await observe(episode, episode.faults);
  const found = clip(outages, truth.endNs);
  const toFaults = (causes: readonly { injected: readonly string[] }[]): TimedFault[] => {
    const rows = faults.filter(({ id }) => causes.some(({ injected }) => injected.includes(id)));
    return episode.faults.filter((fault) =>
      rows.some(({ fromNs }) => Math.abs(fromNs - getStepNs(fault, truth.endNs)) < 0.5e6),
    );
  };
  const incidents = summary.incidents.filter(({ outage }) => outage !== null);
  // The clients cannot confirm an outage that is shorter than their patience.
  const visible = incidents.filter(
    ({ atNs, toNs, outage }) =>
      outage!.ms! > 2 * PATIENCE_MS ||
      truth.outages.some((seen) => seen.fromNs < (toNs ?? Infinity) && seen.toNs > atNs),
  );
  const [named, confirmable] = [incidents, visible].map((some) =>
    toFaults(some.flatMap(({ causes }) => causes)),
  );
  const logged = toFaults(
    incidents.flatMap(({ causes }) => causes.filter(({ certainty }) => certainty === 'logged')),
  );
  const { isSufficient, needless } = await testCauses(episode, named, confirmable, truth);
  const harmless = logged.filter(({ isDecoy }) => isDecoy);
  for (const fault of needless.filter((one) => logged.includes(one)))
    if (await isHarmless(episode, fault)) harmless.push(fault);
  const ofRange =
    overview &&
    clip(
      computeGroupOutages(overview).outages.filter(({ group }) => group === 0),
      truth.endNs,
    );
  return {
    hasOutage: truth.totalNs > 0,
    causes: !isSufficient
      ? `${describe(named)} do not cause the outage`
      : needless.length > 0
        ? `${describe(needless)} made no difference`
        : undefined,
    certainty: harmless.length > 0 ? `${describe(harmless)} are harmless` : undefined,
    recovery: judgeRecovery(summary.recovered, truth),
    length: judgeLength(found, truth),
    ranges:
      ofRange && format(ofRange) !== format(found)
        ? `the overview has ${format(ofRange)}, and the trace ${format(found)}`
        : undefined,
  };
}

/**
 * Accepts any set of faults that causes the outage alone, and from which no fault can be removed without shortening or
 * delaying it. Removing a fault changes the random timeouts, so the outage may be shorter by one election.
 */
async function testCauses(
  episode: Episode,
  named: readonly TimedFault[],
  confirmable: readonly TimedFault[],
  truth: Truth,
) {
  const alone = await observe(episode, named);
  const slackNs = Math.max(LENGTH_TOLERANCE * truth.totalNs, episode.timeoutMs * 1e6 + PATIENCE_NS);
  const isAsLong = ({ totalNs }: Truth): boolean =>
    totalNs >= truth.totalNs - slackNs && (totalNs > 0 || truth.totalNs <= 2 * PATIENCE_NS);
  let isSufficient = isAsLong(alone);
  for (const shiftMs of SHIFTS_MS)
    isSufficient ||= isAsLong(
      await observe(
        episode,
        named.map((fault) => ({ ...fault, atMs: fault.atMs + shiftMs })),
      ),
    );
  const needless: TimedFault[] = [];
  for (const fault of confirmable) {
    const others = (faults: readonly TimedFault[]) =>
      observe(
        episode,
        faults.filter((other) => other !== fault),
      );
    if (!isWorse(alone, await others(named)) && !isWorse(truth, await others(episode.faults)))
      needless.push(fault);
  }
  return { isSufficient, needless };
}

/** True if the first run has an outage at a time when the second has none, for longer than two writes. */
function isWorse(run: Truth, other: Truth): boolean {
  const startNs = ({ outages }: Truth): number => outages[0]?.fromNs ?? Number.MAX_SAFE_INTEGER;
  return Math.max(run.totalNs - other.totalNs, startNs(other) - startNs(run)) > 2e9 / WRITES_PER_SECOND;
}

/** True if the fault makes no subset of the other severe faults worse. */
async function isHarmless(episode: Episode, fault: TimedFault): Promise<boolean> {
  const others = episode.faults.filter((other) => other !== fault && !other.isDecoy);
  for (let bits = 0; bits < 2 ** others.length; bits++) {
    const subset = others.filter((_, index) => (bits >> index) & 1);
    const larger = episode.faults.filter((other) => other === fault || subset.includes(other));
    if (isWorse(await observe(episode, larger), await observe(episode, subset))) return false;
  }
  return true;
}

function judgeRecovery(recovered: string | null, { outages, endNs }: Truth): string | undefined {
  const last = outages.at(-1);
  const isOut = last?.toNs === endNs && endNs - last.fromNs > 2 * PATIENCE_NS;
  return isOut && recovered !== 'no' && recovered !== 'unknown'
    ? `recovered is ${recovered}, but no write was answered in ${format([last])}`
    : undefined;
}

/** Compares each group of overlapping intervals, because either side may divide one outage into several. */
function judgeLength(found: readonly TimeInterval[], truth: Truth): string | undefined {
  // An outage that is just below the patience shows as one wait that covers its middle.
  const middlesNs = found.map(({ fromNs, toNs }) => (fromNs + toNs) / 2);
  const outages = truth.waits.filter(
    (wait) => truth.outages.includes(wait) || middlesNs.some((ns) => wait.fromNs <= ns && ns <= wait.toNs),
  );
  const groups: TimeInterval[][] = [];
  for (const interval of [...found, ...outages].sort((a, b) => a.fromNs - b.fromNs))
    if (groups.at(-1)?.some(({ toNs }) => toNs >= interval.fromNs)) groups.at(-1)!.push(interval);
    else groups.push([interval]);
  for (const group of groups) {
    const [own, seen] = [
      found.filter((one) => group.includes(one)),
      outages.filter((one) => group.includes(one)),
    ];
    if (Math.abs(sumNs(own) - sumNs(seen)) > Math.max(LENGTH_TOLERANCE * sumNs(seen), PATIENCE_NS))
      return `the lab has ${format(own)}, and the clients saw ${format(seen)}`;
  }
  return undefined;
}
