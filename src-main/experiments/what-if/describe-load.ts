/** Says what the lab's own clients add to the write latency of a setting. */
import { pluralize } from '../../text/words.ts';
import {
  adviseOnOverload,
  describeQueueAtEnd,
  formatLatencyParts,
  formatOverloadTitle,
} from '../../trace/wording/describe-load.ts';
import { findOverload, summarizeLatencyParts } from '../measures/summarize-load.ts';
import type { Sample } from './samples.ts';

/** Returns undefined if every run sustained its load. */
export function describeOverload({ trials }: Sample): string | undefined {
  const overload = findOverload(trials);
  return (
    overload &&
    `${formatOverloadTitle(overload.backlog)} in ${overload.trials} of ${pluralize(trials.length, 'run')}, so their latency is only a lower bound.`
  );
}

/** Returns the sentences about the runs without a change. */
export function describeBaselineLoad(baseline: Sample): string[] {
  const { trials } = baseline;
  const backlog = findOverload(trials)?.backlog;
  const parts = summarizeLatencyParts(trials, 'commitLatencyP99').latencyParts;
  return [
    backlog &&
      `${describeOverload(baseline)} In a typical one, ${describeQueueAtEnd(backlog)} ${adviseOnOverload(backlog, trials[0]?.noise === null)}`,
    parts && `The latency has two parts: ${formatLatencyParts(parts.queuedMs, parts.answerMs)}.`,
  ].filter((sentence) => sentence !== undefined);
}
