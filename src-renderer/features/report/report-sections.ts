/** The parts of a report behind the marked moments: tables, a chart, and the settings. */
import { leaderlessMs, wordsOf } from '../../../src-main/api/index.ts';
import type { TraceInfo } from '../../../src-main/api/index.ts';
import { faultTitle } from '../../wording/faults.ts';
import { bytes, count, counted, milliseconds } from '../../wording/figures.ts';
import { formatMoment } from '../../wording/time.ts';
import { latencyChart } from './latency-chart.ts';
import { html } from './markup.ts';
import type { Markup } from './markup.ts';
import type { ReportChoice, ReportData } from './report-data.ts';
import { headings, linkTo, numbers, table } from './report-table.ts';

export function elections(data: ReportData): Markup {
  const { elections: rows, info } = data;
  const words = wordsOf(info.protocol);
  if (!words.isLed) return ballots(data);
  const ms = (value: number | null): string => (value === null ? '–' : milliseconds(value));
  return table({
    id: 'elections',
    title: 'Elections',
    none: 'No leader was elected.',
    headings: [
      'leader',
      `#${words.term}`,
      'before',
      '#elected at',
      '#detection',
      '#campaign',
      `#${words.firstCommit}`,
      '#leaderless',
      '#clients waited',
      `#${words.splitVotes}`,
      `${words.votes} from`,
      '',
    ],
    rows: rows.map(
      (row) =>
        html`<tr>
          <th scope="row">${row.leader}</th>
          ${numbers(words.number(row.term))}
          <td>${row.previousLeader ?? 'nobody'}</td>
          ${numbers(formatMoment(row.electedNs, 4), ms(row.detectionMs), ms(row.campaignMs), row.firstCommitMs === null ? (row.firstCommitNs === null ? 'never' : words.nothingToCommit) : ms(row.firstCommitMs), ms(leaderlessMs(row)), ms(row.downtimeMs), row.splitVotes)}
          <td>${row.voters.join(', ')}</td>
          <td>${linkTo(info, row.startedNs, `election:${row.number}`)}</td>
        </tr>`,
    ),
  });
}

/** Where nobody leads. */
function ballots({ totals }: ReportData): Markup {
  return table({
    id: 'elections',
    title: 'Ballots',
    none: 'Nobody proposed anything.',
    headings: ['proposer', '#chosen', '#outbid'],
    rows: (totals.ballots ?? []).map(
      ({ node, chosen, outbid }) =>
        html`<tr>
          <th scope="row">${node}</th>
          ${numbers(count(chosen), count(outbid))}
        </tr>`,
    ),
  });
}

export function figures({ figures: run, totals, info }: ReportData): Markup {
  const isPart = info.forgotten.length > 0;
  const ms = (value: number | null): string => (value === null ? '–' : milliseconds(value));
  const names = { ok: 'acknowledged', fail: 'failed', unknown: 'unknown', open: 'never ended' };
  return html`<section aria-labelledby="figures">
    <h2 id="figures">Operations and messages</h2>
    <div class="scroll">
      <table>
        <caption>
          Client operations by outcome, and how long they took:
          ${counted(totals.operations.invoked, 'operation')}${isPart && ', of which the table tells those that were kept'}.
        </caption>
        <thead>
          <tr>
            ${headings('outcome', '#operations', '#p50', '#p99')}
          </tr>
        </thead>
        <tbody>
          ${run.operations.map(
            (row) =>
              html`<tr>
                <th scope="row">${names[row.outcome]}</th>
                ${numbers(count(row.count), ms(row.p50Ms), ms(row.p99Ms))}
              </tr>`,
          )}
        </tbody>
      </table>
    </div>
    <div class="scroll">
      <table>
        <caption>
          Messages by type: ${count(totals.messages.sent)} sent, ${count(totals.messages.delivered)}
          delivered${isPart && '; the table tells of those that were kept'}.
        </caption>
        <thead>
          <tr>
            ${headings('type', '#sent', '#delivered', '#not delivered', '#bytes')}
          </tr>
        </thead>
        <tbody>
          ${run.messages.map(
            (row) =>
              html`<tr>
                <th scope="row">${row.type}</th>
                ${numbers(count(row.sent), count(row.delivered), count(row.sent - row.delivered), bytes(row.bytes))}
              </tr>`,
          )}
        </tbody>
      </table>
    </div>
  </section>`;
}

export function latency({ buckets, elections: held, faults: injected, info }: ReportData): Markup {
  const chart = latencyChart({ buckets, elections: held, faults: injected, endNs: info.durationNs });
  const content =
    chart === null
      ? html`<p class="muted">No client operation was acknowledged.</p>`
      : html`<figure>
          ${chart}
          <figcaption>
            Above: latency of acknowledged operations, p50 blue and p99 violet, logarithmic. Below:
            acknowledged a second, green. Tinted:
            faults.${wordsOf(info.protocol).isLed && ' Upright lines: a leader took office.'}
          </figcaption>
        </figure>`;
  return html`<section aria-labelledby="latency">
    <h2 id="latency">Latency over time</h2>
    ${content}
  </section>`;
}

export function faults({ faults: rows, info }: ReportData): Markup {
  return table({
    id: 'faults',
    title: 'Faults',
    none: 'Nothing was injected.',
    headings: ['fault', '#from', '#to', 'parameters', ''],
    rows: rows.map(
      (row) =>
        html`<tr>
          <th scope="row">${faultTitle(row)}</th>
          ${numbers(formatMoment(row.fromNs, 4), row.toNs === null ? 'the end' : formatMoment(row.toNs, 4))}
          <td>${parameterWords(row.parameters)}</td>
          <td>${linkTo(info, row.fromNs, `fault:${row.id}`)}</td>
        </tr>`,
    ),
  });
}

/** `meanMs 20, jitterMs 5`; a partition's shape is in its title. */
function parameterWords(parameters: object): string {
  const words = Object.entries(parameters).flatMap(([name, value]) =>
    name === 'shape' ? [] : [`${name} ${typeof value === 'object' ? JSON.stringify(value) : String(value)}`],
  );
  return words.join(', ') || '–';
}

export function settings({ options, scenario }: TraceInfo, { redacted }: ReportChoice): Markup {
  const script =
    scenario === null
      ? html`<p class="muted">The run was no scenario: it was worked by hand.</p>`
      : redacted
        ? html`<p class="muted">The scenario was left out.</p>`
        : html`<h3>Scenario</h3>
            <pre>${scenario}</pre>`;
  return html`<section aria-labelledby="settings">
    <h2 id="settings">Settings and scenario</h2>
    <h3>Options of the replicas</h3>
    <pre>${JSON.stringify(options, null, 2)}</pre>
    ${script}
  </section>`;
}
