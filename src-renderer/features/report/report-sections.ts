/** The sections of a report that follow the bookmarks: the tables, the latency chart and the settings. */
import {
  COVERAGE_ASPECT_NAMES,
  getMeasureCertainty,
  formatMilliseconds,
  getLeaderlessTimeMs,
  formatMeasure,
  hasClientTimes,
  formatWithCertainty,
  getVocabulary,
} from '../../../src-main/api/index.ts';
import type {
  CoverageAspect,
  Coverage,
  ElectionRow,
  EventDetail,
  ProtocolVocabulary,
  RunMetricName,
  TraceInfo,
} from '../../../src-main/api/index.ts';
import { formatRunTime } from '../../drawing/ruler.ts';
import { formatElectionTerm, formatTimeToFirstCommit, formatVoters } from '../../wording/election-times.ts';
import { formatFaultTitle, formatFaultParameterLines } from '../../wording/faults.ts';
import { bytes, formatCount, pluralize } from '../../wording/format.ts';
import { renderLatencyChart } from './latency-chart.ts';
import { html } from './markup.ts';
import type { Markup } from './markup.ts';
import type { ReportOptions, ReportData } from './report-data.ts';
import { renderHeadingCells, renderRunLink, renderNumberCells, renderTableSection } from './report-table.ts';

export function renderElectionsSection(data: ReportData): Markup {
  const { elections: rows, info } = data;
  const words = getVocabulary(info.protocol, info.coverage);
  if (!words.isLed) return ballots(data);
  const { coverage } = info;
  return renderTableSection({
    id: 'elections',
    title: 'Elections',
    none: emptyText('roles', coverage, 'No leader was elected.'),
    headings: [
      'leader',
      `#${words.term}`,
      'previous leader',
      '#elected at',
      '#detection',
      '#campaign',
      `#${words.firstCommit}`,
      '#leaderless',
      '#client downtime',
      `#${words.splitVotes}`,
      `${words.votes} from`,
      '',
    ],
    rows: rows.map(
      (row) =>
        html`<tr>
          <th scope="row">${row.leader}</th>
          ${renderNumberCells(formatElectionTerm(row, words))}
          <td>${row.previousLeader ?? (coverage.roles === 'full' ? 'none' : 'unknown')}</td>
          ${renderNumberCells(formatRunTime(info, row.electedNs), ...electionTimes(row, words, coverage))}
          <td>${formatVoters(row, coverage)}</td>
          <td>${renderRunLink(info, row.startedNs, `election:${row.number}`)}</td>
        </tr>`,
    ),
  });
}

function electionTimes(row: ElectionRow, words: ProtocolVocabulary, coverage: Coverage): string[] {
  return [
    msText('detection', coverage, row.detectionMs),
    msText('campaign', coverage, row.campaignMs),
    formatTimeToFirstCommit(row, formatMilliseconds(row.firstCommitMs ?? 0), words, coverage),
    msText('leaderless', coverage, getLeaderlessTimeMs(row)),
    msText('downtime', coverage, row.downtimeMs),
    formatMeasure('splitVotes', coverage, row.splitVotes, formatCount),
  ];
}

function msText(measure: RunMetricName, coverage: Coverage, ms: number | null): string {
  return formatWithCertainty(
    ms === null ? '–' : formatMilliseconds(ms),
    getMeasureCertainty(measure, coverage, ms),
  );
}

/**
 * Returns the text for a report section that has no rows. The `absent` text claims that nothing happened, so
 * it is used only if the trace fully records this kind of data.
 */
function emptyText(aspect: CoverageAspect, coverage: Coverage, absent: string): string {
  if (coverage[aspect] === 'full') return absent;
  const name = COVERAGE_ASPECT_NAMES[aspect];
  return coverage[aspect] === 'none'
    ? `Unknown: the trace does not record ${name}.`
    : `Unknown: none were recorded, but the trace records ${name} only partially.`;
}

/** Renders the ballots table, which replaces the elections table for basic Paxos. */
function ballots({ totals }: ReportData): Markup {
  return renderTableSection({
    id: 'elections',
    title: 'Ballots',
    none: 'No value was proposed.',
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

export function renderMetricsSection(data: ReportData): Markup {
  const { coverage } = data.info;
  const unknown = (aspect: CoverageAspect): Markup | false =>
    coverage[aspect] === 'none' && html`<p class="muted">${emptyText(aspect, coverage, '')}</p>`;
  return html`<section aria-labelledby="figures">
    <h2 id="figures">Operations and messages</h2>
    ${unknown('clients') || operationsTable(data)} ${unknown('messages') || messagesTable(data)}
  </section>`;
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
        Client operations and their latency, by outcome:
        ${invoked}${forgotten.length > 0 && ' (the table covers only those that were kept)'}.
      </caption>
      <thead>
        <tr>
          ${renderHeadingCells('outcome', '#operations', '#p50', '#p99')}
        </tr>
      </thead>
      <tbody>
        ${run.operations.map(
          (row) =>
            html`<tr>
              <th scope="row">${names[row.outcome]}</th>
              ${renderNumberCells(formatMeasure('operations', coverage, row.count, formatCount), msText('latency', coverage, row.p50Ms), msText('latency', coverage, row.p99Ms))}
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

export function renderLatencySection({
  buckets,
  elections: held,
  faults: injected,
  info,
}: ReportData): Markup {
  const { coverage, durationNs: endNs } = info;
  const isTimed = hasClientTimes(coverage);
  const chart = isTimed ? renderLatencyChart({ buckets, elections: held, faults: injected, endNs }) : null;
  const none = isTimed
    ? emptyText('clients', coverage, 'No client operation was acknowledged.')
    : 'Unknown: the source has no timestamps.';
  const content =
    chart === null
      ? html`<p class="muted">${none}</p>`
      : html`<figure>
          ${chart}
          <figcaption>
            Top: latency of acknowledged operations on a log scale (p50 in blue, p99 in violet). Bottom:
            acknowledged operations per second (green). Shaded areas are
            faults.${getVocabulary(info.protocol).isLed && ' Vertical lines mark new leaders.'}
          </figcaption>
        </figure>`;
  return html`<section aria-labelledby="latency">
    <h2 id="latency">Latency over time</h2>
    ${content}
  </section>`;
}

export function renderFaultsSection({ faults: rows, exits, info }: ReportData): Markup {
  if (exits.length > 0) return processExits(exits, info);
  return renderTableSection({
    id: 'faults',
    title: 'Faults',
    none: emptyText('faults', info.coverage, 'No faults were injected.'),
    headings: ['fault', '#from', '#to', 'parameters', ''],
    rows: rows.map(
      (row) =>
        html`<tr>
          <th scope="row">${formatFaultTitle(row)}</th>
          ${renderNumberCells(formatRunTime(info, row.fromNs), row.toNs === null ? 'the end' : formatRunTime(info, row.toNs))}
          <td>${formatFaultParameterLines(row.parameters).join(', ') || '–'}</td>
          <td>${renderRunLink(info, row.fromNs, `fault:${row.id}`)}</td>
        </tr>`,
    ),
  });
}

/** Lists process exits in place of the faults, for a trace that does not record faults. */
function processExits(exits: readonly EventDetail[], info: TraceInfo): Markup {
  return renderTableSection({
    id: 'faults',
    title: 'Faults',
    none: '',
    caption:
      'The trace does not record faults. It shows the following server crashes and stops, and there may have been others.',
    headings: ['event', '#at', ''],
    rows: exits.map(
      ({ id, text, event }) =>
        html`<tr>
          <th scope="row">${text}</th>
          ${renderNumberCells(formatRunTime(info, event.atNs))}
          <td>${renderRunLink(info, event.atNs, `event:${id}`)}</td>
        </tr>`,
    ),
  });
}

export function renderSettingsSection(
  { options, scenario, coverage }: TraceInfo,
  { redacted }: ReportOptions,
): Markup {
  const script =
    scenario === null
      ? coverage.setup !== 'none' &&
        html`<p class="muted">This run was controlled manually, without a scenario.</p>`
      : redacted
        ? html`<p class="muted">The scenario is redacted.</p>`
        : html`<h3>Scenario</h3>
            <pre>${scenario}</pre>`;
  return html`<section aria-labelledby="settings">
    <h2 id="settings">Settings and scenario</h2>
    <h3>${coverage.setup === 'none' ? 'Source of the trace' : 'Replica options'}</h3>
    <pre>${JSON.stringify(options, null, 2)}</pre>
    ${script}
  </section>`;
}
