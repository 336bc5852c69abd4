/**
 * The Bookmarks section of a report: each bookmark's note, the Timeline around it, and the state of every
 * node.
 */
import { formatTimestamp, wordsOf } from '../../../src-main/api/index.ts';
import type { NodeState, ProtocolWords, TraceInfo } from '../../../src-main/api/index.ts';
import { ownBallotWords } from '../../wording/ballots.ts';
import { appliedText, indexText } from '../../wording/node-facts.ts';
import { roleWord } from '../../wording/nodes.ts';
import { html } from './markup.ts';
import type { Markup } from './markup.ts';
import type { ReportChoice, ReportData, ReportMoment } from './report-data.ts';
import { pictureFigure } from './report-picture.ts';
import { headings, linkTo, numbers } from './report-table.ts';

/** The event kinds whose descriptions contain keys and values, and must be redacted. */
const WRITTEN_KINDS: ReadonlySet<string> = new Set(['invoke', 'complete', 'operator', 'request', 'answer']);

export function moments(data: ReportData, choice: ReportChoice): Markup {
  const content =
    data.moments.length === 0
      ? html`<p class="muted">This run has no bookmarks.</p>`
      : html`${data.moments.map((moment, at) => momentPart(moment, at + 1, data.info, choice))}`;
  return html`<section aria-labelledby="moments">
    <h2 id="moments">Bookmarks</h2>
    ${content}
  </section>`;
}

function momentPart(
  { bookmark, event, state, picture }: ReportMoment,
  number: number,
  info: TraceInfo,
  { redacted }: ReportChoice,
): Markup {
  const words = wordsOf(info.protocol);
  const when = formatTimestamp(bookmark.atNs);
  const sentence = event !== null && !(redacted && WRITTEN_KINDS.has(event.event.kind)) && event.text;
  return html`<article class="moment" aria-labelledby="moment-${number}">
    <header>
      <h3 id="moment-${number}">${number}. ${bookmark.title}</h3>
      <span class="when mono">${when}</span
      >${linkTo(info, bookmark.atNs, bookmark.event === null ? undefined : `event:${bookmark.event}`)}
    </header>
    ${bookmark.note !== '' && html`<p class="note"><span>${bookmark.note}</span></p>`}
    ${sentence !== false && html`<p><span class="muted">Event:</span> ${sentence}</p>`}
    ${picture !== null && pictureFigure(picture)}
    <div class="scroll states">
      <table>
        <caption>
          All nodes at ${when}
        </caption>
        <thead>
          <tr>
            ${headings('node', 'role', `#${words.term}`, words.vote, words.isLed ? 'leader' : 'own ballot', `#last ${words.entry}`, `#${words.commit}`, '#applied', 'process')}
          </tr>
        </thead>
        <tbody>
          ${state.nodes.map((node) => nodeRow(node, words))}
        </tbody>
      </table>
    </div>
  </article>`;
}

function nodeRow(node: NodeState, words: ProtocolWords): Markup {
  const down = node.status !== 'running';
  const tone = down ? 'down' : node.role.replace('pre-', '');
  return html`<tr>
    <th scope="row">${node.id}</th>
    <td class="${tone}">${roleWord(node, words)}</td>
    ${numbers(words.number(node.term))}
    <td>${node.votedFor ?? '–'}</td>
    <td>
      ${words.isLed ? (node.leader ?? '–') : node.ownBallot ? ownBallotWords(node.ownBallot, words) : '–'}
    </td>
    ${numbers(indexText(node, 'lastIndex'), indexText(node, 'commit'), appliedText(node))}
    <td>${node.pid === null ? node.status : `pid ${node.pid}, incarnation ${node.incarnation}`}</td>
  </tr>`;
}
