/** Helpers for the sections and tables of a report. */
import { formatLink } from '../../api/links.ts';
import { formatRunTime } from '../../explain/drawing/ruler.ts';
import { formatCount } from '../../explain/wording/format.ts';
import { html } from './markup.ts';
import type { Markup } from './markup.ts';
import type { ReportData } from '../report-data.ts';

interface TableSection {
  id: string;
  title: string;
  caption?: string;
  headings: readonly string[];
  rows: readonly Markup[];
}

/** Renders a folded section that contains one table, or nothing if the table has no rows. */
export function renderTableSection(part: TableSection): Markup | false {
  return part.rows.length > 0 && renderFold(part.id, part.title, renderTable(part));
}

export function renderTable(part: Omit<TableSection, 'id' | 'title'>): Markup {
  return html`<div class="scroll">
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
}

/** Renders a section that is closed at first. The style sheet opens it for printing. */
export function renderFold(id: string, title: string, body: Markup): Markup {
  return html`<details class="fold">
    <summary><h2 id="${id}">${title}</h2></summary>
    ${body}
  </details>`;
}

/** Renders a folded list, or nothing if it has no items. */
export function renderListFold(id: string, title: string, items: readonly string[]): Markup | false {
  return (
    items.length > 0 &&
    renderFold(
      id,
      title,
      html`<ul>
        ${items.map((text) => html`<li>${text}</li>`)}
      </ul>`,
    )
  );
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
export function renderRunLink(
  { info, redacted }: ReportData,
  atNs: number,
  select?: string,
  text = 'open',
): Markup | false {
  if (redacted) return false;
  const link = formatLink({
    runId: info.runId,
    view: 'timeline',
    atNs: Math.round(atNs),
    ...(select === undefined ? {} : { select }),
  });
  return html`<a
    class="link"
    href="${link}"
    aria-label="${text}: the run at ${formatRunTime(info, atNs)} in Quorum Lab"
    >${text}</a
  >`;
}
