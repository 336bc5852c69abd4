/** Helpers for the tables of a report. */
import type { TraceInfo } from '../../../src-main/api/index.ts';
import { formatLink } from '../../../src-main/api/links.ts';
import { formatRunTime } from '../../drawing/ruler.ts';
import { formatCount } from '../../wording/format.ts';
import { html } from './markup.ts';
import type { Markup } from './markup.ts';
import type { ReportSection } from './report-data.ts';

export interface TableSection {
  id: ReportSection;
  title: string;
  none: string;
  caption?: string;
  headings: readonly string[];
  rows: readonly Markup[];
}

/**
 * Renders a section that contains one table. If there are no rows, it shows the placeholder text from the
 * `none` field instead.
 */
export function renderTableSection(part: TableSection): Markup {
  const content =
    part.rows.length === 0
      ? html`<p class="muted">${part.none}</p>`
      : html`<div class="scroll">
          <table>
            ${
              part.caption !== undefined &&
              html`<caption>
                ${part.caption}
              </caption>`
            }
            <thead>
              <tr>
                ${renderHeadingCells(...part.headings)}
              </tr>
            </thead>
            <tbody>
              ${part.rows}
            </tbody>
          </table>
        </div>`;
  return html`<section aria-labelledby="${part.id}">
    <h2 id="${part.id}">${part.title}</h2>
    ${content}
  </section>`;
}

/** Renders column headings. A leading `#` marks a numeric column, and an empty name gives an empty cell. */
export function renderHeadingCells(...names: string[]): Markup[] {
  return names.map((name) => {
    if (name === '') return html`<td></td>`;
    return name.startsWith('#')
      ? html`<th scope="col" class="number">${name.slice(1)}</th>`
      : html`<th scope="col">${name}</th>`;
  });
}

export function renderNumberCells(...values: (string | number)[]): Markup[] {
  return values.map(
    (value) => html`<td class="number">${typeof value === 'number' ? formatCount(value) : value}</td>`,
  );
}

/** Renders a link that opens the run in Quorum Lab at this time. */
export function renderRunLink(info: TraceInfo, atNs: number, select?: string): Markup {
  const link = formatLink({
    runId: info.runId,
    view: 'timeline',
    atNs: Math.round(atNs),
    ...(select === undefined ? {} : { select }),
  });
  return html`<a
    class="link"
    href="${link}"
    aria-label="Open the run at ${formatRunTime(info, atNs)} in Quorum Lab"
    >open</a
  >`;
}
