/** The time in a recorded run from which a new run starts, shared by both methods of forking. */
import type { ActionsSince } from '../../trace/model/actions/match-actions.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import { describeUnrepeated } from '../../trace/wording/describe-unrepeated.ts';
import type { RunActions } from '../../trace/model/actions/run-actions.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import { formatTimestamp } from '../../text/time-format.ts';

const REMAINING_MS_MIN = 2_000;

/** Identifies where a fork starts: a recorded run and a time within it. */
export interface ForkPoint {
  readonly traceFile: string;
  readonly info: TraceInfo;
  readonly atNs: number;
  readonly actions: RunActions;
  /** True if the cluster could commit at that time. */
  readonly wasServing: boolean;
}

/** The requested fork is invalid or impossible. The message explains why. */
export class ForkRejectedError extends Error {}

/** Returns the default title of a forked run. The suffix of an earlier fork is replaced, not repeated. */
export function getDefaultForkTitle({ info, atNs }: ForkPoint): string {
  const first = info.title.replace(
    /, (?:forked at (?:\d+ (?:h|min) )*[\d:]+\.\d{3}(?: s)?|from \d+\.\d{3} s on)$/,
    '',
  );
  return `${first.slice(0, 90)}, forked at ${formatTimestamp(atNs, 3)}`;
}

/** Returns how long a fork runs by default: as long as its original still did. */
export function getRemainingMs({ info, atNs }: ForkPoint): number {
  return Math.max(REMAINING_MS_MIN, Math.round(((info.lastStepNs ?? info.durationNs) - atNs) / 1e6));
}

/** Says which later actions of the original a finished fork did not repeat. Empty if it repeated all of them. */
export function describeUnrepeatedBy({ info, actions, atNs }: ForkPoint, fork: ActionsSince): string[] {
  return describeUnrepeated({ actions, sinceNs: atNs }, fork, getVocabulary(info.protocol));
}

export function pastEndError({ info, atNs }: ForkPoint): ForkRejectedError {
  return new ForkRejectedError(
    `Cannot fork at ${formatTimestamp(atNs, 3)}: the run "${info.title}" ended at ${formatTimestamp(info.durationNs, 3)}. Choose an earlier time.`,
  );
}

export function rejectOnRangeError<T>(decide: () => T): T {
  try {
    return decide();
  } catch (error) {
    if (error instanceof RangeError) throw new ForkRejectedError(error.message, { cause: error });
    throw error;
  }
}
