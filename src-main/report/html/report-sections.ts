/** The sections of a report that follow the bookmarks: the tables, the latency chart and the settings. */
import { drawFigure } from '../../experiments/figure/draw-figure.ts';
import { renderFigureSvg } from '../../experiments/figure/figure-svg.ts';
import type { TimeChartDescription } from '../../explain/charts/chart-description.ts';
import { listClientFigures } from '../../explain/charts/client-figures.ts';
import { describeMeasuredTime } from '../../explain/wording/describe-measures.ts';
import { describeLatencyChart, describeThroughputChart } from '../../explain/charts/describe-charts.ts';
import { buildOperationSeries } from '../../explain/charts/operation-series.ts';
import { formatRunTime, getDefaultTimeScale } from '../../explain/drawing/ruler.ts';
import {
  formatElectionTerm,
  formatTimeToFirstCommit,
  formatVoters,
} from '../../explain/wording/election-times.ts';
import { formatFaultTitle, formatFaultParameterLines } from '../../explain/wording/faults.ts';
import { bytes, formatCount, pluralize } from '../../explain/wording/format.ts';
import { isInferredStall } from '../../explain/summary/fault-sentences.ts';
import { describeImportedFiles } from '../../explain/summary-layout/appendix.ts';
import { readImportSummary } from '../../formats/model/import-summary.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import {
  getMeasureCertainty,
  formatCampaign,
  formatMeasure,
  formatWithCertainty,
  type RunMetricName,
} from '../../trace/model/coverage/certainty.ts';
import { hasClientTimes, hasServerClocks, type Coverage } from '../../trace/model/coverage/coverage.ts';
import { getLeaderlessTimeMs } from '../../trace/model/elections/leaderless-periods.ts';
import { isInferredFault } from '../../trace/model/faults/inferred.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import type { ElectionRow, FaultRow } from '../../trace/model/queries/rows.ts';
import { LIGHT_TOKENS } from '../light-tokens.ts';
import { html, Markup } from './markup.ts';
import type { ReportData } from '../report-data.ts';
import {
  renderFold,
  renderHeadingCells,
  renderListFold,
  renderRunLink,
  renderNumberCells,
  renderTable,
  renderTableSection,
} from './report-table.ts';

export function renderElectionsSection(data: ReportData): Markup | false {
  const { elections: rows, info } = data;
  const words = getVocabulary(info.protocol, info.coverage);
  if (!words.isLed) return ballots(data);
  const { coverage } = info;
  // Server logs are too coarse to time the phases of an election.
  const hasPhases = !hasServerClocks(coverage);
  return renderTableSection({
    id: 'elections',
    title: 'Elections',
    headings: [
      'leader',
      `#${words.term}`,
      'previous leader',
      '#elected at',
      ...(hasPhases
        ? [
            '#detection',
            '#campaign',
            `#${words.firstCommit}`,
            '#total',
            '#longest wait',
            `#${words.splitVotes}`,
          ]
        : []),
      `${words.votes} from`,
      '',
    ],
    rows: rows.map(
      (row) =>
        html`<tr>
          <th scope="row">${row.leader}</th>
          ${renderNumberCells(formatElectionTerm(row, words))}
          <td>${row.previousLeader ?? (coverage.roles === 'full' ? 'none' : 'unknown')}</td>
          ${renderNumberCells(formatRunTime(info, row.electedNs), ...(hasPhases ? electionTimes(row, words, coverage) : []))}
          <td>${formatVoters(row, coverage)}</td>
          <td>${renderRunLink(data, row.startedNs, `election:${row.number}`)}</td>
        </tr>`,
    ),
  });
}

function electionTimes(row: ElectionRow, words: ProtocolVocabulary, coverage: Coverage): string[] {
  return [
    msText('detection', coverage, row.detectionMs),
    formatCampaign(row.campaignMs, row, coverage),
    formatTimeToFirstCommit(row, formatMilliseconds(row.firstCommitMs ?? 0), words, coverage),
    msText('leaderless', coverage, getLeaderlessTimeMs(row)),
    `${row.isDowntimeOpen ? '≥ ' : ''}${msText('downtime', coverage, row.downtimeMs)}`,
    formatMeasure('splitVotes', coverage, row.splitVotes, formatCount),
  ];
}

function msText(measure: RunMetricName, coverage: Coverage, ms: number | null): string {
  if (ms !== null) return formatMeasure(measure, coverage, ms, formatMilliseconds);
  return formatWithCertainty('–', getMeasureCertainty(measure, coverage));
}

/** Renders the ballots table, which replaces the elections table for basic Paxos. */
function ballots({ totals }: ReportData): Markup | false {
  return renderTableSection({
    id: 'elections',
    title: 'Ballots',
    headings: ['proposer', '#chosen', '#preempted'],
    rows: (totals.ballots ?? []).map(
      ({ node, chosen, outbid }) =>
        html`<tr>
          <th scope="row">${node}</th>
          ${renderNumberCells(formatCount(chosen), formatCount(outbid))}
        </tr>`,
    ),
  });
}

export function renderMetricsSection(data: ReportData): Markup | false {
  const { operations, messages } = data.totals;
  if (operations.invoked + messages.sent === 0) return false;
  return renderFold(
    'figures',
    'Operations and messages',
    html`${operations.invoked > 0 && html`${clientsTable(data)} ${operationsTable(data)}`}
    ${messages.sent > 0 && messagesTable(data)}`,
  );
}

function clientsTable({ clients, info }: ReportData): Markup | false {
  const rows = listClientFigures(clients, info.coverage).map(
    ({ name, value }) =>
      html`<tr>
        <th scope="row">${name}</th>
        ${renderNumberCells(value)}
      </tr>`,
  );
  const caption = describeMeasuredTime(clients);
  return (
    hasClientTimes(info.coverage) &&
    rows.length > 0 &&
    renderTable({ caption, headings: ['measure', '#value'], rows })
  );
}

function operationsTable({ figures: run, totals, info }: ReportData): Markup {
  const { coverage, forgotten } = info;
  const names = { ok: 'acknowledged', fail: 'failed', unknown: 'unknown', open: 'never completed' };
  const invoked = formatMeasure('operations', coverage, totals.operations.invoked, (n) =>
    pluralize(n, 'operation'),
  );
  return html`<div class="scroll">
    <table>
      <caption>
        Client operations of the whole run, by outcome:
        ${invoked}${forgotten.length > 0 && ' (the table covers only those that were kept)'}.
      </caption>
      <thead>
        <tr>
          ${renderHeadingCells('outcome', '#operations')}
        </tr>
      </thead>
      <tbody>
        ${run.operations.map(
          (row) =>
            html`<tr>
              <th scope="row">${names[row.outcome]}</th>
              ${renderNumberCells(formatMeasure('operations', coverage, row.count, formatCount))}
            </tr>`,
        )}
      </tbody>
    </table>
  </div>`;
}

function messagesTable({ figures: run, totals, info }: ReportData): Markup {
  const { coverage, forgotten } = info;
  const messages = (value: number): string => formatMeasure('messages', coverage, value, formatCount);
  return html`<div class="scroll">
    <table>
      <caption>
        Messages by type: ${messages(totals.messages.sent)} sent, ${messages(totals.messages.delivered)}
        delivered${forgotten.length > 0 && ' (the table covers only those that were kept)'}.
      </caption>
      <thead>
        <tr>
          ${renderHeadingCells('type', '#sent', '#delivered', '#not delivered', '#bytes')}
        </tr>
      </thead>
      <tbody>
        ${run.messages.map(
          (row) =>
            html`<tr>
              <th scope="row">${row.type}</th>
              ${renderNumberCells(messages(row.sent), messages(row.delivered), formatMeasure('undelivered', coverage, row.sent - row.delivered, formatCount), formatMeasure('messageBytes', coverage, row.bytes, bytes))}
            </tr>`,
        )}
      </tbody>
    </table>
  </div>`;
}

/** The width of a chart in points, before the style sheet enlarges it to the width of the page. */
const CHART_WIDTH = 550;

export function renderLatencySection({
  buckets,
  latency,
  elections,
  faults,
  info,
}: ReportData): Markup | false {
  const marks = { elections, faults, endNs: info.durationNs, scale: getDefaultTimeScale(info) };
  const series = buildOperationSeries(buckets, marks.endNs);
  if (!hasClientTimes(info.coverage) || !series.p50.some(({ y }) => y !== null)) return false;
  const latencies = buildOperationSeries(latency.buckets, marks.endNs);
  const render = (chart: TimeChartDescription, height: number, text: string): Markup => {
    const figure = {
      ...chart,
      series: chart.series.map((one) => ({ ...one, points: one.screenPoints ?? one.points })),
      // The axis ends at a round number, which may be after the end of the run.
      xExtent: [0, chart.end],
      note: `${chart.note} The run ends at ${formatRunTime(info, marks.endNs)}.`,
    };
    const svg = renderFigureSvg(drawFigure(figure, { width: CHART_WIDTH, height, style: 'colour' }));
    return html`<figure class="chart" role="img" aria-label="${text}">${new Markup(svg)}</figure>`;
  };
  return renderFold(
    'latency',
    'Latency over time',
    html`${render(describeLatencyChart({ title: '', kind: latency.kind }, latencies, marks, LIGHT_TOKENS), 180, `The latency (p50 and p99) of acknowledged ${latency.kind}s over the run.`)}
    ${render(describeThroughputChart({ title: '' }, series, marks, LIGHT_TOKENS), 135, 'Acknowledged operations per second over the run.')}`,
  );
}

export function renderFaultsSection(data: ReportData): Markup | false {
  const { faults: rows, exits, info } = data;
  if (exits.length > 0) return processExits(data);
  const formatParameters = (row: FaultRow): string =>
    isInferredFault(row) ? '' : formatFaultParameterLines(row.parameters).join(', ');
  const hasParameters = rows.some((row) => formatParameters(row) !== '');
  return renderTableSection({
    id: 'faults',
    title: 'Faults',
    headings: ['fault', '#from', '#to', ...(hasParameters ? ['parameters'] : []), ''],
    rows: rows.map(
      (row) =>
        html`<tr>
          <th scope="row">${formatFaultTitle(row)}</th>
          ${renderNumberCells(`${isInferredStall(row) ? 'before ' : ''}${formatRunTime(info, row.fromNs, isInferredStall(row) ? 'up' : 'nearest')}`, row.toNs === null ? 'the end' : formatRunTime(info, row.toNs))}
          ${hasParameters && html`<td>${formatParameters(row) || '–'}</td>`}
          <td>${renderRunLink(data, row.fromNs, `fault:${row.id}`)}</td>
        </tr>`,
    ),
  });
}

/** Lists process exits in place of the faults, for a trace that does not record faults. */
function processExits(data: ReportData): Markup | false {
  return renderTableSection({
    id: 'faults',
    title: 'Faults',
    caption:
      'This run does not record faults. It shows the following node crashes and stops, and there may have been others.',
    headings: ['event', '#at', ''],
    rows: data.exits.map(
      ({ id, text, event }) =>
        html`<tr>
          <th scope="row">${text}</th>
          ${renderNumberCells(formatRunTime(data.info, event.atNs))}
          <td>${renderRunLink(data, event.atNs, `event:${id}`)}</td>
        </tr>`,
    ),
  });
}

export function renderSettingsSection(data: ReportData): Markup | false {
  const { options, scenario, coverage } = data.info;
  const imported = readImportSummary(options);
  if (imported)
    return renderListFold('settings', 'How these logs were read', describeImportedFiles(imported));
  return renderFold(
    'settings',
    'Settings and scenario',
    html`<h3>${coverage.setup === 'none' ? 'Source of the run' : 'Node options'}</h3>
      <pre>${JSON.stringify(options, null, 2)}</pre>
      ${
        scenario !== null &&
        !data.redacted &&
        html`<h3>Scenario</h3>
          <pre>${scenario}</pre>`
      }`,
  );
}
