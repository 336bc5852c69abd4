/** Generates a variant of the built-in election timeout experiment with ranges that the user chose. */
import { parseDocument, isScalar, visit, type Document } from 'yaml';
import { allowForElection } from '../../control/command-deadline.ts';
import { parseDuration } from '../../text/parse-duration.ts';
import {
  getSharedHeartbeatMs,
  TIMEOUT_COMPARISON_TRIALS,
  type ElectionTimeoutRange,
} from '../model/results.ts';
import { readText } from '../../scenarios/text-file.ts';
import { getBuiltInExperimentPath } from './experiment.ts';

/** The built-in experiment that is used as the template. */
export const TEMPLATE_EXPERIMENT_NAME = 'election-latency';

/** Returns the name and text of an experiment file that compares the ranges. */
export function buildTimeoutExperiment(ranges: readonly ElectionTimeoutRange[]): {
  readonly file: string;
  readonly text: string;
} {
  const names = ranges.map(({ minMs, maxMs }) => `${minMs}-${maxMs}`);
  const heartbeatMs = getSharedHeartbeatMs(ranges);
  const document = parseDocument(readText(getBuiltInExperimentPath(TEMPLATE_EXPERIMENT_NAME)));
  document.commentBefore = null;
  document.set('title', `Election timeouts of ${names.join(' and ')} ms, heartbeat ${heartbeatMs} ms`);
  document.set(
    'description',
    `How long a five-node cluster has no working leader after its leader crashes, with election timeouts of ${names.join(' and ')} ms. The heartbeat interval is ${heartbeatMs} ms with every range. A follower's timeout starts at the last heartbeat, so an election can begin up to that much sooner after the crash. ${setUpOf(document.get('description'))}`,
  );
  document.set('grid', {
    range: Object.fromEntries(ranges.map((range, at) => [names[at], timersOf(range, heartbeatMs)])),
  });
  extendWaits(document, Math.max(...ranges.map(({ maxMs }) => maxMs)));
  document.set('trials', TIMEOUT_COMPARISON_TRIALS);
  // The `published` and `onlySimulated` fields refer to the template's own timeout ranges, so they do not
  // apply to the user's ranges.
  for (const field of ['published', 'onlySimulated']) document.delete(field);
  return { file: `timeouts-${names.join('-and-')}.yaml`, text: document.toString({ lineWidth: 0 }) };
}

/** The template's time limits suit its own ranges. A trial must not end before the user's timers can fire. */
function extendWaits(document: Document, max: number): void {
  visit(document, {
    Pair(_, { key, value }) {
      if (String(key) !== 'within' || !isScalar(value)) return;
      const usualMs = parseDuration(String(value)) ?? 0;
      value.value = `${allowForElection(usualMs, { electionTimeoutMs: { min: 0, max } }) / 1000}s`;
    },
  });
}

/**
 * Returns the template's description without its first and last sentences, which are specific to the built-in
 * ranges and their published curves.
 */
function setUpOf(description: unknown): string {
  return String(description)
    .trim()
    .split(/(?<=\.)\s+(?=[A-Z])/)
    .slice(1, -1)
    .join(' ');
}

/** The leader crashes at a random time between two heartbeats. */
function timersOf({ minMs, maxMs }: ElectionTimeoutRange, heartbeatMs: number): object {
  return {
    timers: { electionTimeoutMs: { min: minMs, max: maxMs }, heartbeatMs },
    crash: `${2 * heartbeatMs}ms to ${3 * heartbeatMs}ms`,
  };
}
