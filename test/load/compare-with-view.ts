/** Compares the values of a trial with what the Latency view says about its trace. */
import { formatDuration, type TraceQueryFunction } from '../../src-main/api/index.ts';
import { readBacklog } from '../../src-main/experiments/measures/load-values.ts';
import type { TrialResult } from '../../src-main/experiments/trials/trial.ts';
import { loadWritesAnswer } from '../../src-main/explain/slowdowns/load-writes-answer.ts';
import { isOverload } from '../../src-main/trace/model/load/backlog.ts';
import { isQueueMaterial, type Latency } from '../../src-main/trace/model/load/latency-sample.ts';
import { formatLatencyParts } from '../../src-main/trace/wording/describe-load.ts';
import type { Comparisons } from '../twins/twin.ts';

const MS_PER_UNIT: Record<string, number> = { µs: 0.001, ms: 1, s: 1_000 };
const TYPICAL =
  /(?:typical write (?:took|in)|only write took|slow writes .*?instead of) (?:at least )?([\d.]+)\s(µs|ms|s)/g;

/** @param readings They must include `commitLatency` and `commitLatencyP99`. */
export async function compareWithLatencyView(
  readings: TrialResult['readings'],
  ask: TraceQueryFunction,
  comparisons: Comparisons,
): Promise<void> {
  const { whole, sinceLastFault, backlog: ofView } = await ask('writeLatency', {});
  const { p50, p99, isSampled, slowest } = sinceLastFault ?? whole;
  const toValue = (one: Latency | null) =>
    one && (one.isLowerBound ? { atLeast: one.ns / 1e6 } : one.ns / 1e6);
  const { commitLatency: median, commitLatencyP99, commitLatencyQueued, commitLatencyAnswer } = readings;
  if (!isSampled) comparisons.equal('trial, query', [median, commitLatencyP99], [p50, p99].map(toValue));

  const backlog = readBacklog(readings);
  const { headline, sentence, fates } = await loadWritesAnswer(ask);
  const text = `${headline}. ${sentence}`;
  if (backlog) comparisons.equal('backlog of trial, query', backlog, (await ask('backlog', {})).backlog);
  if (backlog) comparisons.equal('backlog of trial, view', backlog, ofView);
  if (isOverload(backlog))
    comparisons.assert('the view opens with the overload', /not sustained$/.test(headline), text);
  // A few writes are listed, and have no typical latency.
  if (fates || median === null || median === undefined || slowest === null) return;

  // The last typical latency that the view states is that of the trial's window.
  const ms = typeof median === 'number' ? median : median.atLeast;
  const [, number, unit = ''] = [...text.matchAll(TYPICAL)].at(-1) ?? [];
  const isShown = Math.abs((Number(number) * (MS_PER_UNIT[unit] ?? NaN)) / ms - 1) < 0.06;
  comparisons.assert(
    `the view states ${formatDuration(ms * 1e6)}`,
    isShown || (ms >= 60_000 && !isSampled),
    text,
  );
  const [queuedMs, answerMs] = [Number(commitLatencyQueued), Number(commitLatencyAnswer)];
  if (!isSampled && isQueueMaterial(queuedMs, ms))
    comparisons.assert(
      'the view states both parts',
      text.includes(formatLatencyParts(queuedMs, answerMs)),
      text,
    );
}
