/**
 * Renders a report as a single self-contained HTML page, with no scripts, external files or network requests.
 */
import type { ReportSection } from '../../formats/model/report-formats.ts';
import { formatDuration } from '../../text/time-format.ts';
import {
  getMeasureCertainty,
  formatMeasure,
  formatWithCertainty,
} from '../../trace/model/coverage/certainty.ts';
import { formatSystem, getNamedSystem } from '../../trace/model/coverage/run-system.ts';
import type { TimelineImage } from '../../explain/timeline/timeline-image.ts';
import { bytes, formatCount, pluralize } from '../../explain/wording/format.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import { LIGHT_TOKENS } from '../light-tokens.ts';
import { html, Markup } from './markup.ts';
import { renderChecksSection } from './report-checks.ts';
import { describeReportOrigin, type ReportData } from '../report-data.ts';
import { formatUtcTime } from '../../text/utc-time.ts';
import { renderBookmarksSection } from './report-bookmarks.ts';
import { renderOpening } from './report-incidents.ts';
import { renderRoundsSection } from './report-rounds.ts';
import {
  renderElectionsSection,
  renderFaultsSection,
  renderMetricsSection,
  renderLatencySection,
  renderSettingsSection,
} from './report-sections.ts';
import { buildReportCss } from './report-style.ts';
import { renderFold, renderListFold } from './report-table.ts';
import { renderWhatIf } from './report-what-if.ts';

export function renderReportPage(data: ReportData<TimelineImage>): string {
  const { info } = data;
  const part = (
    section: ReportSection,
    render: (data: ReportData<TimelineImage>) => Markup | false,
  ): Markup | false => data.sections.has(section) && render(data);
  const page = html`<!doctype html>
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta
          http-equiv="Content-Security-Policy"
          content="default-src 'none'; img-src data:; style-src 'unsafe-inline'"
        />
        <meta name="generator" content="Quorum Lab" />
        <title>${info.title} – report</title>
        <style>
          ${new Markup(buildReportCss(LIGHT_TOKENS))}
        </style>
      </head>
      <body>
        <main>
          ${renderOpening(data)} ${(data.whatIfs ?? []).map(renderWhatIf)}
          ${part('findings', renderChecksSection)}
          ${renderListFold('unknowns', 'What could not be known', data.summary.unknowns)}
          ${part('elections', renderElectionsSection)} ${part('elections', renderRoundsSection)}
          ${part('figures', renderMetricsSection)} ${part('latency', renderLatencySection)}
          ${part('faults', renderFaultsSection)} ${part('settings', renderSettingsSection)}
          ${renderFold(
            'run',
            'About this run',
            html`<p>${data.summary.summary.join(' ')}</p>
              ${facts(data)}`,
          )}
          ${part('moments', renderBookmarksSection)}
          <footer>
            ${describeReportOrigin(data)}
            ${!data.redacted && 'The links open in Quorum Lab on any machine that has this run.'}
          </footer>
        </main>
      </body>
    </html> `;
  return page.text;
}

function facts({ info, figures: run, elections: held }: ReportData): Markup {
  const { machine, versions, coverage } = info;
  const words = getVocabulary(info.protocol, info.coverage);
  const hasSetup = coverage.setup !== 'none';
  const system = getNamedSystem(info);
  const rows: [string, string, wide?: boolean][] = [
    ...(system ? [['system', formatSystem(system)] as [string, string]] : []),
    ['started', coverage.times === 'none' ? 'unknown' : formatUtcTime(info.startedAt)],
    ['duration', formatMeasure('duration', coverage, info.durationNs, formatDuration)],
    ['nodes', formatWithCertainty(info.nodes.join(', '), getMeasureCertainty('nodes', coverage))],
    ...(hasSetup
      ? ([
          ['seed', String(info.seed)],
          ['status', info.status],
          ['gaps', formatCount(info.gaps)],
        ] satisfies [string, string][])
      : []),
    ...(words.isLed
      ? [['elections', formatMeasure('elections', coverage, held.length, formatCount)] as [string, string]]
      : []),
    [`highest ${words.term}`, formatMeasure('highestTerm', coverage, run.termMax, words.number)],
    ['events', formatCount(info.events)],
    ['messages', formatMeasure('messages', coverage, info.messages, formatCount)],
    ['trace file', bytes(info.fileBytes)],
    ['schema', `version ${info.schemaVersion}`],
    [
      'machine',
      hasSetup ? `${machine.os}, ${machine.cpu}, ${pluralize(machine.cores, 'core')}` : 'unknown',
      true,
    ],
    [
      'versions',
      Object.entries(versions)
        .filter(([name]) => !name.startsWith('system'))
        .map(([name, version]) => `${name} ${version}`)
        .join(', '),
      true,
    ],
    ['run', info.runId, true],
  ];
  return html`<dl>
    ${rows.map(
      ([name, value, wide]) =>
        html`<dt>${name}</dt><dd${wide === true && new Markup(' class="wide"')}>${value}</dd>`,
    )}
  </dl>`;
}
