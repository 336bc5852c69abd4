/** Draws the Cluster view as an SVG image. */
import { h, render } from 'vue';
import type { ClusterState, NodeLogsSlice } from '../../../src-main/api/index.ts';
import { createPalette } from '../../../src-main/explain/drawing/palette.ts';
import { drawSvgImage } from '../../../src-main/explain/drawing/svg-image.ts';
import type { ColourName, DesignTokens } from '../../../src-main/explain/drawing/tokens.ts';
import {
  listCausesWithoutNode,
  type LogCause,
} from '../../../src-main/explain/timeline/faults/log-causes.ts';
import { listShownNodes } from '../../../src-main/explain/wording/shown-nodes.ts';
import NodePicture from '../cluster/picture/NodePicture.vue';
import { drawTopology, LABELLED_RATE_MAX, selectVisibleFlights } from '../cluster/topology/draw.ts';
import { hasOneServingNode, locateClient } from '../cluster/topology/draw-client.ts';
import { layoutTopology } from '../cluster/topology/layout.ts';
import { buildNodeModels, measureBoxContent, type RunTraits } from '../cluster/topology/node-model.ts';
import { buildScene } from '../cluster/topology/scene.ts';
import type { TrafficFrame } from '../cluster/topology/traffic.ts';

const WIDTH_PX = 960;
const CAPTION_PX = 28;

interface ClusterImageContent {
  readonly state: ClusterState;
  /** The causes from server logs that apply at the time of the state. */
  readonly causes: readonly LogCause[];
  /** The logs from index 1, if they are short enough to show their values. */
  readonly logs: NodeLogsSlice | null;
  readonly traffic: TrafficFrame;
  /** The playback speed of an animation's frame, or null for a still image. */
  readonly rate: number | null;
  readonly hasClient: boolean;
  readonly caption: string;
  /** The number of nodes in the whole run. It fixes the height, which must be the same in every frame. */
  readonly nodeCount: number;
}

export function renderClusterImage(
  { state, causes, logs, traffic, rate, hasClient, caption, nodeCount }: ClusterImageContent,
  run: RunTraits,
  tokens: DesignTokens,
): string {
  const nodes = listShownNodes(state.nodes, run.coverage);
  const shown = { nodes, faults: state.faults };
  const palette = createPalette(tokens, run.words, run.coverage);
  const size = { width: WIDTH_PX, height: nodeCount > 6 ? 692 : 512 };
  const content = measureBoxContent(
    nodes.map(({ id }) => id),
    run,
  );
  const layout = layoutTopology(nodes.length, size, tokens.rem, content);
  const { box, units, centres } = layout;
  const scene = buildScene(shown, layout, size, tokens.rem);
  const flights = selectVisibleFlights(scene, traffic.flights, rate === null ? 'paused' : 'playing');
  const isLabelled = rate === null || rate < LABELLED_RATE_MAX;
  const client = hasClient ? locateClient(nodes, traffic.operation, undefined, hasOneServingNode(run)) : null;
  const models = buildNodeModels(shown, state.atNs, run, causes, logs);
  const corners = centres.map(({ x, y }) => ({ x: x - box.width / 2, y: y - box.height / 2 }));

  const background = drawSvgImage(size.width, size.height + CAPTION_PX, (context) => {
    context.fillStyle = palette.s0;
    context.fillRect(0, 0, size.width, size.height + CAPTION_PX);
    drawTopology(context, scene, { flights, isLabelled, client }, tokens);
    context.textAlign = 'center';
    context.textBaseline = 'middle';
    context.font = palette.sans(12);
    context.fillStyle = palette.fault;
    for (const [at, { x, y }] of centres.entries()) {
      const lines = [models[at]?.faults ?? '', ...(models[at]?.causes ?? [])].filter(Boolean);
      for (const [row, line] of lines.entries())
        context.fillText(line, x, y + box.height / 2 + 12 + 15 * row);
    }
    context.fillText(listCausesWithoutNode(causes).join(' · '), size.width / 2, 12);
    context.font = palette.sans(14);
    context.fillStyle = palette.t2;
    context.fillText(caption, size.width / 2, size.height + CAPTION_PX / 3);
  });

  const scale = box.width / units.width;
  const pictures = models.map((model, at) =>
    h('g', { transform: `translate(${corners[at]?.x} ${corners[at]?.y}) scale(${scale})` }, [
      h(NodePicture, { model, layout, palette }),
    ]),
  );
  const holder = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  render(h('svg', pictures), holder);
  const markup = [...(holder.firstElementChild?.children ?? [])]
    .map((group) => new XMLSerializer().serializeToString(group))
    .join('\n')
    // Slide programs do not resolve CSS variables.
    .replace(/="var\(--([\w-]+)\)"/g, (_, name: ColourName) => `="${tokens.colour[name]}"`);
  render(null, holder);
  return background.replace(/<\/svg>\n$/, () => `${markup}\n</svg>\n`);
}
