/** The warnings, assumptions and model error of a plan, as sentences. */
import { formatInteger, formatMeasurement } from '../../text/amounts.ts';
import { formatEstimatedDuration, formatMilliseconds } from '../../text/time-format.ts';
import { formatList, pluralize } from '../../text/words.ts';
import type { ModelError } from '../calibration/model-errors.ts';
import type { PlanModelError, PlanRow } from '../model/plan.ts';
import { PLAN_SYSTEM_NAMES, type PlanSystem } from '../model/plan-request.ts';
import { WRITES_MEASURED, WRITES_PER_SECOND } from './experiment-files.ts';
import type { PlanInputs } from './inputs.ts';
import { listLayoutWarnings } from './layout-advice.ts';
import { countMembers, getLongestRoundTripMs, type Layout } from './layouts.ts';
import { FAST_FSYNC_MS, getMeasuredRange } from './model-range.ts';
import { WITHIN_ZONE_MS } from './network.ts';
import { countFewestFsyncs, isShortScrape, MONTH_SECONDS, WRITE_STALL_MS } from './stalls.ts';
import { SYNCS_PER_COMMIT, SYNC_SOURCES } from './syncs.ts';
import { getRealSystem, getTimeoutMs } from './timers.ts';
import { listExceededLimits } from './vendor-limits.ts';

export function listWarnings(inputs: PlanInputs, given: Layout): string[] {
  const { request, roundTrips, scraped, histogram, slowFsyncMs, fsyncsPerSecond } = inputs;
  const cluster = {
    members: countMembers(given),
    roundTripMs: getLongestRoundTripMs(given, roundTrips),
    slowFsyncMs,
  };
  const warnings = [...listExceededLimits(request.system, cluster), ...listLayoutWarnings(given)];
  if (request.system === 'etcd' && !request.timers?.length)
    warnings.push("k3s and RKE2 do not use etcd's defaults. For them, give your timers: --timers 500ms/5s.");
  if (request.system === 'consul')
    warnings.push(
      'The times are for Consul 1.20 or later. Earlier versions have no PreVote, and Consul 1.7.3 took about 1.5 times as long to fail over.',
    );
  if (request.system === 'consul' && request.fsync !== undefined)
    warnings.push(
      'The plan is for the WAL log store. A server that was upgraded from before Consul 1.20 keeps BoltDB, which syncs twice per append, so its writes are slower.',
    );
  if (scraped !== undefined)
    warnings.push(
      `The round trip of ${formatMilliseconds(scraped.ms)} is a rough estimate from the scrape, because half of etcd's probes also open a connection. Measure it with ping, and give that time.`,
    );
  for (const timers of request.timers ?? [])
    if ('electionMs' in timers && getTimeoutMs(timers) !== timers.electionMs && getTimeoutMs(timers) > 0)
      warnings.push(
        `etcd counts the election timeout in whole heartbeat intervals, so ${timers.electionMs} ms acts as ${getTimeoutMs(timers)} ms.`,
      );
  if (histogram === undefined) return warnings;
  if (request.fsyncsPerSecond === undefined)
    warnings.push(
      `The monthly figures assume ${fsyncsPerSecond} fsyncs per second on the leader, and grow in proportion to the real rate.`,
    );
  const fewest = countFewestFsyncs(histogram);
  if (isShortScrape(histogram, fsyncsPerSecond))
    warnings.push(
      `The scrape of one node has only ${pluralize(fewest, 'fsync')}, or ${formatEstimatedDuration((fewest / fsyncsPerSecond) * 1e9, 'up')} at this rate, and can miss rare stalls. Scrape a node that has run for days.`,
    );
  return warnings;
}

export function listAssumptions(inputs: PlanInputs, rows: readonly PlanRow[]): string[] {
  const { request } = inputs;
  const trials = rows.map((row) => row.trials).filter((count) => count > 0);
  const clients = request.clientsIn === undefined ? "the leader's zone" : `zone ${request.clientsIn}`;
  return [
    `Failover is the time from the crash of a leader that serves ${WRITES_PER_SECOND} writes per second until a new leader commits. Each node is equally likely to be that leader. Clients need additional time to find the new leader${request.system === 'vault' ? ', and Vault to become active' : ''}.`,
    ...(trials.length === 0 ? [] : [describeTrials(Math.min(...trials))]),
    `Write latency is the median of ${WRITES_MEASURED} simulated writes that one client in ${clients} sends directly to the leader, one after another. It excludes queueing and processing time.`,
    describeNetwork(inputs),
    describeDisk(inputs),
    describeSyncs(inputs),
    ...describeStalls(inputs),
    `${request.system === 'etcd' ? 'PreVote is on, as it is by default from etcd 3.5' : 'The version of hashicorp/raft is 1.7 or later, which has PreVote'}. CPU starvation, packet loss and jitter are not counted.`,
  ];
}

function describeTrials(trials: number): string {
  const slower = Math.floor(trials / 100);
  const tail =
    slower === 0
      ? 'A p99 needs at least 100.'
      : `Only ${pluralize(slower, 'of them is', 'of them are')} slower than its p99, which is therefore a rough estimate.`;
  return `Each row has at least ${pluralize(trials, 'simulated crash', 'simulated crashes')}. ${tail}`;
}

function describeNetwork({ scraped, assumedWithin }: PlanInputs): string {
  const sentences = ['Round-trip times are constant.'];
  if (scraped !== undefined)
    sentences.push(
      `The time for ${scraped.between.join('-')}, ${formatMilliseconds(scraped.ms)}, is that of the most distant peer in the scrape.`,
    );
  if (assumedWithin.length > 0)
    sentences.push(
      `Within ${formatList(assumedWithin)}, a round trip is assumed to take ${WITHIN_ZONE_MS} ms.`,
    );
  return sentences.join(' ');
}

function describeDisk({ request, disk, fsyncMs }: PlanInputs): string {
  const time = formatMilliseconds(fsyncMs);
  if (typeof disk === 'number')
    return `Every simulated fsync ${request.fsync === undefined ? 'is assumed to take' : 'takes'} ${time}.`;
  const sources =
    disk.sources.length === 1 ? '' : ` in ${disk.sources.length} histograms, which were added up`;
  return `Every simulated disk behaves like the scrape's ${pluralize(disk.count, 'fsync')}${sources}. Their median is about ${time}.`;
}

function describeSyncs({ request: { system }, syncs }: PlanInputs): string {
  const counts = `An append takes ${pluralize(syncs.perAppend, 'fsync')} and a vote takes ${syncs.perVote}, ${SYNC_SOURCES[system]}.`;
  const database = `${SYNCS_PER_COMMIT} fsyncs of the database, which the plan adds to the simulated latency`;
  if (system === 'etcd')
    return `${counts} A write that closely follows another can also wait for ${database}.`;
  if (system === 'consul') return counts;
  return `${counts} The WAL log store was not traced.${system === 'vault' ? ` A write also waits for ${database}.` : ''}`;
}

function describeStalls({ request, histogram, fsyncsPerSecond }: PlanInputs): string[] {
  const month = `${MONTH_SECONDS / 86_400} days at ${pluralize(fsyncsPerSecond, 'fsync')} per second on the worst disk`;
  if (request.system !== 'etcd')
    return [
      'The heartbeats of hashicorp/raft do not wait for the disk, so a slow fsync stalls writes but causes no election.',
      histogram === undefined
        ? 'The time for which writes stall is unknown without a histogram of the fsyncs.'
        : `Stalled time is the time that the leader spends in fsyncs longer than ${WRITE_STALL_MS / 1000} s, in ${month}. It has no upper bound if the scrape does not show how long the longest stalls are.`,
    ];
  if (histogram === undefined)
    return [
      "Needless elections are unknown without a scrape, because they depend on the rarest fsyncs. A stall of the leader's disk causes none if it is shorter than the election timeout minus one heartbeat interval, and always one if it lasts twice the timeout.",
    ];
  return [
    `Needless elections are computed for ${month}, with each fsync at the lower and then the upper edge of its bucket. The upper bound allows for at least 3 stalls that the scrape could have missed.`,
    'Stalls are independent, and each causes at most one election. etcd draws a new timeout only when the term or role changes, so repeated stalls of less than twice the timeout can cause fewer.',
  ];
}

const QUANTITY_NAMES: Readonly<Record<ModelError['quantity'], string>> = {
  election: 'election time',
  failover: 'failover time',
  write: 'write latency',
  stall: 'share of stalls with an election',
};

/** @param errors The comparisons of the system that {@link getRealSystem} returns. */
export function describeModelError(system: PlanSystem, errors: readonly ModelError[]): PlanModelError {
  const measuredOn = getRealSystem(system);
  const name = PLAN_SYSTEM_NAMES[measuredOn];
  const measured: string[] = [];
  const missing: string[] = [];
  for (const [quantity, words] of Object.entries(QUANTITY_NAMES)) {
    const own = errors.filter((error) => error.quantity === quantity);
    if (own.length === 0) missing.push(`the ${words}`);
    for (const [unit, some] of Map.groupBy(own, getErrorUnit)) {
      const sizes = some.map(({ error, simulated, real }) =>
        Math.abs(unit === ' ms' ? simulated - real : error),
      );
      const where = some.every(({ conditions }) => conditions.fsyncMs > FAST_FSYNC_MS)
        ? ' on slow disks'
        : '';
      measured.push(
        `the ${words}${where} was off by at most ${Math.ceil(Math.max(...sizes))}${unit} (${pluralize(sizes.length, 'comparison')})`,
      );
    }
  }
  const versions = formatList([...new Set(errors.map(({ version }) => version))]);
  const summary = [
    system === 'vault' &&
      'Vault was not measured. This is the error for Nomad, which uses the same Raft library.',
    measured.length > 0 && `Against real ${name} ${versions}, ${formatList(measured)}.`,
    missing.length > 0 && `Not compared with real ${name}: ${formatList(missing)}.`,
    measured.length > 0 && 'The times are medians; p99 was not compared.',
  ];
  return {
    measuredOn,
    range: getMeasuredRange(errors.map(({ conditions }) => conditions)),
    summary: summary.filter(Boolean).join(' '),
    comparisons: errors.map(describeComparison),
  };
}

/** Processing adds a constant time to a write, so on a fast disk a percentage would not carry over to another network. */
function getErrorUnit({ quantity, conditions }: ModelError): string {
  if (quantity === 'stall') return ' percentage points';
  return quantity === 'write' && conditions.fsyncMs <= FAST_FSYNC_MS ? ' ms' : '%';
}

function describeComparison({ quantity, setting, simulated, real, realTrials }: ModelError): string {
  const format = (value: number): string =>
    quantity === 'stall' ? `${formatInteger(value)}%` : `${formatMeasurement(value)} ms`;
  return `The ${QUANTITY_NAMES[quantity]} (${setting}) was ${format(simulated)} in the simulation, and ${format(real)} in ${pluralize(realTrials, 'real trial')}.`;
}
