/** Draws the gutter, the left column that labels each row. */
import { RAFT_VOCABULARY, type ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import type { NodeState } from '../../trace/model/state/state.ts';
import type { Palette } from '../drawing/palette.ts';
import { RUN_TIME_SCALE } from '../drawing/ruler.ts';
import { getRoleOrStatusLabel } from '../wording/nodes.ts';
import type { TimelineLayout } from './layout.ts';
import { RULER_HEIGHT_PX, RULER_LABEL_ROW, SPAN_BAR_HEIGHT_PX, SPAN_ROW_HEIGHT_PX } from './layout.ts';
import { fitName } from '../wording/member-names.ts';

const INSET_PX = 16;
/** In a lower lane, the role is beside the node's name instead of below it. */
const TWO_LINES_PX = 36;

/** The labels of the Timeline's rows, which describe each node's state at the cursor. */
interface GutterLabels {
  readonly nodes: readonly {
    readonly id: string;
    readonly words: string;
    /** Replaces `words` if they do not fit. */
    readonly short: string;
    readonly down: boolean;
  }[];
  readonly clients: string;
  /** The label of the ruler's scale. */
  readonly ruler?: string;
}

/**
 * Builds the row labels, such as `follower, term 4` or `killed`.
 *
 * @param nodes The nodes at the cursor. Pass none if the cursor is not visible, because their labels would then
 *   describe another time than the bars beside them.
 */
export function buildGutterLabels(
  nodes: readonly NodeState[],
  clients: number,
  words: ProtocolVocabulary = RAFT_VOCABULARY,
): GutterLabels {
  return {
    nodes: nodes.map((node) => {
      const { id, status } = node;
      const short = getRoleOrStatusLabel(node, words);
      const term = status === 'running' && words.isLed ? words.named(node.term) : '';
      const down = status !== 'running' && status !== 'absent' && status !== 'starting';
      return { id, words: term === '' ? short : `${short}, ${term}`, short, down };
    }),
    clients: clients > 0 ? `${clients} writing` : 'acknowledged',
  };
}

export function drawGutter(
  context: CanvasRenderingContext2D,
  layout: TimelineLayout,
  words: GutterLabels,
  palette: Palette,
): void {
  context.textBaseline = 'middle';
  const write = (text: string, y: number, font: string, ink: string, x = INSET_PX): void => {
    context.font = font;
    context.fillStyle = ink;
    context.fillText(text, x, y);
  };
  /** Marks a label with a piece of the cursor's line. */
  const writeAtCursor = (text: string, y: number, ink: string, x = INSET_PX): void => {
    context.fillStyle = palette.accent;
    context.fillRect(x - 6, y - 6, 1.5, 11);
    write(text, y, palette.sans(12), ink, x);
  };
  const topPx = RULER_LABEL_ROW.topPx + RULER_LABEL_ROW.heightPx / 2 + 0.5;
  const hasStates = words.nodes.length > 0;
  if (hasStates) writeAtCursor('state at the cursor', topPx, palette.accent);
  // The ticks of the run's own time explain themselves.
  if (words.ruler && words.ruler !== RUN_TIME_SCALE.name) {
    context.textAlign = 'right';
    write(
      words.ruler,
      hasStates ? RULER_HEIGHT_PX - 7 : topPx,
      palette.sans(11),
      palette.t3,
      layout.gutterPx - 4,
    );
    context.textAlign = 'left';
  }
  write(
    palette.words.isLed ? 'elections' : 'slots',
    layout.electionsPx + SPAN_BAR_HEIGHT_PX / 2,
    palette.sans(12),
    palette.t3,
  );
  write('faults', layout.faultsPx + SPAN_ROW_HEIGHT_PX / 2 - 2, palette.sans(12), palette.t3);
  const known = new Map(words.nodes.map((node) => [node.id, node]));
  const members = layout.lanes.map(({ node }) => node);
  for (const lane of layout.lanes) {
    const node = known.get(lane.node);
    context.font = palette.sans(14, 600);
    const name = fitName(
      lane.node,
      members,
      (text) => context.measureText(text).width <= layout.gutterPx - INSET_PX - 4,
    );
    if (lane.pitchPx < TWO_LINES_PX) {
      const x = INSET_PX + context.measureText(name).width + 12;
      write(name, lane.centerPx, palette.sans(14, 600), palette.t1);
      context.font = palette.sans(12);
      if (node && x + context.measureText(node.short).width <= layout.gutterPx)
        writeAtCursor(node.short, lane.centerPx, node.down ? palette.fault : palette.t2, x);
      continue;
    }
    write(name, lane.centerPx - 8, palette.sans(14, 600), palette.t1);
    context.font = palette.sans(12);
    const fits = node && context.measureText(node.words).width <= layout.gutterPx - INSET_PX - 2;
    if (node)
      writeAtCursor(
        fits ? node.words : node.short,
        lane.centerPx + 9,
        node.down ? palette.fault : palette.t2,
      );
    if (lane.pitchPx < 62 || !layout.hasLogActivity) continue;
    context.textAlign = 'right';
    write('log', lane.stripPx, palette.sans(12), palette.t3, layout.gutterPx - 8);
    context.textAlign = 'left';
  }
  if (layout.clients.heightPx === 0) return;
  const middle = layout.clients.topPx + layout.clients.heightPx / 2;
  write('clients', middle - 8, palette.sans(13, 600), palette.t1);
  write(words.clients, middle + 9, palette.sans(12), palette.t3);
}
