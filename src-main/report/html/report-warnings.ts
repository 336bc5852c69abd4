/** The warnings of server logs that no incident explains, and the counts of all others. */
import {
  OTHER_WARNINGS_TITLE,
  SPARKLINE_BOX,
  type WarningRow,
  type WarningTable,
} from '../../explain/summary-layout/warning-table.ts';
import { formatCount } from '../../explain/wording/format.ts';
import type { SourceLine } from '../../trace/model/source-lines.ts';
import { html, type Markup } from './markup.ts';

export function renderWarnings({ rows, span, folds }: WarningTable): Markup | false {
  return (
    rows.length + folds.length > 0 &&
    html`<section class="incidents logged" aria-label="${OTHER_WARNINGS_TITLE}">
      ${
        rows.length > 0 &&
        html`<h2>${OTHER_WARNINGS_TITLE}</h2>
          <div class="row headings" aria-hidden="true">
            ${['Level', 'Message', 'Node', 'Lines', span].map((heading) => html`<span>${heading}</span>`)}
          </div>`
      }
      ${rows.map(renderRow)}
      ${folds.map(
        (fold) =>
          html`<details class="fold">
            <summary>${fold.title}</summary>
            ${fold.rows.map(renderRow)}${renderSourceLines(fold.lines)}
          </details>`,
      )}
    </section>`
  );
}

function renderRow({
  level,
  isError,
  message,
  note,
  explanation,
  who,
  count,
  sparkline,
  samples,
}: WarningRow): Markup {
  return html`<details>
    <summary class="row">
      <span class="${isError ? 'down' : 'muted'}">${level}</span>
      <span
        ><span class="mono">${message}</span><br /><span class="muted"
          >${[note, explanation].filter(Boolean).join('. ')}</span
        ></span
      >
      <b>${who}</b>
      <span>${formatCount(count)}</span>
      <span
        >${sparkline !== '' && html`<svg viewBox="${SPARKLINE_BOX}" aria-hidden="true"><path d="${sparkline}" /></svg>`}</span
      >
      ${samples.length > 0 && html`<span class="more">lines</span>`}
    </summary>
    ${renderSourceLines(samples)}
  </details>`;
}

export function renderSourceLines(lines: readonly SourceLine[]): Markup[] {
  return lines.map(
    ({ file, line, text }) => html`<div class="source mono"><b>${file}:${line}</b> ${text}</div>`,
  );
}
