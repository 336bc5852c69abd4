/** Says what the lab's own clients added to an experiment: a load that they did not sustain, and their queue. */
import { formatExactNumber, formatInteger } from '../../text/amounts.ts';
import { pluralize } from '../../text/words.ts';
import {
  adviseOnOverload,
  describeUnsent,
  formatLatencyParts,
  formatLoad,
  formatOverloadTitle,
  formatReachedRate,
} from '../../trace/wording/describe-load.ts';
import { mean } from '../statistics/quantiles.ts';
import type { Overload } from '../measures/summarize-load.ts';
import { describePlaces } from './describe-places.ts';
import type { MeasureWording } from './measure-wording.ts';
import type { Row } from './rows.ts';

type OverloadedRow = Row & { readonly overload: Overload };

/** If twice as many clients raise the rate by less than this factor, they were not the limit. */
const SIMILAR_RATE_MAX = 1.2;

/** Returns the finding with the numbers of its worst row, and then the advice. Empty if every trial kept up. */
export function describeOverloads(all: readonly Row[], isSimulated: boolean): string[] {
  const rows = all.filter((row): row is OverloadedRow => row.overload !== undefined);
  const getSentShare = ({ overload: { backlog } }: OverloadedRow): number => backlog.sent / backlog.due;
  const [worst] = rows.toSorted((a, b) => getSentShare(a) - getSentShare(b));
  if (worst === undefined) return [];
  const { backlog } = worst.overload;
  const where = rows.length > 1 ? `trial with ${describePlaces([worst])}` : 'trial';
  const subject = worst.overload.trials < worst.trials ? `In such a ${where}` : `In a typical ${where}`;
  return [
    `${describeRateSweep(all, rows) ?? describeRows(rows, worst)} ${subject}, ${describeUnsent(backlog)}`,
    describeMoreClients(all, worst) ?? adviseOnOverload(backlog, isSimulated),
  ];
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
  if (enough) return `The load was sustained with ${describePlaces([enough])}.`;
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
    places && `with ${places}`,
  ];
  return `${parts.filter(Boolean).join(' ')}.`;
}

/** Names the limit if the rate is the only parameter, and every lower rate was sustained. */
function describeRateSweep(all: readonly Row[], rows: readonly OverloadedRow[]): string | undefined {
  const rates = all.flatMap(({ perSecond }) => perSecond ?? []);
  const sustained = Math.max(...all.flatMap(({ overload, perSecond = 0 }) => (overload ? [] : perSecond)));
  const [lowest] = rows.toSorted((a, b) => a.overload.backlog.perSecond - b.overload.backlog.perSecond);
  const isSweep = new Set(rates).size === all.length && Object.keys(all[0]?.labels ?? {}).length === 1;
  if (!isSweep || lowest === undefined || rows.length === all.length) return undefined;
  const { backlog, trials } = lowest.overload;
  if (backlog.perSecond < sustained || trials < lowest.trials) return undefined;
  const reached = Math.max(sustained, ...rows.map(({ overload }) => overload.backlog.reachedPerSecond));
  return `A load of ${formatLoad({ ...backlog, perSecond: sustained })} was sustained, and ${formatExactNumber(backlog.perSecond)} was not. The highest rate reached was ${formatReachedRate(reached)}.`;
}

/** Counts the unsent operations of the row whose draining queue was longest at the end. Empty if there is none. */
export function describeUndrainedQueues(all: readonly Row[]): string {
  const rows = all.flatMap((row) =>
    row.backlog?.trend === 'draining' ? { ...row, backlog: row.backlog } : [],
  );
  const [worst] = rows.sort((a, b) => a.backlog.sent / a.backlog.due - b.backlog.sent / b.backlog.due);
  const place = worst && describePlaces([worst]);
  return worst ? `In a typical trial${place && ` with ${place}`}, ${describeUnsent(worst.backlog)}` : '';
}

/** Gives the two parts of the latency with the longest queue. Empty if no queue is material. */
export function describeQueues(all: readonly Row[], words: MeasureWording): string {
  const rows = all.flatMap((row) => (row.latencyParts ? { ...row, ...row.latencyParts } : []));
  const [worst, ...others] = rows.sort((a, b) => b.queuedMs - a.queuedMs);
  if (worst === undefined) return '';
  const place = describePlaces([worst]);
  const also = others.length > 0 ? ` Clients also queued with ${describePlaces(others)}.` : '';
  return `${place ? `With ${place}, the` : 'The'} ${words.noun} has two parts: ${formatLatencyParts(worst.queuedMs, worst.answerMs)}.${also}`;
}
