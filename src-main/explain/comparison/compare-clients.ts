/** Decides what differed for the clients of two runs. `describe-comparison.ts` puts the result into words. */
import { countLostWrites, NO_LOST_WRITES } from '../../checks/model/count-lost-writes.ts';
import type { RunVerdict } from '../../checks/model/run-verdict.ts';
import type { Latency } from '../../trace/model/load/latency.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import { getLongestDowntimeMs } from '../charts/longest-downtime.ts';
import { listFindings } from '../findings/check-rows.ts';
import { findGravestRule, isSeenByClients } from '../findings/describe-harm.ts';
import { FEW_WRITES_MIN, WRITES_MIN } from '../slowdowns/compare-writes.ts';
import { isWaitLikeOutage, isWaitMuchLonger } from '../wording/client-wait.ts';
import type { ComparedRunResults } from './load-compared-run.ts';
import { measureOutages, type MeasuredOutages, type OutageTime } from './measure-outages.ts';
import type { OperationMeasures } from '../../trace/model/load/client-meter.ts';
import type { ClientWait } from '../../trace/model/load/client-waits.ts';

/** A time differs clearly if it is this many times the other. Two election timeouts can differ by less through chance. */
export const NOTABLE_RATIO = 1.5;
/** The median of a simulated run has no noise from the machine, so a smaller difference counts. */
const MEDIAN_LIMITS = {
  simulated: { ratio: 1.2, addedNs: 0.5e6 },
  real: { ratio: NOTABLE_RATIO, addedNs: 1e6 },
};
const TAIL_LIMITS = { ratio: 2, addedNs: 25e6 };
/** The slowest 1% must be more than one or two writes. */
const TAIL_WRITES_MIN = 100 * FEW_WRITES_MIN;

/** What the clients of one run experienced. */
export interface ClientResult {
  /** The gravest violation that clients can observe. `unknown` if the run has none, but was not checked for them. */
  readonly violation: { readonly rule: string; readonly lostWrites: number | null } | 'none' | 'unknown';
  /** True if the protocol needs a leader, and the run never elected one. */
  readonly hadNoLeader: boolean;
  readonly outages: MeasuredOutages;
  /** The longest wait. Null if it is unknown, or if no client waited. */
  readonly wait: ClientWait | null;
  readonly writes: OperationMeasures | null;
}

/** In the order of their harm. Lost data and violations are listed even if both runs have them. */
const DIFFERENCES = [
  'lost-writes',
  'violation',
  'no-leader',
  'open-outage',
  'long-wait',
  'longest-outage',
  'outage-sum',
  'unacknowledged',
  'wait',
  'median',
  'tail',
] as const;
type Difference = (typeof DIFFERENCES)[number];

export interface ClientComparison {
  /**
   * The gravest difference. Without one: `unknown` if a run does not record enough to compare, `few-writes` if a run has
   * too few writes, and otherwise `none`.
   */
  readonly kind: Difference | 'unknown' | 'few-writes' | 'none';
  readonly a: ClientResult;
  readonly b: ClientResult;
}

export interface CheckedRun extends ComparedRunResults {
  /** Null until the whole trace has been checked. */
  readonly verdict: RunVerdict | null;
}

export function compareClients(runA: CheckedRun, runB: CheckedRun): ClientComparison {
  const [a, b] = [toClientResult(runA), toClientResult(runB)];
  const either = (holds: (one: ClientResult, other: ClientResult) => boolean): boolean =>
    holds(a, b) || holds(b, a);
  const acknowledged = Math.min(a.writes?.acknowledged ?? 0, b.writes?.acknowledged ?? 0);
  const operations = Math.min(runA.info.operations, runB.info.operations);
  const isSimulated = [runA, runB].every(({ info }) => info.simulated !== undefined);
  const medianLimits = MEDIAN_LIMITS[isSimulated ? 'simulated' : 'real'];
  // The writes that waited for the setup are among the slowest.
  const hasOwnTail = acknowledged >= TAIL_WRITES_MIN && runA.setup.length + runB.setup.length === 0;

  const differs: Record<Difference, boolean> = {
    'lost-writes': either(
      ({ violation }) => typeof violation === 'object' && violation.rule === NO_LOST_WRITES,
    ),
    violation: either(({ violation }) => typeof violation === 'object'),
    'no-leader': either((one) => one.hadNoLeader),
    'open-outage': either(({ outages }) => outages.open !== null),
    'long-wait': either((one, other) => hasLongWait(one) && waitsLonger(one.wait, other.wait)),
    'longest-outage': either((one, other) => isGraver(one.outages.longest, other.outages.longest, other)),
    'outage-sum': either((one, other) => isGraver(one.outages.sum, other.outages.sum, other)),
    unacknowledged: either((one, other) => failsMoreWrites(one.writes, other.writes)),
    wait: operations >= WRITES_MIN && either((one, other) => waitsLonger(one.wait, other.wait)),
    median:
      acknowledged >= WRITES_MIN &&
      either((one, other) => isSlower(one.writes?.p50, other.writes?.p50, medianLimits)),
    tail: hasOwnTail && either((one, other) => isSlower(one.writes?.p99, other.writes?.p99, TAIL_LIMITS)),
  };
  const difference = DIFFERENCES.find((kind) => differs[kind]);
  if (difference) return { kind: difference, a, b };
  if (either(({ writes }) => writes === null)) return { kind: 'unknown', a, b };
  if (acknowledged < WRITES_MIN) return { kind: 'few-writes', a, b };
  return { kind: either(({ writes }) => !writes?.p50) ? 'unknown' : 'none', a, b };
}

function toClientResult(run: CheckedRun): ClientResult {
  const { info, elections, clients, writes, forkNs } = run;
  // After a fork point, the time without a first leader is an outage, and a leader needs no new election.
  const showsElections = info.coverage.roles === 'full' && !info.isMissingEvents && forkNs === undefined;
  return {
    violation: findClientViolation(run),
    hadNoLeader:
      showsElections && getVocabulary(info.protocol, info.coverage).isLed && elections.length === 0,
    outages: measureOutages(run),
    wait: getLongestDowntimeMs(info, clients.longestWait) === 'unknown' ? null : clients.longestWait,
    writes,
  };
}

function findClientViolation({
  verdict,
  findings,
  writes,
  forkNs = 0,
}: CheckedRun): ClientResult['violation'] {
  const violated = listFindings(verdict, findings)
    .filter(({ atNs }) => atNs >= forkNs)
    .map(({ rule }) => rule);
  const lostWrites = verdict && countLostWrites(verdict.rules);
  // The rule is also violated if only some nodes lack a write, which the others still hold.
  const isHeld =
    lostWrites === null && verdict?.rules.find(({ id }) => id === NO_LOST_WRITES)?.lostWrites === 0;
  const rule = findGravestRule(
    violated.filter((id) => isSeenByClients(id) && !(isHeld && id === NO_LOST_WRITES)),
  );
  if (rule !== undefined) return { rule, lostWrites };
  return verdict === null || writes === null ? 'unknown' : 'none';
}

/**
 * A lower bound can show that an outage was longer than another, but never that it was shorter. An outage that is
 * shorter than a typical write of the other run is the lesser harm.
 */
function isGraver(one: OutageTime, other: OutageTime, { writes }: ClientResult): boolean {
  if (one.certainty === 'unknown' || other.certainty !== 'exact') return false;
  return one.ns > (writes?.p50?.ns ?? 0) && one.ns >= NOTABLE_RATIO * other.ns;
}

function failsMoreWrites(one: OperationMeasures | null, other: OperationMeasures | null): boolean {
  if (one === null || other === null || other.count < FEW_WRITES_MIN) return false;
  const expected = (one.count * other.unanswered) / other.count;
  return one.unanswered >= Math.max(NOTABLE_RATIO * expected, expected + FEW_WRITES_MIN);
}

/** True if the outages would understate what the clients saw. Summary then also gives their wait first. */
function hasLongWait({ wait, outages: { sum } }: ClientResult): boolean {
  return wait !== null && sum.certainty === 'exact' && isWaitMuchLonger(wait.waitedNs, sum.ns);
}

function waitsLonger(one: ClientWait | null, other: ClientWait | null): boolean {
  if (one === null || other === null || other.isOpen) return false;
  const [oneMs, otherMs] = [one.waitedNs / 1e6, other.waitedNs / 1e6];
  return oneMs >= NOTABLE_RATIO * otherMs && !isWaitLikeOutage(oneMs, otherMs);
}

function isSlower(
  one: Latency | null | undefined,
  other: Latency | null | undefined,
  { ratio, addedNs }: typeof TAIL_LIMITS,
): boolean {
  if (!one || !other || other.isLowerBound) return false;
  return one.ns >= Math.max(ratio * other.ns, other.ns + addedNs);
}
