/** Describes the diagram of a linearizability violation as SVG elements, for the window and the report. */
import type { ViolationExplanation } from '../../checks/model/linearizability/explain.ts';
import type { TimeScale } from '../drawing/ruler.ts';
import { BOLD, CENTRED, label, MONO, shape, verticalLine, type SvgShape } from '../drawing/svg-shapes.ts';
import { layoutViolationDiagram, OPERATION_BAR_HEIGHT_PX } from '../findings/violation-diagram-layout.ts';
import type { OperationBar } from '../findings/violation-diagram-layout.ts';

interface ViolationDiagram {
  readonly widthPx: number;
  readonly heightPx: number;
  /** In drawing order. A group with a `bar` shows that operation. */
  readonly groups: readonly { readonly bar?: OperationBar; readonly shapes: readonly SvgShape[] }[];
}

const BAR_LOOKS = {
  step: { fill: 'var(--s3)', stroke: 'var(--follower)' },
  failing: { fill: 'color-mix(in srgb, var(--violation) 22%, var(--s0))', stroke: 'var(--violation)' },
  origin: { fill: 'var(--s0)', stroke: 'var(--t3)', 'stroke-dasharray': '4 3' },
};
const THICK = { 'stroke-width': 2 };

function drawBar({ x, y, width, role, text, open }: OperationBar): SvgShape[] {
  const box = { x, y, width: open ? width + 4 : width, height: OPERATION_BAR_HEIGHT_PX, rx: 2 };
  return [
    shape('rect', { ...box, ...BAR_LOOKS[role] }),
    label(text, x + 6, y + 16, role === 'origin' ? 't2' : 't1', role === 'failing' ? BOLD : {}),
  ];
}

export function describeViolationDiagram(
  explanation: ViolationExplanation,
  widthPx: number,
  scale: TimeScale,
): ViolationDiagram {
  const { heightPx, ticks, lanes, bars, order, held, heldY, failsX } = layoutViolationDiagram(
    explanation,
    widthPx,
    scale,
  );
  const behind = [
    ...ticks.flatMap(({ x, text }) => [
      verticalLine(x, 24, heightPx - 8, 'line'),
      ...(text ? [label(text, x, 16, x === failsX ? 'violation' : 't3', { ...CENTRED, ...MONO })] : []),
    ]),
    ...lanes.map(({ name, y }) => label(name, 0, y + 16, 't1', { 'font-size': 13, ...BOLD })),
    ...order.map(({ x, y }) => verticalLine(x, y, heldY, 't3', { 'stroke-dasharray': '2 3' })),
  ];
  const inFront = [
    label(`${explanation.key ?? 'object'} holds`, 0, heldY + 16, 't2'),
    ...held.flatMap(({ x, width, text }) => [
      shape('rect', { x, y: heldY + 4, width, height: 16, fill: 'var(--s2)' }),
      verticalLine(x, heldY + 4, heldY + 20, 'follower', THICK),
      label(text, x + 6, heldY + 16, 't1', MONO),
    ]),
    ...order.flatMap(({ x, y, number }) => [
      shape('circle', { cx: x, cy: y - 4, r: 8.5, fill: 'var(--follower)' }),
      label(String(number), x, y, 'on-term', { ...CENTRED, ...BOLD }),
    ]),
    verticalLine(failsX, 24, heightPx - 8, 'violation', THICK),
    label('no valid order from here', failsX - 6, 34, 'violation', { 'text-anchor': 'end', ...BOLD }),
  ];
  const operations = bars.map((bar) => ({ bar, shapes: drawBar(bar) }));
  return { widthPx, heightPx, groups: [{ shapes: behind }, ...operations, { shapes: inFront }] };
}
