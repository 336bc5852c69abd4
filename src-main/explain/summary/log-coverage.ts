/** Describes which product and which members the server logs of a run cover. */
import { readImportSummary, readLoggingSystems } from '../../formats/model/import-summary.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import type { MemberLog, ServerWarningKind } from '../../trace/model/events.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { formatList, pluralize } from '../wording/format.ts';

const NAMED_MAX = 4;
const SILENT_ALARMS = /^etcd 3\.(?:[6-9]|\d\d)\./;
export const WHOLE_RUN = { fromNs: 0, toNs: Number.MAX_SAFE_INTEGER };
const MINOR_WARNINGS: ServerWarningKind[] = [
  'slow-apply',
  'slow-read',
  'slow-heartbeat',
  'slow-processing',
  'full-buffer',
  'clock',
];

/** Returns the products that wrote the logs, such as `etcd`. Redaction removes the list of files. */
export function listProducts({ options }: TraceInfo): string[] {
  const ofFiles = readImportSummary(options)?.files.flatMap(({ system }) => system.split(', '));
  return [...new Set(ofFiles ?? readLoggingSystems(options))];
}

/** Returns `3 nodes`, or `at least 3 nodes` if no log lists the members, or undefined if only one is known. */
export function formatClusterSize(
  info: TraceInfo,
  logs: readonly MemberLog[] | undefined,
): string | undefined {
  if (info.coverage.clusterSize === undefined) return pluralize(info.nodes.length, 'node');
  // A member that one log names by id or address may be the writer of another log.
  const count =
    info.coverage.clusterSize === 'unknown' ? new Set(logs?.map(({ node }) => node)).size : info.nodes.length;
  return count > 1 ? `at least ${count} nodes` : undefined;
}

/** Returns the first of the warnings that are too common to make an incident. An old import has no list of them. */
export async function describeMinorWarnings(ask: TraceQueryFunction): Promise<string[]> {
  const filter = { kinds: ['complaint' as const], about: MINOR_WARNINGS };
  const { events, total } = await ask('events', { ...WHOLE_RUN, limit: 1, filter });
  return events.map(
    ({ text }) => `The logs do contain warnings${total > 1 ? '. In the first,' : ':'} ${text}.`,
  );
}

export async function loadMemberLogs(
  ask: TraceQueryFunction,
  { coverage }: TraceInfo,
): Promise<readonly MemberLog[] | undefined> {
  if (!hasServerClocks(coverage)) return undefined;

  const event = (await ask('events', { ...WHOLE_RUN, limit: 1, filter: { kinds: ['run-started'] } }))
    .events[0]?.event;
  return event?.kind === 'run-started' ? event.logs : undefined;
}

/** Returns the sentences that say what the logs cannot show, because members or lines are missing. */
export function describeLogCoverage(logs: readonly MemberLog[] | undefined, info: TraceInfo): string[] {
  if (!hasServerClocks(info.coverage)) return [];
  const writers = [...new Set(logs?.map(({ node }) => node))];
  const isPartial = writers.length > 0 && writers.length < info.nodes.length;
  const isTerse = logs?.every(({ shows }) => shows === 'warnings') === true;
  const names = writers.length > NAMED_MAX ? `${writers.length} nodes` : formatList(writers);
  const only = info.coverage.clusterSize === 'unknown' ? 'The' : 'Only the';
  return [
    info.coverage.alignment !== undefined &&
      'The history is not aligned with the logs, so its faults have no time and cannot be causes.',
    info.coverage.roles === 'none'
      ? 'Leaders are unknown, because the lab found no Raft role in these logs.'
      : isTerse && 'The logs may lack changes of role, so elections may be missing.',
    readLoggingSystems(info.options).some((name) => SILENT_ALARMS.test(name)) &&
      'This version of etcd may log neither the start nor the end of an alarm, so check etcdctl alarm list.',
    isPartial && `${only} ${writers.length === 1 ? `log of ${names} was` : `logs of ${names} were`} read.`,
  ].filter((sentence) => sentence !== false);
}
