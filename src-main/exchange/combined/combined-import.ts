/** Imports a client history and the logs of its servers as one run. */
import { mergeCoverage } from '../../trace/model/coverage/coverage.ts';
import type { HistoryFormat } from '../../formats/model/exchange-formats.ts';
import { getImportFormatCoverage } from '../../trace/model/coverage/format-coverage.ts';
import { HistoryRecorder, readJobOps, surveyHistory, type HistorySurvey } from '../history/history-import.ts';
import { HistoryTimes } from '../history/history-times.ts';
import type { ImportedRun, ImportJob } from '../../formats/importing/import-job.ts';
import type { InputFile } from '../../formats/files/input-file.ts';
import { ExchangeError } from '../../formats/files/exchange-error.ts';
import { getLoggedRange, type ClusterLogSummary } from '../../server-logs/servers/cluster-survey.ts';
import type { ImportNote } from '../../server-logs/import-notes.ts';
import { importServerLogs, type InterleavedEvents } from '../../server-logs/server-logs-import.ts';
import { RUN_NS_MAX, UNTIMED_STEP_NS, type SourceClock } from '../../formats/importing/source-clock.ts';
import { HistoryAligner, type HistoryPlacement } from './history-aligner.ts';
import { NodeMatcher } from './node-matcher.ts';
import { readTestTimes } from './test-times.ts';

/** The files that came with a history. */
export interface CompanionFiles {
  readonly logs: readonly [InputFile, ...InputFile[]];
  /** Jepsen's own files, which may give the wall-clock time of the history. */
  readonly testFiles: readonly InputFile[];
  /** True if the logs were only found next to the history, so that it may be imported without them. */
  readonly isOptional: boolean;
}

/**
 * @param job The job that would import the history alone.
 * @throws ExchangeError if the history or the logs cannot be imported.
 */
export function importHistoryWithLogs(
  job: ImportJob,
  format: HistoryFormat,
  { logs, testFiles }: CompanionFiles,
): ImportedRun {
  const withProgress = (from: number, to: number): ImportJob => ({
    ...job,
    progress: (done, total) => job.progress(from * total + (to - from) * done, total),
  });
  const [history = logs[0]] = job.inputs;
  const survey = surveyHistory(withProgress(0, 0.25), format);
  const aligner = new HistoryAligner(survey.times, format === 'jepsen', readTestTimes(history, testFiles));
  const ops = readJobOps(withProgress(0.75, 1), format);
  let placement: HistoryPlacement | undefined;
  let run: ImportedRun;
  try {
    run = importServerLogs(
      { ...withProgress(0.25, 0.75), file: logs[0].file, inputs: logs },
      {
        findZonesUs: (servers) => aligner.findZonesUs(servers),
        open(cluster, clock) {
          placement = aligner.place(getLoggedRange(cluster));
          return new InterleavedHistory({ job, survey, ops }, placement, cluster, clock);
        },
      },
    );
  } finally {
    ops.return(undefined);
  }
  const { header } = run;
  const { imported } = header.options as { imported: { unknown: readonly string[] } };
  const alignment = placement?.alignment;
  return {
    ...run,
    header: {
      ...header,
      title: `${job.name.slice(0, 80)} with server logs (imported)`,
      options: {
        imported: {
          ...imported,
          unknown: imported.unknown.filter((aspect) => aspect !== 'clients'),
          history: { format, file: history.label, lines: survey.ops },
        },
      },
      coverage: {
        ...mergeCoverage(header.coverage, getImportFormatCoverage(format, true)),
        ...(alignment && { alignment }),
      },
    },
  };
}

interface OpenHistory {
  readonly job: ImportJob;
  readonly survey: HistorySurvey;
  readonly ops: ReturnType<typeof readJobOps>;
}

/** Records the history in its own order, so that it has the same verdict as when it is imported alone. */
class InterleavedHistory implements InterleavedEvents {
  readonly firstUs: number;
  readonly #clock: SourceClock;
  readonly #nodes: NodeMatcher;
  readonly #recorder: HistoryRecorder;
  readonly #ops: OpenHistory['ops'];
  readonly #times = new HistoryTimes();
  readonly #placement: HistoryPlacement;
  /** The wall-clock time at which the history's clock reads zero in the run. */
  readonly #originUs: number;
  readonly #faults: HistorySurvey['faults'];
  #recorded = 0;
  /** The wall-clock time of the last fault of each type and node. */
  readonly #faultsUs = new Map<string, number>();
  /** The operation that was read but is not due yet. Its time is `#times.lastNs`. */
  #next: Parameters<HistoryRecorder['record']> | undefined;

  constructor(
    { job, survey, ops }: OpenHistory,
    placement: HistoryPlacement,
    cluster: ClusterLogSummary,
    clock: SourceClock,
  ) {
    const { firstNs } = survey.times;
    this.#clock = clock;
    this.#placement = placement;
    this.#originUs = placement.originUs ?? getLoggedRange(cluster).toUs + (UNTIMED_STEP_NS - firstNs) / 1e3;
    this.firstUs = Math.floor(this.#originUs + firstNs / 1e3);
    this.#nodes = new NodeMatcher(cluster);
    this.#recorder = new HistoryRecorder(job, survey, clock, (name) => this.#nodes.translate(name));
    this.#ops = ops;
    this.#faults = survey.faults;
  }

  readonly findFaultUs: InterleavedEvents['findFaultUs'] = (node, type) =>
    this.#placement.alignment === undefined ? this.#faultsUs.get(`${type} ${node}`) : undefined;

  recordUntil(atUs: number, startUs: number): void {
    const offsetNs = Math.round((this.#originUs - startUs) * 1e3);
    for (this.#next ??= this.#read(); this.#next !== undefined; this.#next = this.#read()) {
      const atNs = offsetNs + this.#times.lastNs;
      if (atNs > (atUs - startUs) * 1e3) return;
      if (atNs >= RUN_NS_MAX)
        throw new ExchangeError(
          'The history and the logs together exceed the maximum run length. Import only the logs from the time of the test.',
        );
      this.#clock.lineAt(atNs);
      this.#recorder.record(...this.#next);
      for (const fault of this.#faults.get(this.#recorded++) ?? [])
        if (fault.kind === 'fault-started')
          for (const target of fault.targets)
            this.#faultsUs.set(`${fault.type} ${this.#nodes.translate(target)}`, startUs + atNs / 1e3);
    }
  }

  describe(): ImportNote[] {
    const toUs = this.#originUs + this.#times.lastNs / 1e3;
    return [
      { text: this.#placement.note, fromUs: this.firstUs, toUs },
      ...this.#nodes.describe().map((text) => ({ text })),
    ];
  }

  #read(): Parameters<HistoryRecorder['record']> | undefined {
    const { done, value } = this.#ops.next();
    if (done === true) return undefined;
    this.#times.advance(value.op);
    return [value.op, value.line];
  }
}
