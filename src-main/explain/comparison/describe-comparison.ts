/** Writes the sentence with which a comparison opens, and the notes that qualify it. */
import { NO_LOST_WRITES } from '../../checks/model/count-lost-writes.ts';
import { formatDuration } from '../../text/time-format.ts';
import { spellCount, uncapitalize } from '../../text/words.ts';
import type { Latency } from '../../trace/model/load/latency.ts';
import { getTotalDurationNs } from '../../trace/model/time-intervals.ts';
import { describeHarm } from '../findings/describe-harm.ts';
import { formatKnownTime } from '../summary/leaderless-time.ts';
import { capitalize, formatCount, formatList, pluralize } from '../wording/format.ts';
import type { ClientComparison, ClientResult } from './compare-clients.ts';
import type { ComparedRunResults } from './load-compared-run.ts';
import type { OutageTime } from './measure-outages.ts';
import { formatWait } from '../wording/client-wait.ts';
import { formatMeasuredTime } from '../../text/measured-time.ts';
import { toMeasuredTime } from '../../trace/model/load/client-meter.ts';

type Side = ClientResult & { readonly name: 'A' | 'B' };
type Sides = readonly [Side, Side];

/** Returns one sentence, such as `The outage lasted 291 ms in A and 1.52 s in B (344 writes in each run).` */
export function describeComparison({ kind, a, b }: ClientComparison): string {
  const sides: Sides = [
    { ...a, name: 'A' },
    { ...b, name: 'B' },
  ];
  const isCounted = kind === 'unacknowledged' || (kind === 'few-writes' && hasNoWrites(sides));
  const writes = isCounted ? '' : ` (${describeWriteCounts(sides)})`;
  return `${capitalize(describeDifference(kind, sides))}${writes}.`;
}

function describeDifference(kind: ClientComparison['kind'], sides: Sides): string {
  const withOutages = (clause: string): string => [clause, describeOutages(sides)].filter(Boolean).join('; ');
  switch (kind) {
    case 'lost-writes':
      return joinClauses(sides, hasLostWrites, describeLostWrites);
    case 'violation':
      return describeViolations(sides);
    case 'no-leader':
      return sides.every(({ hadNoLeader }) => hadNoLeader)
        ? 'neither run elected a leader'
        : joinClauses(sides, ({ hadNoLeader }) => hadNoLeader, describeAvailability);
    case 'open-outage':
      return joinClauses(sides, ({ outages }) => outages.open !== null, describeAvailability);
    case 'longest-outage':
      return describeOutages(sides);
    case 'outage-sum':
      return `outages added up to ${inEach(sides, ({ outages }) => formatTime(outages.sum))}`;
    case 'unacknowledged':
      return `clients got no acknowledgement for ${inEach(sides, ({ writes }) => `${formatCount(writes?.unanswered ?? 0)} of ${pluralize(writes?.count ?? 0, 'write')}`)}`;
    case 'long-wait':
      return withOutages(describeWaits(sides));
    case 'wait':
      return describeWaits(sides);
    case 'median':
      return describeMedians(sides);
    case 'tail':
      return `the slowest 1% of the writes took at least ${inEach(sides, ({ writes }) => formatDuration(writes?.p99?.ns ?? 0, 'down'))}`;
    case 'unknown':
      return withOutages('whether clients saw a difference is unknown');
    case 'few-writes':
      return withOutages(
        hasNoWrites(sides)
          ? 'neither run had writes to compare'
          : 'there are too few writes to show a difference for clients',
      );
    case 'none':
      return `clients saw no clear difference: ${describeOutages(sides) || describeMedians(sides)}`;
  }
}

/** Returns `1 s in A and 2 s in B`, or `1 s in each run`. */
function inEach([a, b]: Sides, format: (side: Side) => string): string {
  const [inA, inB] = [format(a), format(b)];
  return inA === inB ? `${inA} in each run` : `${inA} in A and ${inB} in B`;
}

/** Joins one clause about each run. The run that was harmed comes first. */
function joinClauses(
  [a, b]: Sides,
  isHarmed: (side: Side) => boolean,
  describe: (side: Side) => string,
): string {
  return (isHarmed(b) && !isHarmed(a) ? [b, a] : [a, b]).map(describe).join(', and ');
}

function hasLostWrites({ violation }: Side): boolean {
  return typeof violation === 'object' && violation.rule === NO_LOST_WRITES;
}

function describeLostWrites(side: Side): string {
  const { name, violation } = side;
  if (typeof violation === 'object' && hasLostWrites(side))
    return `${name} lost ${violation.lostWrites === null ? 'acknowledged writes' : pluralize(violation.lostWrites, 'acknowledged write')}`;
  // Some systems cannot be checked for lost writes, so this must not say that none was lost.
  return violation === 'unknown' ? `it is unknown whether ${name} lost any` : `no loss was found in ${name}`;
}

function describeViolations(sides: Sides): string {
  const [inA, inB] = sides.map(formatViolation);
  if (inA === inB) return `in both runs, ${inA}`;
  const describe = (side: Side): string => {
    const harm = formatViolation(side);
    if (harm !== undefined) return `in ${side.name}, ${harm}`;
    return side.violation === 'none'
      ? `the checks found nothing of this kind in ${side.name}`
      : `it is unknown whether this happened in ${side.name}`;
  };
  return joinClauses(sides, (side) => formatViolation(side) !== undefined, describe);
}

function formatViolation({ violation }: Side): string | undefined {
  if (typeof violation !== 'object') return undefined;
  const harm = describeHarm(violation.rule);
  return harm && uncapitalize(harm);
}

function describeAvailability({ name, hadNoLeader, outages: { count, longest, open } }: Side): string {
  if (hadNoLeader) return `${name} elected no leader`;
  if (open) return `${name} had an outage ${formatLength(open)} that did not end`;
  if (count === 0)
    return longest.certainty === 'exact'
      ? `${name} had no outage`
      : `it is unknown whether ${name} had an outage`;
  if (count === 1) return `${name} had an outage ${formatLength(longest)}`;
  return `the longest of ${spellCount(count, 'outage')} in ${name} lasted ${formatTime(longest)}`;
}

function formatIfKnown({ ns, certainty, isOpen = false }: OutageTime): string | undefined {
  return formatKnownTime({ ns, certainty: isOpen ? 'exact' : certainty, isOpen, unseenNs: 0 });
}

function formatLength(time: OutageTime): string {
  return `of ${formatIfKnown(time) ?? 'unknown length'}`;
}

/** Empty if neither run shows an outage. */
function describeOutages(sides: Sides): string {
  const counts = sides.map(({ outages }) => outages.count);
  if (counts.every((count) => count === 0)) return '';
  if (counts.includes(0)) return joinClauses(sides, ({ outages }) => outages.count > 0, describeAvailability);
  const subject = counts.every((count) => count === 1) ? 'the outage' : 'the longest outage';
  return `${subject} lasted ${inEach(sides, ({ outages }) => formatTime(outages.longest))}`;
}

function formatTime(time: OutageTime): string {
  return formatIfKnown(time) ?? 'an unknown time';
}

function describeWaits(sides: Sides): string {
  return `the longest wait was ${inEach(sides, ({ wait }) => formatWait(wait ?? { waitedNs: 0, isOpen: false }))}`;
}

function describeMedians(sides: Sides): string {
  return `a typical write took ${inEach(sides, ({ writes }) => formatLatency(writes?.p50))}`;
}

function formatLatency(latency: Latency | null | undefined): string {
  if (!latency) return formatTime({ ns: 0, certainty: 'unknown' });
  return formatTime({ ns: latency.ns, certainty: latency.isLowerBound ? 'at-least' : 'exact' });
}

function hasNoWrites(sides: Sides): boolean {
  return sides.every(({ writes }) => writes?.count === 0);
}

function describeWriteCounts(sides: Sides): string {
  if (sides.every(({ writes }) => writes === null)) return 'neither run has a full record of its writes';
  const hasUnanswered = sides.some(({ writes }) => writes?.unanswered);
  return inEach(sides, ({ writes }) => {
    if (writes === null) return 'an unknown number of writes';
    if (writes.count === 0) return 'no writes';
    const sent = pluralize(writes.count, 'write');
    return hasUnanswered ? `${formatCount(writes.acknowledged)} of ${sent} acknowledged` : sent;
  });
}

/** Returns the sentences that say what the comparison leaves out, and how far to trust it. */
export function listComparisonNotes(a: ComparedRunResults, b: ComparedRunResults): string[] {
  const runs = [
    { ...a, name: 'A' },
    { ...b, name: 'B' },
  ];
  const setup = runs.flatMap(({ name, setup }) =>
    setup.length === 0 ? [] : `${formatDuration(getTotalDurationNs(setup))} in ${name}`,
  );
  const ranges = runs.flatMap(({ name, info }) =>
    info.groups ? `range ${info.groups.selected} of ${name}` : [],
  );
  return [
    ...runs
      .filter(({ info }) => info.status === 'recording')
      .map(
        ({ name, info }) =>
          `${name} is still running, and only its first ${formatDuration(info.durationNs)} count.`,
      ),
    ...(ranges.length > 0 ? [`These results cover only ${formatList(ranges)}.`] : []),
    ...(setup.length > 0 ? [`Setting up the leader took ${formatList(setup)}, which is not counted.`] : []),
    ...runs.map(
      ({ name, clients, forkNs }) =>
        `Measured in ${name}: ${formatMeasuredTime({ ...toMeasuredTime(clients), ...(forkNs !== undefined && { opening: 'fork' }) })}.`,
    ),
    'Single runs also differ by chance.',
  ];
}
