/** The section of a report that shows the Timeline around each note, and the state of every node. */
import { formatRunTime } from '../../explain/drawing/ruler.ts';
import { describeNodeBallot } from '../../explain/wording/ballots.ts';
import { formatAppliedIndex, formatLogIndex } from '../../explain/wording/node-facts.ts';
import { getRoleOrStatusLabel } from '../../explain/wording/nodes.ts';
import type { TimelineImage } from '../../explain/timeline/timeline-image.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import type { NodeState } from '../../trace/model/state/state.ts';
import { html } from './markup.ts';
import type { Markup } from './markup.ts';
import type { ReportData, ReportBookmark } from '../report-data.ts';
import { renderImageFigure } from './report-picture.ts';
import { renderFold, renderHeadingCells, renderRunLink, renderNumberCells } from './report-table.ts';

export function renderBookmarksSection(data: ReportData<TimelineImage>): Markup | false {
  if (data.moments.length === 0) return false;
  return renderFold(
    'moments',
    'The cluster at each note',
    html`${data.moments.map((moment, at) => renderBookmark(moment, at + 1, data))}`,
  );
}

function renderBookmark(
  { bookmark, event, state, picture }: ReportBookmark<TimelineImage>,
  number: number,
  data: ReportData,
): Markup {
  const { info } = data;
  const words = getVocabulary(info.protocol, info.coverage);
  const when = formatRunTime(info, bookmark.atNs);
  return html`<article class="moment" aria-labelledby="moment-${number}">
    <header>
      <h3 id="moment-${number}">${number}. ${bookmark.title}</h3>
      <span class="when mono">${when}</span
      >${renderRunLink(data, bookmark.atNs, bookmark.event === null ? undefined : `event:${bookmark.event}`)}
    </header>
    ${event !== null && html`<p><span class="muted">Event:</span> ${event.text}</p>`}
    ${renderImageFigure(picture)}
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
