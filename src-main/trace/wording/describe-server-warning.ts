/** Describes the warnings found in the logs of external servers. This module does no I/O. */
import type { ServerWarningKind, TraceEvent } from '../model/events.ts';
import { formatDuration } from '../../text/time-format.ts';

/** The singular and plural description of each warning. */
const WORDS: Readonly<Record<ServerWarningKind, readonly [one: string, several: string]>> = {
  'slow-disk': ['a slow disk write', 'slow disk writes'],
  'slow-apply': ['a request that was slow to apply', 'requests that were slow to apply'],
  'slow-heartbeat': ['a late heartbeat', 'late heartbeats'],
  'slow-read': ['a read that waited too long for the leader', 'reads that waited too long for the leader'],
  defragmentation: ['a defragmentation, which blocks all requests', 'defragmentations'],
  'full-buffer': [
    'a message dropped because its buffer was full',
    'messages dropped because its buffer was full',
  ],
  clock: ['a clock difference with another member', 'clock differences with other members'],
  quota: ['a full database', 'database-full errors'],
};

export function describeServerWarning(event: Extract<TraceEvent, { kind: 'complaint' }>): string {
  const { source, about, times, forNs, worstNs } = event;
  const [one, several] = WORDS[about];
  const what = times === 1 ? one : `${times} ${several}`;
  const during = times === 1 || forNs < 1e9 ? '' : ` within ${formatDuration(forNs)}`;
  const worst = worstNs === undefined ? '' : `, ${times === 1 ? '' : 'at worst '}${formatDuration(worstNs)}`;
  return `${source} reports ${what}${during}${worst}`;
}
