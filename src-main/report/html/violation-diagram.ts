/** Writes the diagram of a linearizability violation, which the Checks view also shows, as a static SVG. */
import type { ViolationExplanation } from '../../checks/model/linearizability/explain.ts';
import { describeViolationDiagram } from '../../explain/charts/violation-diagram.ts';
import { getDefaultTimeScale } from '../../explain/drawing/ruler.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import { html } from './markup.ts';
import type { Markup } from './markup.ts';
import { renderShape } from './report-picture.ts';

const WIDTH = 880;

export function renderViolationDiagram(explanation: ViolationExplanation, info: TraceInfo): Markup {
  const { heightPx, groups } = describeViolationDiagram(explanation, WIDTH - 24, getDefaultTimeScale(info));
  return html`<figure>
    <svg
      viewBox="-12 0 ${WIDTH} ${heightPx}"
      width="${WIDTH}"
      height="${heightPx}"
      role="img"
      aria-label="The operations as intervals: ${explanation.story.join(' ')}"
    >
      ${groups.map(({ shapes }) => shapes.map(renderShape))}
    </svg>
    <figcaption>
      Each bar is an operation, from call to return. The numbers show the last order that was consistent with
      the responses. Calls and returns are spaced evenly, not to scale.
    </figcaption>
  </figure>`;
}
