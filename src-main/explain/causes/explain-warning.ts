/** Says what a warning means if the lab recognises it, although it belongs to no incident. */
import type { WarningExplanation } from '../../formats/model/warning-account.ts';
import { formatDuration } from '../../text/time-format.ts';
import { uncapitalize } from '../../text/words.ts';
import type { LoggedMessage, WarningSpan } from '../../trace/model/logged-warnings.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import { isServerWarningKind, nameServerWarning } from '../../trace/wording/describe-server-warning.ts';
import type { RunEvents } from './run-events.ts';
import { getNextCheck } from './next-checks.ts';
import { nameRejectionCause, REJECTION_KINDS } from './rejection-causes.ts';
import { getSystemFamily } from './system-family.ts';
import { WINDOW_NS } from './time-windows.ts';
import { getWarningCheck } from './warning-checks.ts';
import { formatList } from '../wording/format.ts';

/** The facts that describe the course of an election. */
export const ELECTION: ReadonlySet<string> = new Set([
  'leader',
  'because',
  'cast',
  'role',
  'status',
  'preVotes',
  'transfer',
]);

/**
 * Returns undefined for a message that the lab does not know, or whose error it could not classify.
 *
 * @param spans The lines of the message to explain.
 * @param bursts The recorded warnings of the run, by kind. They give the peers and the durations.
 */
export function explainWarning(
  { meanings }: LoggedMessage,
  spans: readonly WarningSpan[],
  bursts: ReadonlyMap<string, RunEvents['warnings']>,
  info: TraceInfo,
): WarningExplanation | undefined {
  const family = getSystemFamily(info);
  // A line that gives several warnings has its cause first.
  const about = meanings.find(isServerWarningKind);
  if (about === undefined)
    return meanings.length > 0 && meanings.every((meaning) => ELECTION.has(meaning))
      ? { meaning: 'a step of an election', check: getNextCheck('unknown', family) }
      : undefined;
  const own = (bursts.get(about) ?? []).filter(({ source, fromNs, toNs }) =>
    spans.some(
      (span) =>
        span.node === source &&
        span.fromNs <= toNs + WINDOW_NS.sameEvent &&
        fromNs <= span.toNs + WINDOW_NS.sameEvent,
    ),
  );
  if (REJECTION_KINDS.includes(about) && own.length > 0)
    return { meaning: `a ${uncapitalize(nameRejectionCause(own))}`, check: getWarningCheck(about, family) };
  const peers = formatList([...new Set(own.flatMap(({ peer }) => peer ?? []))].sort());
  const worstNs = own.reduce((worst, burst) => Math.max(worst, burst.worstNs ?? 0), 0);
  const name = nameServerWarning(
    about,
    peers || undefined,
    own.length > 0 && own.every(({ noRoute }) => noRoute),
  );
  return {
    meaning: worstNs > 0 ? `${name} (up to ${formatDuration(worstNs)})` : name,
    check: getWarningCheck(about, family),
  };
}
