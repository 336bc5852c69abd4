/** The opening of a report: the result, the picture, and one row for each effect. */
import { createPalette } from '../../explain/drawing/palette.ts';
import { listRemedies } from '../../explain/remedies/list-remedies.ts';
import { placeNotes, type StoryRow } from '../../explain/story/notes.ts';
import { formatOtherFaults } from '../../explain/story/other-faults.ts';
import { drawLanePicture } from '../../explain/summary-layout/draw-lane-picture.ts';
import {
  dropTimeZone,
  formatCause,
  formatCertainty,
  listCauses,
} from '../../explain/summary-layout/cause-list.ts';
import {
  findIncident,
  findShownCause,
  findSlowdown,
  formatCell,
  layoutEffectTable,
  selectUnfoldedRows,
  type EffectColumn,
} from '../../explain/summary-layout/effect-table.ts';
import type { LanePicture } from '../../explain/summary-layout/lane-picture.ts';
import { layoutWarningTable } from '../../explain/summary-layout/warning-table.ts';
import { isMemberName, splitAtNames } from '../../explain/wording/member-names.ts';
import type { Cause, CauseEvidence } from '../../formats/model/diagnosis.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import type { Effect, UserNote } from '../../formats/model/story.ts';
import { pluralize } from '../../text/words.ts';
import { MISSING_EVENTS_NOTE } from '../../trace/model/missing-events.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import { listChangedRuleNotes } from '../../trace/wording/describe-changed-rules.ts';
import { LIGHT_TOKENS } from '../light-tokens.ts';
import type { ReportData } from '../report-data.ts';
import { html, Markup } from './markup.ts';
import { renderShape } from './report-picture.ts';
import { renderRemedy } from './report-remedy.ts';
import { renderRunLink } from './report-table.ts';
import { renderSourceLines, renderWarnings } from './report-warnings.ts';

/** The widths of a picture on a large screen or on paper, and on a phone. */
type PictureWidths = Readonly<Record<'for-page' | 'for-phone', number>>;

const PICTURE_PX: PictureWidths = { 'for-page': 896, 'for-phone': 358 };
/** A close-up is inside a row, which is indented. */
const CLOSE_UP_PX: PictureWidths = { 'for-page': 840, 'for-phone': 314 };

export function renderOpening(data: ReportData): Markup {
  const { info, summary, findings } = data;
  const link = findings.length > 0 && html`<a href="#findings">Show the evidence</a>`;
  const warnings = layoutWarningTable(summary, info);
  return html`<header>
      <p class="muted">${info.title}</p>
      <h1>${summary.headline}</h1>
      <p class="lead">${[summary.outcome, ...summary.facts].join(' ')}</p>
      ${summary.caveats.length > 0 && html`<p class="muted">${summary.caveats.join(' ')}</p>`}
      ${listChangedRuleNotes(info).map((note) => html`<p><strong>${note}</strong></p>`)}
      ${info.isMissingEvents === true && html`<p class="alert">${MISSING_EVENTS_NOTE}</p>`}
      ${summary.alerts.length > 0 && html`<p class="alert">${summary.alerts.join(' ')} ${link}</p>`}
    </header>
    ${warnings.isProminent && renderWarnings(warnings)} ${renderLanePicture(data.picture, data, PICTURE_PX)}
    ${renderEffects(data)}
    ${summary.otherFaults.length > 0 && html`<p class="muted">${formatOtherFaults(summary.otherFaults)}</p>`}
    ${listRemedies(summary.incidents).map(renderRemedy)} ${!warnings.isProminent && renderWarnings(warnings)}`;
}

/** Draws the picture for each width, because a scaled one would have unreadable labels. The style sheet shows one. */
function renderLanePicture(picture: LanePicture, { info }: ReportData, widths: PictureWidths): Markup[] {
  const palette = createPalette(LIGHT_TOKENS, getVocabulary(info.protocol, info.coverage), info.coverage);
  return Object.entries(widths).flatMap(([use, width]) => {
    const drawing = drawLanePicture(picture, info, palette, width);
    if (drawing === null) return [];
    const { heightPx, text, shapes } = drawing;
    return html`<svg class="lanes ${use}" viewBox="0 0 ${width} ${heightPx}" role="img" aria-label="${text}">
      ${shapes.map(renderShape)}
    </svg>`;
  });
}

function renderEffects(data: ReportData): Markup | false {
  const { summary, info } = data;
  const rows = placeNotes(summary.effects, data.notes);
  if (rows.length === 0) return false;
  const { columns, template, caption } = layoutEffectTable(summary, info);
  const shown = selectUnfoldedRows(rows);
  const folded = rows.filter((row) => !shown.includes(row));
  const render = (row: StoryRow<UserNote>): Markup =>
    html`<div class="effect">
      ${row.effect === null ? row.notes.map(renderNote) : renderEffect(row.effect, row.notes, columns, data)}
    </div>`;
  return html`<section class="incidents" aria-label="Incidents" style="--columns:${template}">
    ${caption !== '' && html`<p>${caption}</p>`}
    ${
      summary.effects.length > 0 &&
      html`<div class="row headings" aria-hidden="true">
        <span></span>${columns.map(({ heading }) => html`<span>${heading}</span>`)}
      </div>`
    }
    ${shown.map(render)}
    ${
      folded.length > 0 &&
      html`<details class="fold">
        <summary>${pluralize(folded.length, 'less serious incident')}</summary>
        ${folded.map(render)}
      </details>`
    }
  </section>`;
}

function renderNote({ time, text }: UserNote): Markup {
  return html`<span class="note"><span class="muted">Note at ${time}</span><span>${text}</span></span>`;
}

/** The notes are part of the row, so that they precede its evidence and are shown while it is closed. */
function renderEffect(
  effect: Effect,
  notes: readonly UserNote[],
  columns: readonly { name: EffectColumn }[],
  data: ReportData,
): Markup {
  const incident = findIncident(effect, data.summary);
  const slowdown = findSlowdown(effect, data.summary);
  const evidence = incident?.causes.flatMap((cause) => cause.evidence) ?? [];
  return html`<details id="incident-${effect.id}" ${effect.rank === 1 && new Markup(' open')}>
    <summary class="row">
      <span class="place"></span
      >${columns.map(({ name }) => renderCell(effect, name, data))}${notes.map(renderNote)}
    </summary>
    <div class="opened" style="--time:${measureTimes(evidence)}">
      ${slowdown ? html`<p>${slowdown.text}</p>` : incident !== undefined && renderIncident(incident, data)}
      <p>${renderRunLink(data, effect.atNs, undefined, 'Show on the Timeline')}</p>
    </div>
  </details>`;
}

function renderCell(effect: Effect, column: EffectColumn, { info, summary }: ReportData): Markup {
  const why = column === 'why' ? findShownCause(effect, summary) : undefined;
  if (why) return html`<span><b>${why.title}</b> <span class="muted">${formatCertainty(why)}</span></span>`;
  const text = formatCell(effect, column, summary);
  // A heading puts the row into the outline of a PDF.
  if (column === 'what') return html`<h2>${emphasizeShortNames(text, info.nodes)}</h2>`;
  return column === 'when' ? html`<span class="mono">${text}</span>` : html`<b>${text}</b>`;
}

/** Makes one-letter names bold, because they would read as typing errors. */
function emphasizeShortNames(text: string, nodes: readonly string[]): Markup[] {
  const parts = splitAtNames(
    text,
    nodes.filter(({ length }) => length === 1),
  );
  return parts.map((part, at) => (isMemberName(parts, at) ? html`<b>${part}</b>` : html`${part}`));
}

function renderIncident(incident: Incident, data: ReportData): Markup {
  const { number, cause, recovery, clients, effect, evidence } = incident;
  const closeUp = data.closeUps.get(number);
  const causes = listCauses(incident);
  return html`${causes.map(
      (one) =>
        html`${causes.length > 1 && html`<p><b>${one.label}:</b> ${formatCause(one)}</p>`}${renderCause(one)}`,
    )}
    ${clients !== null && html`<p><b>Effect on clients:</b> ${effect}</p>`}
    ${closeUp !== undefined && renderLanePicture(closeUp, data, CLOSE_UP_PX)}
    <details style="--time:${measureTimes(evidence)}">
      <summary>Sequence of events</summary>
      <p>${cause} ${recovery}</p>
      ${evidence.map((one) => html`${renderEvidence(one.time, one.text, one.sourceLines)}${one.omitted !== undefined && renderEvidence('…', one.omitted, [])}`)}
    </details>`;
}

/** Returns the CSS width of a column of times. Each row is laid out alone, so the width cannot come from the content. */
function measureTimes(rows: readonly { readonly time: string }[]): string {
  return `${Math.max(0, ...rows.map(({ time }) => dropTimeZone(time).length))}ch`;
}

function renderCause({ evidence, check }: Cause): Markup {
  return html`${evidence.map(({ time, nodes, text, sourceLines }) => renderEvidence(time, text, sourceLines, nodes.join(', ')))}
  ${check !== '' && html`<p><b>What to check:</b> ${check}</p>`}`;
}

function renderEvidence(
  time: string,
  text: string,
  lines: CauseEvidence['sourceLines'],
  who?: string,
): Markup {
  const cells = html`<span class="mono muted">${dropTimeZone(time)}</span>
    ${who !== undefined && html`<b class="who">${who}</b>`} <span class="said">${text}</span>`;
  if (lines.length === 0) return html`<div class="observed">${cells}</div>`;
  return html`<details>
    <summary class="observed">${cells} <span class="more">lines</span></summary>
    ${renderSourceLines(lines)}
  </details>`;
}
