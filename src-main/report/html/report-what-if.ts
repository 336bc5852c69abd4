import type { WhatIfResult } from '../../experiments/model/what-if.ts';
import { layoutWhatIf } from '../../explain/summary-layout/what-if-table.ts';
import { html, type Markup } from './markup.ts';
import { renderTable } from './report-table.ts';

export function renderWhatIf(result: WhatIfResult): Markup {
  const { title, summary, headings, rows, remarks, method, assumptions } = layoutWhatIf(result);
  return html`<section>
    <h2>${title}</h2>
    <p><b>${result.headline}.</b> ${summary.join(' ')}</p>
    ${renderTable({ headings, rows: rows.map(renderRow) })}
    ${remarks.map(
      (one) =>
        html`<p><b>${one.title}.</b> ${one.sentences.join(' ')}</p>
          ${one.flags !== null && html`<pre>${one.flags}</pre>`}`,
    )}
    <details>
      <summary>${method}</summary>
      <ul>
        ${assumptions.map((text) => html`<li>${text}</li>`)}
      </ul>
    </details>
  </section>`;
}

function renderRow(cells: readonly string[]): Markup {
  return html`<tr>
    ${cells.map((cell) => html`<td>${cell}</td>`)}
  </tr>`;
}
