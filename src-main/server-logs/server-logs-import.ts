/**
 * Imports the server logs of a cluster as one run. The first pass identifies the servers, their clock offsets
 * and the leaders. The second merges all lines and converts them to events.
 */
import { join } from 'node:path';
import { v7 as uuid } from 'uuid';
import type { EventId, EventPayload, EventProvenance, MemberLog } from '../trace/model/events.ts';
import { createImportedHeader } from '../formats/importing/imported-header.ts';
import type { ImportedRun, ImportJob } from '../formats/importing/import-job.ts';
import { ExchangeError } from '../formats/files/exchange-error.ts';
import { SourceClock } from '../formats/importing/source-clock.ts';
import { getLoggedRange, scanClusterLogs, type ClusterLogSummary } from './servers/cluster-survey.ts';
import { getLogDetail, mayBeFiltered } from './servers/servers.ts';
import { chooseCluster } from './servers/choose-cluster.ts';
import { EventEvidence } from './event-evidence.ts';
import { describeDistribution } from './facts/etcd-distribution.ts';
import { LineStore } from './reading/line-store.ts';
import { readServerLogs } from './reading/read-logs.ts';
import type { FindZonesUs } from './clocks/logged-spans.ts';
import { mergeLogs, type MergedLine } from './clocks/merged-logs.ts';
import { buildImportNotes, splitImportNote, type ImportNote } from './import-notes.ts';
import { ServerLogEventBuilder } from './inference/server-run.ts';
import type { EventSink } from './inference/event-sink.ts';
import type { FindInjectedFaultUs } from './inference/outages.ts';
import { toCommonClock } from './clocks/clocks.ts';
import { findSilentLeaders } from './inference/silent-leaders.ts';
import { formatRunTitle } from './run-title.ts';
import { summarizeFiles } from './summarize-files.ts';
import { findUnloggedTransfers } from './inference/unlogged-transfers.ts';
import { WarningTally } from './warnings/warning-tally.ts';

const SECOND_US = 1_000_000;
const DAY_US = 86_400 * SECOND_US;
/** The longest time range that a trace can represent. */
const LASTS_MAX_US = 50 * DAY_US;

/** Events from another source, such as a client history, that are recorded between the servers' events. */
export interface InterleavedEvents {
  /** The time of the first event in microseconds since 1970, or Infinity if it is unknown. */
  readonly firstUs: number;
  /** Records the remaining events up to `atUs`, in a run that starts at `startUs`. */
  recordUntil(atUs: number, startUs: number): void;
  /** Looks among the faults that have been recorded so far. */
  readonly findFaultUs: FindInjectedFaultUs;
  /** Returns notes for the user, once all events are recorded. */
  describe(): ImportNote[];
}

/** Another source of events from the same time as the logs. */
interface Interleave {
  readonly findZonesUs: FindZonesUs;
  open(cluster: ClusterLogSummary, clock: SourceClock): InterleavedEvents;
}

/**
 * Imports a set of server log files.
 *
 * @throws ExchangeError with the file at fault and a suggested fix.
 */
export function importServerLogs(job: ImportJob, interleave?: Interleave): ImportedRun {
  const store = new LineStore(join(job.scratchFolder, 'lines.db'));
  try {
    return buildRun(job, store, interleave);
  } finally {
    store.close();
  }
}

function buildRun(job: ImportJob, store: LineStore, interleave: Interleave | undefined): ImportedRun {
  const files = readServerLogs(job.inputs, store, job.progress);
  const chosen = chooseCluster(
    files.flatMap(({ logs }) => logs),
    job.group,
  );
  const untimed = chosen.logs.find(({ isUntimed }) => isUntimed);
  if (untimed !== undefined && interleave !== undefined)
    throw new ExchangeError(
      `${untimed.file} has no timestamps, so it cannot be aligned with a history. Export the log with timestamps.`,
    );
  const cluster = scanClusterLogs(chosen.logs, job.names, interleave?.findZonesUs);
  const clock = new SourceClock(job.spools);
  const interleaved = interleave?.open(cluster, clock);
  const recording = new RunClock(clock, cluster, new EventEvidence(cluster), interleaved);
  const run = new ServerLogEventBuilder(cluster, recording, interleaved?.findFaultUs);
  const between = tasksBetweenLines(cluster, run);
  const { fromUs, toUs } = getLoggedRange(cluster);
  // If the logs are too long for a run, it may still fit from the first line that has facts.
  if (toUs - fromUs <= LASTS_MAX_US) run.begin(fromUs);
  const tally = new WarningTally(store.ledger, { fromUs, toUs });
  for (const line of mergeLogs({ ...cluster, countLine: tally.add })) {
    for (let task = between.at(-1); task !== undefined && task.atUs <= line.atUs; task = between.at(-1)) {
      between.pop();
      task.run();
    }
    run.take(line);
  }
  run.finish();
  recording.finish();
  const warnings = tally.finish((atUs) => recording.toRunNs(atUs));
  recording.record('lab', { kind: 'run-stopped', reason: 'end of the logs', warnings });
  job.spools.close();
  const problems = files.flatMap(({ input, logs, problem }) =>
    problem !== undefined && (input.isNamed || logs.length > 0) ? [problem] : [],
  );
  const labels = [...new Set(chosen.logs.map(({ file }) => file))];
  const remarks = [
    ...(interleaved?.describe() ?? []),
    ...[...chosen.notes, ...problems].map((text) => ({ text })),
    ...buildImportNotes(
      cluster,
      files.some(({ input, logs }) =>
        logs.length === 0
          ? /\.log\b/.test(input.label)
          : logs[0]?.system === 'etcd' && !labels.includes(input.label),
      ),
    ),
  ];

  const summary = summarizeFiles(files, cluster);
  const header = createImportedHeader(job, {
    format: 'server-logs',
    protocol: 'raft',
    nodes: [...cluster.nodes],
    startedAt: untimed ? undefined : clock.startedAt,
    lines: cluster.lines,
    hasTimestamps: untimed === undefined,
    coverage: {
      ...(cluster.areTermsCounted && { terms: 'none' }),
      ...(chosen.hasNoGroup && { roles: 'none', terms: 'none', votes: 'none', messages: 'none' }),
      ...(cluster.clusterSize && { clusterSize: cluster.clusterSize }),
    },
    notes: {
      files: labels,
      displayNames: Object.fromEntries(
        cluster.nodes.map((node) => [node, cluster.members.displayNameOf(node)]),
      ),
      summary,
      written: cluster.versions.filter((system) => system !== 'unknown'),
      ...describeDistribution(chosen.logs.flatMap(({ distributionClues = [] }) => distributionClues)),
      times: untimed
        ? 'none, so only the order of the lines is known'
        : 'as the nodes logged them, aligned to a common clock',
      unknown: ['the contents of the Raft logs', 'committed entries', 'clients', 'most messages'],
      remarks: remarks.map(({ text }) => text),
    },
  });
  const title = formatRunTitle({
    group: chosen.groups?.listed[0]?.name,
    systems: summary.files.map(({ system }) => system).filter((system) => system !== 'unknown'),
    nodes: header.nodes.map(cluster.members.displayNameOf),
    bundle: job.inputs.every(({ isNamed }) => isNamed) ? undefined : job.name,
  });
  return {
    header: { ...header, title },
    status: 'complete',
    reason: 'imported',
    groups: chosen.groups,
    names: cluster.givenNames,
    noted: remarks.map((remark) => ({ table: 'bookmark', row: recording.bookmark(remark, job.now) })),
    notes: remarks.map(({ text }) => text),
  };
}

interface Task {
  readonly atUs: number;
  run(): void;
}

/** Returns the inferred changes that have no log line of their own, latest first. */
function tasksBetweenLines(cluster: ClusterLogSummary, run: ServerLogEventBuilder): Task[] {
  const { leaderships, holes } = cluster;
  const tasks: Task[] = [];
  for (const { leadership, atUs, reason, stall } of findSilentLeaders(cluster)) {
    tasks.push({ atUs, run: () => run.silence(leadership, atUs, reason) });
    if (stall === undefined) continue;
    // The silence begins after the leader's last line, which may turn out to be the last of its process.
    const fromUs = Math.min(stall.fromUs + 1, atUs);
    tasks.push({ atUs: fromUs, run: () => run.stall(leadership.leader, fromUs, true) });
    tasks.push({ atUs: stall.toUs, run: () => run.stall(leadership.leader, stall.toUs, false) });
  }
  for (const transfer of findUnloggedTransfers(cluster))
    tasks.push({ atUs: transfer.atUs, run: () => run.transfer(transfer) });
  for (const leadership of leaderships) {
    if (leadership.isLogged && !leadership.isOngoing) continue;
    const { fromUs } = leadership;
    // If the leader logged the end of its leadership, that line comes first, because it gives the reason.
    const toUs = leadership.toUs === undefined ? undefined : leadership.toUs + Number(leadership.isLogged);
    tasks.push({ atUs: fromUs, run: () => run.lead(leadership, fromUs, true) });
    if (toUs !== undefined) tasks.push({ atUs: toUs, run: () => run.lead(leadership, toUs, false) });
  }
  for (const { node, toUs } of holes)
    if (toUs !== Infinity) tasks.push({ atUs: toUs, run: () => run.miss(node, toUs) });
  return tasks.sort((a, b) => a.atUs - b.atUs).reverse();
}

/**
 * Records events with their source lines. Converts aligned wall-clock times to times relative to the start of
 * the run, which is the first log line.
 */
class RunClock implements EventSink {
  readonly #clock: SourceClock;
  readonly #cluster: ClusterLogSummary;
  readonly #interleaved: InterleavedEvents | undefined;
  readonly #evidence: EventEvidence;
  readonly #started = new Set<string>();
  #startUs: number | undefined;

  constructor(
    clock: SourceClock,
    cluster: ClusterLogSummary,
    evidence: EventEvidence,
    interleaved: InterleavedEvents | undefined,
  ) {
    this.#evidence = evidence;
    this.#interleaved = interleaved;
    this.#clock = clock;
    this.#cluster = cluster;
  }

  moment(atUs: number, line?: MergedLine): void {
    this.#evidence.moveTo(atUs, line);
    if (this.#startUs === undefined) {
      // A trace stores its start in whole milliseconds, and the times of its events are relative to that.
      this.#startUs = Math.floor(Math.min(atUs, this.#interleaved?.firstUs ?? atUs) / 1_000) * 1_000;
      this.#clock.lineAt(0, this.#startUs / 1e6);
      this.record('lab', { kind: 'run-started', nodes: this.#cluster.nodes, logs: this.#listLogs() });
    }
    if (atUs - this.#startUs > LASTS_MAX_US)
      throw new ExchangeError(
        `The logs cover more than the maximum run length of ${LASTS_MAX_US / DAY_US} days. Import only the days around the incident.`,
      );
    this.#interleaved?.recordUntil(atUs, this.#startUs);
    this.#clock.lineAt(this.toRunNs(atUs));
  }

  /** Records the interleaved events that follow the last log line. */
  finish(): void {
    if (this.#startUs !== undefined) this.#interleaved?.recordUntil(Infinity, this.#startUs);
  }

  begin(source: string): void {
    // A warning before the first start has already begun the first incarnation.
    if (this.#started.has(source) || this.#clock.incarnationOf(source) === 0) this.#clock.begin(source);
    this.#started.add(source);
  }

  readonly count: EventSink['count'] = () => this.#clock.eventCount;

  readonly recordLater: EventSink['recordLater'] = (source) => {
    const record = this.#clock.recordLater(source);
    return (event) => record(this.#cite(source, event));
  };

  record(source: string, event: EventPayload & EventProvenance, cause?: EventId): EventId {
    return this.#clock.record(source, this.#cite(source, event), cause ?? null);
  }

  #cite(source: string, event: EventPayload & EventProvenance): EventPayload & EventProvenance {
    return { ...event, sourceLines: this.#evidence.findLines(source, event) };
  }

  readonly miss: EventSink['miss'] = (source) =>
    this.#clock.miss(source, { sourceLines: this.#evidence.findLines(source, { kind: 'gap' }) });

  /** Converts a note to a bookmark row, so that it is visible when the run is opened. */
  bookmark({ text, fromUs, toUs }: ImportNote, now: string): Record<string, string | number | null> {
    const fromNs = fromUs === undefined ? null : this.toRunNs(fromUs);
    const toNs = toUs === undefined ? null : this.toRunNs(toUs);
    return {
      id: uuid(),
      at_ns: fromNs ?? toNs ?? 0,
      event: null,
      ...splitImportNote(text),
      from_ns: fromNs === toNs ? null : fromNs,
      to_ns: fromNs === toNs ? null : toNs,
      created_at: now,
    };
  }

  #listLogs(): MemberLog[] {
    const { servers, clocks } = this.#cluster;
    return servers.map(({ node, logs }, at) => {
      const toNs = (us: number): number => this.toRunNs(toCommonClock(clocks[at] ?? { settings: [] }, us));
      const settings = logs
        .flatMap((log) => log.settings.map(({ atUs, ...logged }) => ({ ...logged, atNs: toNs(atUs) })))
        .sort((a, b) => a.atNs - b.atNs);
      const hadLeaderUs = logs.findLast((log) => log.hadLeaderUs !== undefined)?.hadLeaderUs;
      return {
        node,
        fromNs: toNs(Math.min(...logs.map(({ firstUs }) => firstUs))),
        toNs: toNs(Math.max(...logs.map(({ lastUs }) => lastUs))),
        shows: getLogDetail({ logs }),
        ...(mayBeFiltered({ logs }) && { mayBeFiltered: true }),
        ...(logs[0]?.mayBeStarting && { mayBeStarting: true }),
        ...(logs.some(({ shared }) => shared.some(({ withinUs }) => withinUs >= SECOND_US / 2)) && {
          hasWholeSeconds: true,
        }),
        ...(hadLeaderUs !== undefined && { hadLeaderNs: toNs(hadLeaderUs) }),
        ...(settings.length > 0 && { settings }),
      };
    });
  }

  toRunNs(atUs: number): number {
    return Math.max(0, Math.round((atUs - (this.#startUs ?? atUs)) * 1_000));
  }
}
