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
import type { Overload } from '../measures/summarize-load.ts';
import { describePlaces } from './describe-places.ts';
import type { MeasureWording } from './measure-wording.ts';
import type { Row } from './rows.ts';

type OverloadedRow = Row & { readonly overload: Overload };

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
    adviseOnOverload(backlog, isSimulated),
  ];
}

function describeRows(rows: readonly OverloadedRow[], worst: OverloadedRow): string {
  const { backlog } = worst.overload;
  const isOneRate = rows.every(({ overload }) => overload.backlog.perSecond === backlog.perSecond);
  const overloaded = rows.reduce((sum, { overload }) => sum + overload.trials, 0);
  const trials = rows.reduce((sum, row) => sum + row.trials, 0);
  const places = describePlaces(rows);
  const parts = [
    isOneRate ? formatOverloadTitle(backlog) : 'The load was not sustained',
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

/** Gives the two parts of the latency with the longest queue. Empty if no queue is material. */
export function describeQueues(all: readonly Row[], words: MeasureWording): string {
  const rows = all.flatMap((row) => (row.latencyParts ? { ...row, ...row.latencyParts } : []));
  const [worst, ...others] = rows.sort((a, b) => b.queuedMs - a.queuedMs);
  if (worst === undefined) return '';
  const place = describePlaces([worst]);
  const also = others.length > 0 ? ` Clients also queued with ${describePlaces(others)}.` : '';
  return `${place ? `With ${place}, the` : 'The'} ${words.noun} has two parts: ${formatLatencyParts(worst.queuedMs, worst.answerMs)}.${also}`;
}
