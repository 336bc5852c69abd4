/** Says what the lab's own clients added to an experiment: a load that they did not sustain, and their queue. */
import { formatInteger } from '../../text/amounts.ts';
import { capitalize, pluralize } from '../../text/words.ts';
import {
  adviseOnOverload,
  describeQueueAtEnd,
  formatLatencyParts,
  formatOverloadTitle,
} from '../../trace/wording/describe-load.ts';
import { mean } from '../statistics/quantiles.ts';
import type { Overload } from '../measures/summarize-load.ts';
import { describeTrials } from './describe-incomplete.ts';
import { describePlaces } from './describe-places.ts';
import { describeRateSweeps, findRateSweeps, type RateSweep } from './describe-rate-sweeps.ts';
import type { MeasureWording } from './measure-wording.ts';
import type { Row } from './rows.ts';

type OverloadedRow = Row & { readonly overload: Overload };

/** If twice as many clients raise the rate by less than this factor, they were not the limit. */
const SIMILAR_RATE_MAX = 1.2;

/** The clients are not the limit if, at the latency of a sustained load, they could send this many times the rate. */
const SPARE_CLIENTS_FACTOR = 2;

/**
 * Returns the finding, the numbers of its worst row, and then the advice. Empty if every trial kept up.
 *
 * @param latency Set if the medians of the rows are median latencies.
 */
export function describeOverloads(
  all: readonly Row[],
  isSimulated: boolean,
  latency?: MeasureWording,
): string[] {
  const rows = all.filter((row): row is OverloadedRow => row.overload !== undefined);
  const getSentShare = ({ overload: { backlog } }: OverloadedRow): number => backlog.sent / backlog.due;
  const [worst] = rows.toSorted((a, b) => getSentShare(a) - getSentShare(b));
  if (worst === undefined) return [];
  const { backlog } = worst.overload;
  const sweeps = findRateSweeps(all);
  if (latency && sweeps.length > 0 && sweeps.every(hasSpareClients))
    return describeRateSweeps(
      sweeps,
      latency,
      `The cluster ${isSimulated ? '' : 'or this machine '}is the limit.`,
    );
  const findings = sweeps.length > 0 ? describeRateSweeps(sweeps, latency) : [describeRows(rows, worst)];
  const where = rows.length > 1 || sweeps.length > 0 ? `trial ${describePlaces([worst])}` : 'trial';
  const subject = `In a typical ${where}${worst.overload.trials < worst.trials ? ' that fell behind' : ''}`;
  return [
    ...findings,
    `${subject}, ${describeQueueAtEnd(backlog)}`,
    describeMoreClients(all, worst) ?? adviseOnOverload(backlog, isSimulated),
  ];
}

/** If such clients are all busy, the latency has risen with their number, so more of them would only raise it further. */
function hasSpareClients({ sustained, overloaded }: RateSweep): boolean {
  const backlog = overloaded?.overload?.backlog;
  if (backlog === undefined) return true;
  const possiblePerSecond = (1_000 * backlog.clients) / (sustained?.median ?? Infinity);
  const isOneKind = backlog.readShare === 0 || backlog.readShare === 1;
  return (
    backlog.trend === 'saturated' &&
    isOneKind &&
    possiblePerSecond >= SPARE_CLIENTS_FACTOR * backlog.perSecond
  );
}

/** Answers from the grid whether more clients help, if it has a row that differs only by having more. */
function describeMoreClients(all: readonly Row[], worst: OverloadedRow): string | undefined {
  const { clients, trend } = worst.overload.backlog;
  const [parameter = ''] = Object.entries(worst.labels).find(([, label]) => label === clients) ?? [];
  const siblings = all
    .filter(({ labels }) =>
      Object.keys(labels).every((name) => name === parameter || labels[name] === worst.labels[name]),
    )
    .sort((a, b) => Number(a.labels[parameter]) - Number(b.labels[parameter]));
  const isOfClients = ({ labels, overload }: Row): boolean =>
    !overload || overload.backlog.clients === labels[parameter];
  if (trend !== 'saturated' || siblings.length < 2 || !siblings.every(isOfClients)) return undefined;
  const enough = siblings.find(({ labels, overload }) => !overload && Number(labels[parameter]) > clients);
  if (enough) return `The load was sustained ${describePlaces([enough])}.`;
  const backlogs = siblings.flatMap(({ overload }) => overload?.backlog ?? []);
  const most = backlogs.pop();
  const [best] = backlogs.sort((a, b) => b.reachedPerSecond - a.reachedPerSecond);
  if (!best || !most || most.clients < 2 * best.clients) return undefined;
  return most.reachedPerSecond > SIMILAR_RATE_MAX * best.reachedPerSecond
    ? undefined
    : `${most.clients} clients were not clearly faster than ${best.clients}, so the number of clients is not the limit.`;
}

function describeRows(rows: readonly OverloadedRow[], worst: OverloadedRow): string {
  const { backlog } = worst.overload;
  const isOneRate = rows.every(({ overload }) => overload.backlog.perSecond === backlog.perSecond);
  const overloaded = rows.reduce((sum, { overload }) => sum + overload.trials, 0);
  const trials = rows.reduce((sum, row) => sum + row.trials, 0);
  const places = describePlaces(rows);
  const parts = [
    isOneRate
      ? formatOverloadTitle({
          ...backlog,
          readShare: mean(rows.map(({ overload }) => overload.backlog.readShare)),
        })
      : 'The load was not sustained',
    overloaded < trials && `in ${formatInteger(overloaded)} of ${pluralize(trials, 'trial')}`,
    places,
  ];
  return `${parts.filter(Boolean).join(' ')}.`;
}

/** Empty unless a few trials of a row fell behind their rate. */
export function describeDoubtfulLoads(rows: readonly Row[]): string {
  return describeTrials(
    rows,
    ({ behind }) => behind,
    'ended with a queue of operations, and only a longer trial can show whether that load is sustained',
  );
}

/** Describes the queues that were no overload: the longest that was draining, and the first that was rising. */
export function describeUndrainedQueues(all: readonly Row[]): string {
  const rows = all
    .flatMap((row) => (row.backlog ? { ...row, backlog: row.backlog } : []))
    .sort((a, b) => a.backlog.sent / a.backlog.due - b.backlog.sent / b.backlog.due);
  return ['draining', 'rising']
    .flatMap((trend) => rows.find(({ backlog }) => backlog.trend === trend) ?? [])
    .map(
      (row) => `${`In a typical trial ${describePlaces([row])}`.trim()}, ${describeQueueAtEnd(row.backlog)}`,
    )
    .join(' ');
}

/** Gives the two parts of the latency with the longest queue. Empty if no queue is material. */
export function describeQueues(all: readonly Row[], words: MeasureWording): string {
  // A sweep of the rate expects its highest rates to queue, and has already said so.
  const expected = findRateSweeps(all).flatMap(({ rows }) => rows.filter(({ overload }) => overload));
  const rows = all.flatMap((row) =>
    row.latencyParts && !expected.includes(row) ? { ...row, ...row.latencyParts } : [],
  );
  const [worst, ...others] = rows.sort((a, b) => b.queuedMs - a.queuedMs);
  if (worst === undefined) return '';
  const place = describePlaces([worst]);
  const also = others.length > 0 ? ` Clients also queued ${describePlaces(others)}.` : '';
  return `${place ? `${capitalize(place)}, the` : 'The'} ${words.noun} has two parts: ${formatLatencyParts(worst.queuedMs, worst.answerMs)}.${also}`;
}
