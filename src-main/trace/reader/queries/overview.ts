/** Implements the queries about a run as a whole. */
import { isRecord } from '../../../text/records.ts';
import { hasOutdatedElections } from '../../coverage-rows.ts';
import { readGroupTally } from '../read-groups.ts';
import { parseForkPoint } from '../../model/commands/parse-recorded-command.ts';
import type { EventId } from '../../model/events.ts';
import { isLeaderlessProtocol } from '../../model/protocols/protocols.ts';
import type { MachineSleep, TraceInfo, TraceTotals } from '../../model/queries/queries.ts';
import type { FindingRow } from '../../model/queries/rows.ts';
import type { TimeInterval } from '../../model/time-intervals.ts';
import { COARSE_SLOT_WIDTHS_NS, MESSAGE_DELAY_THRESHOLDS_NS, SCHEMA_VERSION } from '../../schema.ts';
import type { QueryableTrace } from '../queryable-trace.ts';
import { buildOversizedValueCondition } from '../value-size.ts';
import { readTraceStatus } from '../status.ts';
import { getResultsStartNs } from '../../model/given-logs-start.ts';
import { readRunBounds } from './run-bounds.ts';
import { countBallots } from './paxos/ballots.ts';
import { readAllNodes } from './state-at.ts';
import { isUserProgram, readRunSystem } from '../../model/coverage/run-system.ts';
import { isZones } from '../../model/zones.ts';
import type { ChangedRulesField } from '../../model/run-rules.ts';
import { readRunRules } from '../read-run-rules.ts';
import { readRunOptions } from '../../run-row.ts';
import { getStartOptions } from '../../model/actions/options-at.ts';

const FINDINGS_MAX = 1_000;
const DISCARDED_RANGES_MAX = 1_000;
const SLEEPS_MAX = 10_000;

interface RunRow {
  run_id: string;
  title: string;
  protocol: string;
  profile: string;
  options: string;
  seed: number;
  started_at: string;
  scenario: string | null;
  versions: string;
  machine: string;
  duration_ns: number;
  events: number;
  messages: number;
  operations: number;
  gaps: number;
}

export function queryTraceInfo(trace: QueryableTrace): TraceInfo {
  const row = trace.statement('SELECT * FROM run').get() as RunRow;
  const { status, reason, ...missing } = readTraceStatus(trace);
  const versions = JSON.parse(row.versions) as Record<string, string>;
  const system = readRunSystem(versions);
  const sleeps = readSleeps(trace);
  const groups = readGroupTally(trace.database);
  const bounds = readRunBounds(trace.database);
  return {
    runId: row.run_id,
    title: row.title,
    status,
    statusReason: reason,
    ...missing,
    schemaVersion: SCHEMA_VERSION,
    protocol: row.protocol,
    ...(system && { system }),
    profile: row.profile,
    nodes: readAllNodes(trace),
    seed: row.seed,
    startedAt: row.started_at,
    durationNs: row.duration_ns,
    ...bounds,
    events: row.events,
    messages: row.messages,
    operations: row.operations,
    elections: count(trace, 'SELECT count(*) FROM election'),
    faults: count(
      trace,
      'SELECT count(*) FROM fault WHERE from_ns >= ?',
      getResultsStartNs(bounds.givenLogs),
    ),
    gaps: row.gaps,
    findings: count(trace, 'SELECT count(*) FROM finding'),
    fileBytes: trace.readFileBytes(),
    options: JSON.parse(row.options) as object,
    ...queryChangedRules(trace),
    scenario: row.scenario,
    versions,
    machine: JSON.parse(row.machine) as TraceInfo['machine'],
    coverage: trace.coverage,
    ...(isUserProgram(system) && !hasRaftEvents(trace) && { hasNoRaft: true as const }),
    ...(hasOutdatedElections(trace.database) && { hasOutdatedElections: true as const }),
    forgotten: listDiscardedRanges(trace),
    ...(sleeps.length > 0 && { sleeps }),
    ...readFork(trace, row.scenario),
    ...readStartSettings(trace),
    ...(groups && { groups }),
  };
}

export function queryChangedRules(trace: QueryableTrace): ChangedRulesField {
  const options = readRunOptions(trace.database);
  // The options of a fork include every rule of its original.
  if (!('rules' in options)) return readRunRules(trace, options);
  const scenario = trace.statement('SELECT scenario FROM run').pluck().get() as string | null;
  return readRunRules(trace, getStartOptions({ options, ...readFork(trace, scenario) }));
}

function hasRaftEvents(trace: QueryableTrace): boolean {
  return (
    count(
      trace,
      "SELECT EXISTS (SELECT 1 FROM event INDEXED BY event_by_kind WHERE kind IN ('term', 'role'))",
    ) > 0
  );
}

export function listDiscardedRanges(trace: QueryableTrace): TimeInterval[] {
  return trace
    .statement(
      `SELECT body ->> '$.fromNs' AS fromNs, body ->> '$.toNs' AS toNs FROM event INDEXED BY event_by_kind
      WHERE kind = 'forgotten' ORDER BY at_ns LIMIT ?`,
    )
    .all(DISCARDED_RANGES_MAX) as TimeInterval[];
}

function readSleeps(trace: QueryableTrace): MachineSleep[] {
  const sleeps = trace
    .statement(
      `SELECT at_ns AS atNs, body ->> '$.forNs' AS forNs FROM event INDEXED BY event_by_kind
      WHERE kind = 'machine-slept' AND NOT ${buildOversizedValueCondition('body')} AND json_valid(body) ORDER BY at_ns LIMIT ?`,
    )
    .all(SLEEPS_MAX) as MachineSleep[];
  return sleeps.filter(({ forNs }) => Number.isSafeInteger(forNs) && forNs > 0);
}

/** Reads the settings that the `run-started` event records. */
export function readStartSettings(trace: QueryableTrace): Pick<TraceInfo, 'simulated' | 'zones'> {
  const row = trace
    .statement(
      `SELECT body -> '$.simulated' AS simulated, body ->> '$.simulated.forMs' AS forMs,
        body ->> '$.simulated.version' AS version, body -> '$.zones' AS zones
      FROM event INDEXED BY event_by_kind
      WHERE kind = 'run-started' AND NOT ${buildOversizedValueCondition('body')} AND json_valid(body) ORDER BY at_ns LIMIT 1`,
    )
    .get() as
    | { simulated: string | null; forMs: unknown; version: unknown; zones: string | null }
    | undefined;
  const zones: unknown = JSON.parse(row?.zones ?? 'null');
  return {
    ...(typeof row?.simulated === 'string' && {
      simulated: {
        ...(typeof row.forMs === 'number' && { forMs: row.forMs }),
        ...(typeof row.version === 'number' && { version: row.version }),
      },
    }),
    ...(isZones(zones) && { zones }),
  };
}

/** Reads where the run was forked. For a fork of a fork, it returns the direct parent. */
function readFork(trace: QueryableTrace, scenario: string | null): Pick<TraceInfo, 'forkedFrom' | 'fork'> {
  const rows = trace
    .statement(
      `SELECT at_ns AS atNs, body ->> '$.command.kind' AS kind, body -> '$.command.from' AS origin,
        body -> '$.command.startOptions' AS startOptions, json_type(body, '$.command.nodes') AS nodes
      FROM event INDEXED BY event_by_kind
      WHERE kind = 'operator' AND source = 'lab' AND NOT ${buildOversizedValueCondition('body')} AND json_valid(body)
        AND body ->> '$.command.kind' IN ('fork', 'fork-checked', 'fork-resumed')
      ORDER BY at_ns DESC LIMIT 3`,
    )
    .all() as (Record<'kind' | 'origin' | 'startOptions' | 'nodes', string | null> & { atNs: number })[];
  const row = rows.find(({ kind }) => kind === 'fork');
  const forkedFrom = parseForkPoint(JSON.parse(row?.origin ?? 'null'));
  if (row === undefined || forkedFrom === undefined) return { forkedFrom: null };
  // Only a fork on real processes records its nodes. A simulated one shares the time of its original.
  if (row.nodes !== null)
    return { forkedFrom, fork: { startNs: rows[0]?.atNs ?? row.atNs, isRestored: true } };
  // A schedule is stored in place of the scenario, and has its own options.
  const ofSchedule = trace
    .statement("SELECT iif(json_valid(:scenario), :scenario -> '$.options', NULL)")
    .pluck();
  const startOptions: unknown = JSON.parse(
    row.startOptions ?? (ofSchedule.get({ scenario }) as string | null) ?? 'null',
  );
  return { forkedFrom, fork: { startNs: forkedFrom.atNs, ...(isRecord(startOptions) && { startOptions }) } };
}

/**
 * Implements the `totals` query. It uses precomputed counts, because reading every message of a long run
 * takes seconds.
 */
export function queryTotals(trace: QueryableTrace): TraceTotals {
  const sent = trace.statement('SELECT messages FROM run').pluck().get() as number;
  const delivered = sent - lostMessages(trace) - openMessages(trace);
  const operations = trace
    .statement(
      `SELECT coalesce(sum(invoked), 0) AS invoked, coalesce(sum(acknowledged), 0) AS acknowledged,
        coalesce(sum(failed), 0) AS failed, coalesce(sum(unknown), 0) AS unknown
      FROM operation_density WHERE slot_ns = ?`,
    )
    .get(WIDEST_NS) as TraceTotals['operations'];
  return {
    messages: { sent, delivered, dropped: sent - delivered },
    operations,
    findings: trace
      .statement('SELECT rule, text FROM finding ORDER BY at_ns LIMIT ?')
      .all(FINDINGS_MAX) as TraceTotals['findings'],
    ...(isLeaderlessProtocol(trace.protocol) ? { ballots: countBallots(trace) } : {}),
  };
}

const WIDEST_NS = Math.max(...COARSE_SLOT_WIDTHS_NS);

function lostMessages(trace: QueryableTrace): number {
  return trace
    .statement(
      `SELECT coalesce(sum(link.value ->> '$[3]'), 0) FROM link_density, json_each(links) AS link WHERE slot_ns = ?`,
    )
    .pluck()
    .get(WIDEST_NS) as number;
}

/** Counts the messages that are still in flight or waiting at their receiver. */
function openMessages(trace: QueryableTrace): number {
  return trace
    .statement(
      `SELECT count(*) FROM message INDEXED BY message_by_rank
      WHERE rank IN (0, 1, 2) AND span = ? AND sent_ns >= 0 AND ended_ns IS NULL`,
    )
    .pluck()
    .get(MESSAGE_DELAY_THRESHOLDS_NS.length) as number;
}

export function queryFindings(trace: QueryableTrace): { findings: FindingRow[] } {
  const rows = trace
    .statement('SELECT rule, at_ns AS atNs, event, text, detail FROM finding ORDER BY at_ns, key LIMIT ?')
    .all(FINDINGS_MAX) as (Omit<FindingRow, 'events'> & { detail: string | null })[];
  return { findings: rows.map(({ detail, ...row }) => ({ ...row, ...parseDetail(detail, row.event) })) };
}

/**
 * Reads a finding's events and its count of lost writes. Older and external traces record only the event that reveals the
 * violation.
 */
function parseDetail(
  detail: string | null,
  event: EventId | null,
): Pick<FindingRow, 'events' | 'lostWrites'> {
  const { events, lostWrites } = (JSON.parse(detail ?? 'null') ?? {}) as Record<string, unknown>;
  const ids = Array.isArray(events) ? events.filter((id) => typeof id === 'string') : [];
  return {
    events: ids.length > 0 ? ids : event === null ? [] : [event],
    ...(typeof lostWrites === 'number' && lostWrites > 0 && { lostWrites }),
  };
}

function count(trace: QueryableTrace, sql: string, ...values: number[]): number {
  return trace
    .statement(sql)
    .pluck()
    .get(...values) as number;
}
