/** The section of a report that shows the slowest failovers round by round. */
import { formatRunTime } from '../../explain/drawing/ruler.ts';
import { formatFailoverTime } from '../../explain/elections/failovers.ts';
import { layOutRounds, type PhaseRow, type RoundRow } from '../../explain/elections/rounds-table.ts';
import { capitalize } from '../../explain/wording/format.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import type { ReportData } from '../report-data.ts';
import { html, type Markup } from './markup.ts';
import { renderFold, renderTable } from './report-table.ts';

const TONE_CLASSES = { granted: 'holds', refused: 'down', quiet: 'muted' } as const;

export function renderRoundsSection({ failovers, info }: ReportData): Markup | false {
  const { coverage } = info;
  const words = getVocabulary(info.protocol, coverage);
  const tables = failovers.flatMap((failover) => {
    const { rounds, loss, startedNs } = failover;
    if (!rounds?.rounds.length) return [];
    const { sentence, voters, resultHeading, rows } = layOutRounds(
      rounds,
      { words, coverage },
      loss?.sentence,
    );
    return html`<h3>
        ${failover.isTransfer ? 'Leadership transfer' : 'Failover'} at ${formatRunTime(info, startedNs)}:
        ${formatFailoverTime(failover)}
      </h3>
      ${renderTable({
        caption: `${sentence}.`,
        headings: [capitalize(words.term), 'Candidate', ...voters, resultHeading, '#Time'],
        rows: rows.flatMap((row) =>
          row.kind === 'phase' ? renderPhase(row, voters.length) : renderRound(row),
        ),
      })}`;
  });
  return tables.length > 0 && renderFold('rounds', 'Slowest failovers, round by round', html`${tables}`);
}

function renderPhase({ text, time }: PhaseRow, voters: number): Markup {
  return html`<tr>
    <td></td>
    <td colspan="${voters + 2}">${text}</td>
    <td class="number">${time}</td>
  </tr>`;
}

function renderRound({ term, isPreVote, candidates, result, detail, time }: RoundRow): Markup[] {
  const span = candidates.length;
  return candidates.map(
    ({ node, cells }, at) =>
      html`<tr>
        ${at === 0 && html`<th scope="row" rowspan="${span}">${term}${isPreVote && ' (PreVote)'}</th>`}
        <th scope="row">${node}</th>
        ${cells.map(({ text, tone, title }) => html`<td class="${TONE_CLASSES[tone]}" title="${title}">${text}</td>`)}
        ${
          at === 0 &&
          html`<td rowspan="${span}">${result}<br /><span class="muted">${detail}</span></td>
            <td class="number" rowspan="${span}">${time}</td>`
        }
      </tr>`,
  );
}
