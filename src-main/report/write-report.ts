/** Writes a report on a trace, in any format. */
import { mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { createPalette } from '../explain/drawing/palette.ts';
import { reproduceIncident } from '../explain/reproduction/reproduce-incident.ts';
import { loadIncidents } from '../explain/summary/load-incidents.ts';
import { toRunVerdict } from '../checks/model/run-verdict.ts';
import { summarizeIncidents } from '../explain/summary/load-summary.ts';
import { loadUserNotes } from '../explain/story/notes.ts';
import { sortWorstFirst } from '../explain/summary-layout/sort-worst-first.ts';
import { loadLanePicture } from '../explain/summary-layout/lane-picture.ts';
import {
  loadTimelineImageRun,
  renderTimelineImage,
  type TimelineImage,
  type TimelineImageRange,
  type TimelineImageRun,
} from '../explain/timeline/timeline-image.ts';
import { BOUNDED_SEARCH_LIMITS } from '../checks/judge/judge.ts';
import { checkTrace } from '../checks/trace/check-trace.ts';
import { getErrorMessage } from '../runtime/error-message.ts';
import { tryRemoveFolder } from '../runtime/busy-files.ts';
import type {
  ExportOptions,
  ImportExportProgress,
  ReportOutcome,
  ReportRequest,
} from '../exchange/exchange-messages.ts';
import { ExchangeError } from '../formats/files/exchange-error.ts';
import { writeExportAtomically, writeStandardOutput } from '../formats/files/output-file.ts';
import type { ExportOutput } from '../formats/files/output-file.ts';
import { getImportScratchFolder } from '../formats/files/partial-output.ts';
import { copyTrace } from '../exchange/qlab/trace-copy.ts';
import { readWhatIfs } from '../experiments/what-if/saved-what-ifs.ts';
import { listProfiles } from '../scenarios/profile.ts';
import { getVocabulary } from '../trace/model/protocols/protocols.ts';
import type { TraceInfo } from '../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../trace/model/queries/query-function.ts';
import { withTraceQueries } from '../trace/reader/open.ts';
import { renderReportPage } from './html/report-page.ts';
import { LIGHT_TOKENS } from './light-tokens.ts';
import { renderMarkdownReport } from './markdown-report.ts';
import { checkReplayPageSize, renderReplayPage } from './replay-page.ts';
import { gatherReportData } from './report-data.ts';
import type { ReportCheckResult } from './report-context.ts';
import { renderTextTimeline } from './text-timeline.ts';
import { pickMissingEventsFlag } from '../trace/model/missing-events.ts';
import {
  readDisplayNames,
  toDisplayNames,
  toNodeIds,
  withDisplayNames,
} from '../trace/model/display-names.ts';
import { assertReplaceable } from '../formats/files/assert-replaceable.ts';
import { pickChangedRules } from '../trace/model/run-rules.ts';

type Progress = (at: ImportExportProgress) => void;

/** Even the most repetitive run takes this many bytes per event in a replay page. */
const PAGE_BYTES_PER_EVENT_MIN = 20;

/**
 * Writes the report. A redacted report is made from a redacted copy of the trace, so it cannot contain anything
 * that redaction removes.
 *
 * @throws ExchangeError or TraceOpenError with a message for the user. No partial output is left behind.
 */
export async function writeReport(request: ReportRequest, progress: Progress): Promise<ReportOutcome> {
  const { traceFile, out, part, force } = request;
  const planned = { inputs: [traceFile], force };
  if (out !== null && out !== '-') assertReplaceable({ ...planned, file: out });
  // The supervisor removes this folder if the process is killed.
  const folder = getImportScratchFolder(part);
  try {
    createFolder(folder, out);
    const { text, ...outcome } = await render(request, folder, progress);
    const write = (output: ExportOutput): ExportOutput => {
      output.write(text);
      return output;
    };
    if (out === null) return { ...outcome, bytes: 0 };
    const { bytes } =
      out === '-'
        ? writeStandardOutput(write)
        : writeExportAtomically({ ...planned, file: out }, part, write);
    return { ...outcome, bytes };
  } finally {
    tryRemoveFolder(folder);
  }
}

function createFolder(folder: string, out: string | null): void {
  try {
    mkdirSync(folder, { mode: 0o700 });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new ExchangeError(`Cannot write ${out ?? folder} (${code}). Choose another folder.`, {
      cause: error,
    });
  }
}

async function render(
  request: ReportRequest,
  folder: string,
  progress: Progress,
): Promise<{ text: string } & Omit<ReportOutcome, 'bytes'>> {
  const { format, redact, range, title, foreign = false } = request;
  const copy = async (name: string, options: Partial<ExportOptions>): Promise<string> => {
    const out = path.join(folder, name);
    await copyTrace({ ...request, ...options, format: 'qlab', out, part: `${out}.part` }, progress);
    return out;
  };
  if (format === 'replay' && range === undefined) {
    const { events, forgotten } = await withTraceQueries(request.traceFile, { foreign }, (ask) =>
      ask('info', {}),
    );
    if (forgotten.length === 0) checkReplayPageSize(events * PAGE_BYTES_PER_EVENT_MIN);
  }
  const whole = redact ? await copy('redacted.qlab', { range: undefined }) : request.traceFile;
  const asItIs = { redact: false, title: undefined };
  const file =
    format === 'replay' ? await copy('shown.qlab', { traceFile: whole, ...(redact && asItIs) }) : whole;
  const compactTrace =
    format === 'replay' &&
    readFileSync(await copy('shown.qlab.gz', { ...asItIs, traceFile: file, range: undefined }));
  if (compactTrace) checkReplayPageSize((compactTrace.length * 4) / 3);
  // A copy of a time range lacks the events that the checks need.
  const checked = await check(range === undefined ? file : whole, foreign, progress);
  return withTraceQueries(file, { foreign }, async (queryById) => {
    const original = await queryById('info', {});
    const names = readDisplayNames(original.options);
    const query = withDisplayNames(queryById, names);
    const stored = toDisplayNames(original, names);
    const info: TraceInfo = redact || title === undefined ? stored : { ...stored, title };
    const ask: TraceQueryFunction = (name, params) =>
      name === 'info' ? Promise.resolve(info as never) : query(name, params);
    const result = checked.check ?? null;
    const loaded = await loadIncidents(ask);
    const summary = await summarizeIncidents(ask, loaded, result && toRunVerdict(result));
    const displayNames = Object.fromEntries(original.nodes.map((node) => [node, names.get(node) ?? node]));
    const outcome = {
      events: info.events,
      ...pickMissingEventsFlag(info),
      ...pickChangedRules(info),
      summary: { ...toNodeIds(summary, names), userNotes: await loadUserNotes(ask, info), displayNames },
    };
    // The results name members, and number the incidents of the whole run.
    const saved = redact || range !== undefined ? [] : readWhatIfs(request.traceFile, original.runId);
    const whatIfs = saved.map((one) => one.result);
    if (compactTrace)
      return { text: renderReplayPage({ compactTrace, info, check: result, whatIfs }), ...outcome };
    if (request.out === null) {
      const incident = sortWorstFirst(summary.incidents, info).find(
        ({ number }) => request.reproduce === 'worst' || request.reproduce === number,
      );
      if (incident === undefined) return { text: '', ...outcome };
      const profiles = listProfiles().map(({ name, title, options }) => ({ name, title, ...options }));
      const reproduction = await reproduceIncident(ask, loaded.run, incident, profiles);
      return { text: '', ...outcome, reproduction: toNodeIds(reproduction, names) };
    }
    const context = { ask, summary, checked, madeAt: new Date().toISOString() };
    const options = { sections: new Set(request.sections), redacted: redact, whatIfs: whatIfs.toReversed() };
    if (format === 'markdown') {
      const data = await gatherReportData(
        {
          ...context,
          paint: async (view) =>
            renderTextTimeline(await loadLanePicture(ask, info, summary.incidents, view), info),
        },
        options,
      );
      return { text: renderMarkdownReport(data), ...outcome };
    }
    const palette = createPalette(LIGHT_TOKENS, getVocabulary(info.protocol, info.coverage), info.coverage);
    // Loading this reads every sync, and only notes and violations have a picture of the Timeline.
    let drawn: TimelineImageRun | undefined;
    const paint = async (view: TimelineImageRange): Promise<TimelineImage> => {
      drawn ??= await loadTimelineImageRun(ask, info, summary.incidents);
      return renderTimelineImage(ask, palette, view, drawn);
    };
    const data = await gatherReportData({ ...context, paint }, options);
    return { text: renderReportPage(data), ...outcome };
  });
}

/** A report is still useful without verdicts, so a check that fails does not fail the report. */
function check(file: string, foreign: boolean, progress: Progress): Promise<ReportCheckResult> {
  const tell = ({ share }: { share: number }): void => progress({ phase: 'checking', done: share, total: 1 });
  return checkTrace(file, { foreign, limits: BOUNDED_SEARCH_LIMITS, tell }).then(
    (result) => ({ check: result }),
    (error: unknown) => ({ error: getErrorMessage(error) }),
  );
}
