/** `quorum-lab trace info`, `trace state` and `trace events`. */
import { formatUtcTimestamp, toUtcTimestamp } from '../../text/utc-time.ts';
import { pluralizePlain } from '../../text/words.ts';
import type { TraceReaderProcess } from '../../trace-tasks/reader-process.ts';
import type { ChildProcessReaper } from '../../processes/reaper.ts';
import { TraceVerifier } from '../../trace-tasks/verification.ts';
import { formatRunTime } from '../../explain/drawing/ruler.ts';
import { EVENT_KINDS, type EventKind } from '../../trace/model/events.ts';
import type { EventFilter, TraceInfo } from '../../trace/model/queries/queries.ts';
import { toTermTableCell } from '../../trace/model/protocols/protocol-vocabulary.ts';
import { isLeaderlessProtocol, getVocabulary } from '../../trace/model/protocols/protocols.ts';
import { getAppliedIndex, getLogIndexIfRecorded } from '../../trace/model/state/state.ts';
import { readImportSummary } from '../../formats/model/import-summary.ts';
import { readSourceLines } from '../../trace/model/source-lines.ts';
import { formatDuration, formatEventTimestamp, formatTimestamp } from '../../text/time-format.ts';
import { formatImportSummary } from './format-import-summary.ts';
import { parseTimeFlag } from './time-flag.ts';
import { withTraceReader, reportTraceCaveats } from './trace-file.ts';
import {
  escapeToOneLine,
  print,
  printJson,
  UsageError,
  parseIntegerFlag,
  printNotice,
  showStatus,
} from '../output.ts';
import { formatMeasure, type RunMetricName } from '../../trace/model/coverage/certainty.ts';
import {
  describeMissingCoverage,
  hasTimesOfDay,
  isClientHistory,
  OUTDATED_ELECTIONS_NOTE,
} from '../../trace/model/coverage/coverage.ts';
import { MISSING_EVENTS_NOTE } from '../../trace/model/missing-events.ts';
import { formatTextTable } from '../table.ts';
import { suggestOrList } from '../../text/nearest-name.ts';
import { formatWholePercent } from '../../text/amounts.ts';
import { padToColumns } from '../../text/measure-columns.ts';
import { describeSleeps } from '../../trace/wording/describe-sleeps.ts';
import { listChangedRuleNotes } from '../../trace/wording/describe-changed-rules.ts';
import { wrapSentences } from '../format-answer.ts';

export async function showInfo(file: string, flags: { verify?: boolean; json?: boolean }): Promise<number> {
  let verified: Verified = null;
  await withTraceReader(file, async (reader, reaper, traceFile) => {
    if (flags.verify) verified = await verify(traceFile, reaper);
    await info(file, reader, verified, flags.json ?? false);
  });
  return isIntact(verified) ? 0 : 1;
}

export function showState(file: string, flags: { at: string; json?: boolean }): Promise<void> {
  return withTraceReader(file, (reader) => state(flags.at, reader, flags.json ?? false));
}

export async function listEvents(file: string, flags: EventFlags): Promise<void> {
  const limit = parseIntegerFlag('--limit', flags.limit, 1, 5_000);
  const filter = eventFilter(flags);
  await withTraceReader(file, (reader) => events(limit, filter, reader, flags));
}

interface EventFlags {
  from: string;
  to?: string;
  node?: string[];
  kind?: string[];
  text?: string;
  limit: string;
  sourceLines?: boolean;
  json?: boolean;
}

function eventFilter(flags: EventFlags): EventFilter {
  const unknown = flags.kind?.find((kind) => !EVENT_KINDS.includes(kind as EventKind));
  if (unknown !== undefined)
    throw new UsageError(
      `--kind ${unknown}: unknown event kind. ${suggestOrList(unknown, EVENT_KINDS, 'kinds')}`,
    );
  return {
    ...(flags.node ? { sources: flags.node } : {}),
    ...(flags.kind ? { kinds: flags.kind as EventKind[] } : {}),
    ...(flags.text === undefined ? {} : { text: flags.text }),
  };
}

/** The problems found in the file, or null if it was not verified. */
type Verified = readonly string[] | null;

function isIntact(verified: Verified): boolean {
  return verified === null || verified.length === 0;
}

async function verify(file: string, reaper: ChildProcessReaper): Promise<readonly string[]> {
  const verification = new TraceVerifier(file, reaper, ({ share }) =>
    showStatus(`verifying ${formatWholePercent(share)}`),
  );
  return (await verification.ended) ?? ['verification was stopped'];
}

async function info(
  file: string,
  reader: TraceReaderProcess,
  verified: Verified,
  json: boolean,
): Promise<void> {
  const found = await reader.query('info', {});
  if (json) {
    const { durationNs, nodes, ...rest } = found;
    printJson<'trace info'>({
      file,
      ...rest,
      nodes: nodes.length,
      nodeIds: nodes,
      durationMs: durationNs / 1e6,
      verified: verified === null ? null : isIntact(verified),
      problems: verified ?? [],
    });
    return;
  }
  const { coverage } = found;
  const shown = (measure: RunMetricName, value: number): string => formatMeasure(measure, coverage, value);
  print(
    formatTextTable([
      ['title', found.title],
      ['run', found.runId],
      ['status', found.statusReason === null ? found.status : `${found.status}: ${found.statusReason}`],
      ...listRunTimes(found),
      [
        'cluster',
        isClientHistory(coverage)
          ? 'unknown'
          : `${pluralizePlain(found.nodes.length, 'node')}, ${found.protocol}, profile ${found.profile}${coverage.setup === 'none' ? '' : `, seed ${found.seed}`}`,
      ],
      ...describeMissingCoverage(coverage).map((note, at) => [at === 0 ? 'coverage' : '', note]),
      ...describeSleeps(found.sleeps).map((note) => ['sleep', note]),
      ...(found.forgotten.length > 0 ? [['kept', 'detailed events only in some time ranges']] : []),
      ['events', `${found.events} (${found.gaps === 0 ? 'no gaps' : pluralizePlain(found.gaps, 'gap')})`],
      ['messages', shown('messages', found.messages)],
      ['operations', shown('operations', found.operations)],
      ...(isLeaderlessProtocol(found.protocol) ? [] : [['elections', shown('elections', found.elections)]]),
      ['faults', shown('faults', found.faults)],
      ['schema', `version ${found.schemaVersion}`],
      ...(found.isMissingEvents ? [['warning', MISSING_EVENTS_NOTE]] : []),
      ...(found.hasOutdatedElections ? [['warning', OUTDATED_ELECTIONS_NOTE]] : []),
      [
        'verified',
        verified === null
          ? 'no (see --verify)'
          : isIntact(verified)
            ? 'intact'
            : `damaged: ${verified.join('; ')}`,
      ],
    ]),
  );
  for (const note of listChangedRuleNotes(found)) print(`\n${wrapSentences([note])}`);
  const summary = readImportSummary(found.options);
  if (summary !== undefined) print(`\n${formatImportSummary(summary)}`);
}

function listRunTimes({ coverage, startedAt, durationNs }: TraceInfo): string[][] {
  if (!hasTimesOfDay(coverage))
    return [
      ['started', startedAt],
      ['duration', formatMeasure('duration', coverage, durationNs, (ns) => formatTimestamp(ns, 3))],
    ];
  return [
    ['started', formatUtcTimestamp(startedAt, 0)],
    ['ended', formatUtcTimestamp(startedAt, durationNs)],
    ['duration', formatMeasure('duration', coverage, durationNs, formatDuration)],
  ];
}

async function state(at: string, reader: TraceReaderProcess, json: boolean): Promise<void> {
  const run = await reader.query('info', {});
  const missing = reportTraceCaveats(run);
  const found = await reader.query('stateAt', { atNs: parseTimeFlag('--at', at, run) });
  if (json) {
    printJson<'trace state'>({
      ...missing,
      atNs: found.atNs,
      nodes: found.nodes.map((node) => {
        const { id, status, role, term, votedFor, leader } = node;
        const places = {
          commit: getLogIndexIfRecorded(node, 'commit'),
          applied: getAppliedIndex(node),
          lastIndex: getLogIndexIfRecorded(node, 'lastIndex'),
        };
        return {
          id,
          status,
          role,
          term,
          votedFor,
          leader,
          ...places,
          ...(node.asleepSinceNs !== undefined && { isAsleep: true }),
        };
      }),
    });
    return;
  }
  const words = getVocabulary(run.protocol, run.coverage);
  const rows = found.nodes.map((node) => [
    node.id,
    node.status,
    words.roles[node.role] + (node.asleepSinceNs === undefined ? '' : ', asleep'),
    toTermTableCell(words, node.term),
    node.votedFor ?? '-',
    node.leader ?? '-',
    getLogIndexIfRecorded(node, 'commit') ?? '-',
    getAppliedIndex(node) ?? '-',
    getLogIndexIfRecorded(node, 'lastIndex') ?? '-',
  ]);
  print(
    formatTextTable([
      ['node', 'status', 'role', words.term, words.vote, 'leader', words.commitShort, 'applied', 'last'],
      ...rows,
    ]),
  );
}

async function events(
  limit: number,
  filter: EventFilter,
  reader: TraceReaderProcess,
  { from, to, json = false, sourceLines = false }: EventFlags,
): Promise<void> {
  const run = await reader.query('info', {});
  const missing = reportTraceCaveats(run);
  const { coverage, startedAt } = run;
  const span = {
    fromNs: parseTimeFlag('--from', from, run),
    toNs: to === undefined ? Number.MAX_SAFE_INTEGER : parseTimeFlag('--to', to, run),
  };
  const isUtc = hasTimesOfDay(coverage);
  const found = await reader.query('events', { ...span, limit, filter });
  // A text search stops at a time limit, so repeat the query until the whole range is covered.
  let fromNs = found.goOnNs;
  while (fromNs !== undefined) {
    showStatus(`searched up to ${formatRunTime(run, fromNs)}`);
    const next = await reader.query('events', { ...span, fromNs, limit, filter });
    found.events.push(...next.events.slice(0, limit - found.events.length));
    found.total += next.total;
    fromNs = next.goOnNs;
  }
  if (json) {
    printJson<'trace events'>({
      ...missing,
      total: found.total,
      events: found.events.map(({ id, text, event }) => ({
        id,
        text,
        ...event,
        ...(isUtc && { utc: toUtcTimestamp(startedAt, event.atNs) }),
      })),
    });
    return;
  }
  for (const { id, event, text } of found.events) {
    const time = isUtc ? formatUtcTimestamp(startedAt, event.atNs) : formatEventTimestamp(event.atNs);
    print(`${time.padStart(14)}  ${padToColumns(id, 14)}  ${text}`);
    for (const one of sourceLines ? readSourceLines(event) : [])
      print(`    ${escapeToOneLine(`${one.file}:${one.line}: ${one.text}`)}`);
  }
  if (found.total > found.events.length)
    printNotice(
      `Showing ${found.events.length} of ${found.total} events. Use --from and --limit to see more.`,
    );
}
