/**
 * The Bookmarks section of a report: each bookmark's note, the Timeline around it, and the state of every
 * node.
 */
import { getVocabulary } from '../../../src-main/api/index.ts';
import type { NodeState, ProtocolVocabulary, TraceInfo } from '../../../src-main/api/index.ts';
import { formatRunTime } from '../../drawing/ruler.ts';
import { describeNodeBallot } from '../../wording/ballots.ts';
import { formatAppliedIndex, formatLogIndex } from '../../wording/node-facts.ts';
import { getRoleOrStatusLabel } from '../../wording/nodes.ts';
import { html } from './markup.ts';
import type { Markup } from './markup.ts';
import type { ReportOptions, ReportData, ReportBookmark } from './report-data.ts';
import { renderImageFigure } from './report-picture.ts';
import { renderHeadingCells, renderRunLink, renderNumberCells } from './report-table.ts';

/**
 * The event kinds whose descriptions contain client keys and values, which are hidden in a redacted report.
 */
const WRITTEN_KINDS: ReadonlySet<string> = new Set(['invoke', 'complete', 'operator', 'request', 'answer']);

export function renderBookmarksSection(data: ReportData, choice: ReportOptions): Markup {
  const content =
    data.moments.length === 0
      ? html`<p class="muted">This run has no bookmarks.</p>`
      : html`${data.moments.map((moment, at) => renderBookmark(moment, at + 1, data.info, choice))}`;
  return html`<section aria-labelledby="moments">
    <h2 id="moments">Bookmarks</h2>
    ${content}
  </section>`;
}

function renderBookmark(
  { bookmark, event, state, picture }: ReportBookmark,
  number: number,
  info: TraceInfo,
  { redacted }: ReportOptions,
): Markup {
  const words = getVocabulary(info.protocol, info.coverage);
  const when = formatRunTime(info, bookmark.atNs);
  const sentence = event !== null && !(redacted && WRITTEN_KINDS.has(event.event.kind)) && event.text;
  return html`<article class="moment" aria-labelledby="moment-${number}">
    <header>
      <h3 id="moment-${number}">${number}. ${bookmark.title}</h3>
      <span class="when mono">${when}</span
      >${renderRunLink(info, bookmark.atNs, bookmark.event === null ? undefined : `event:${bookmark.event}`)}
    </header>
    ${bookmark.note !== '' && html`<p class="note"><span>${bookmark.note}</span></p>`}
    ${sentence !== false && html`<p><span class="muted">Event:</span> ${sentence}</p>`}
    ${picture !== null && renderImageFigure(picture)}
    <div class="scroll states">
      <table>
        <caption>
          All nodes at ${when}
        </caption>
        <thead>
          <tr>
            ${renderHeadingCells('node', 'role', `#${words.term}`, words.vote, words.isLed ? 'leader' : 'own ballot', `#last ${words.entry}`, `#${words.commit}`, '#applied', 'process')}
          </tr>
        </thead>
        <tbody>
          ${state.nodes.map((node) => nodeRow(node, words))}
        </tbody>
      </table>
    </div>
  </article>`;
}

function nodeRow(node: NodeState, words: ProtocolVocabulary): Markup {
  const down = node.status !== 'running';
  const tone = down ? 'down' : node.role.replace('pre-', '');
  return html`<tr>
    <th scope="row">${node.id}</th>
    <td class="${tone}">${getRoleOrStatusLabel(node, words)}</td>
    ${renderNumberCells(words.number(node.term))}
    <td>${node.votedFor ?? '–'}</td>
    <td>
      ${words.isLed ? (node.leader ?? '–') : node.ownBallot ? describeNodeBallot(node.ownBallot, words) : '–'}
    </td>
    ${renderNumberCells(formatLogIndex(node, 'lastIndex'), formatLogIndex(node, 'commit'), formatAppliedIndex(node))}
    <td>${node.pid === null ? node.status : `pid ${node.pid}, incarnation ${node.incarnation}`}</td>
  </tr>`;
}
