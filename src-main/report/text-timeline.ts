/** Draws the picture of a summary in plain text, because pasted Markdown cannot carry an image. */
import { formatRunTime } from '../explain/drawing/ruler.ts';
import type { LanePicture, Span } from '../explain/summary-layout/lane-picture.ts';
import { measureColumns, padToColumns } from '../text/measure-columns.ts';
import type { TraceInfo } from '../trace/model/queries/queries.ts';
import type { LaneSegment } from '../trace/model/queries/timeline-rows.ts';

const COLUMNS = 64;
/** From the least to the most important. A column that covers several states shows the most important one. */
const SYMBOLS = ' -?#zx!';

export const TEXT_TIMELINE_LEGEND =
  '# leader, - follower, ? candidate, x down, z paused or stalled, ! no working leader seen, ^ warning or fault';

export function renderTextTimeline(picture: LanePicture, info: TraceInfo): string {
  const { fromNs, toNs } = picture.range;
  const toColumn = (ns: number): number =>
    Math.min(Math.max(((ns - fromNs) / (toNs - fromNs)) * COLUMNS, 0), COLUMNS);
  const firstColumn = (span: Span): number => Math.min(Math.floor(toColumn(span.fromNs)), COLUMNS - 1);
  const draw = <T extends Span>(spans: readonly T[], getSymbol: (span: T) => string): string => {
    const row = Array.from({ length: COLUMNS }, () => ' ');
    for (const span of spans) {
      const [first, symbol] = [firstColumn(span), getSymbol(span)];
      const end = Math.max(Math.ceil(toColumn(span.toNs ?? toNs)), first + 1);
      for (let column = first; column < end; column++)
        if (row[column] === ' ' || SYMBOLS.indexOf(symbol) > SYMBOLS.indexOf(row[column] ?? ' '))
          row[column] = symbol;
    }
    return row.join('');
  };
  const optional = (name: string, row: string): [string, string][] =>
    row.trim() === '' ? [] : [[name, row]];
  const rows = [
    ...optional(
      'outage',
      draw(picture.outages, () => '!'),
    ),
    ...picture.nodes.flatMap((node): [string, string][] => [
      [
        node,
        draw(
          picture.segments.filter((segment) => segment.node === node),
          getLaneSymbol,
        ),
      ],
      ...optional(
        '',
        draw(
          picture.marks.filter((mark) => mark.node === node),
          () => '^',
        ),
      ),
    ]),
    ...optional(
      'links',
      draw(
        picture.marks.filter((mark) => mark.node === null),
        () => '^',
      ),
    ),
  ];
  const width = Math.max(0, ...rows.map(([name]) => measureColumns(name)));
  const start = formatRunTime(info, fromNs);
  return [
    `${''.padEnd(width + 1)}${start}${formatRunTime(info, toNs).padStart(COLUMNS + 2 - start.length)}`,
    ...rows.map(([name, row]) => `${padToColumns(name, width)} |${row}|`),
  ].join('\n');
}

function getLaneSymbol({ status, role }: LaneSegment): string {
  if (status === 'absent' || status === 'starting') return ' ';
  if (status !== 'running') return status === 'paused' ? 'z' : 'x';
  return role === 'leader' ? '#' : role.endsWith('candidate') ? '?' : '-';
}
