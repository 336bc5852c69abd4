import { getFaultName, type ActiveFault } from '../../../../src-main/api/index.ts';
import { describeFaultEffect } from '../../../../src-main/explain/wording/faults.ts';
import { pluralize } from '../../../../src-main/explain/wording/format.ts';
import { getPointAlong, type Point } from './layout.ts';
import type { PositionedLink } from './links.ts';

/** If more links than this have faults, the links with the same fault share one label. */
export const FAULT_LABELS_MAX = 4;

export interface SharedLabel {
  readonly text: string;
  readonly at: Point;
}

/**
 * Returns one label for each effect on links, such as `delay 150 ms on all links`. With many different effects,
 * there is one for each type of fault. Partitions and holds have their own symbols.
 */
export function layoutSharedLabels(
  faults: readonly Pick<ActiveFault, 'type' | 'targets' | 'parameters'>[],
  links: readonly PositionedLink[],
): SharedLabel[] {
  const labelled = faults.filter(
    ({ type, targets }) =>
      type !== 'partition' && type !== 'hold' && targets.some((one) => one.includes('>')),
  );
  const byEffect = Map.groupBy(labelled, describeFaultEffect);
  const groups =
    byEffect.size <= FAULT_LABELS_MAX ? byEffect : Map.groupBy(labelled, (one) => getFaultName(one));
  return [...groups].flatMap(([effect, group]) => {
    const targets = new Set(group.flatMap((fault) => fault.targets));
    const own = links.filter(({ name }) => targets.has(name));
    const at = findCentralPoint(own.map(({ line }) => getPointAlong(line, 0.5)));
    return at
      ? { text: `${effect} on ${own.length === links.length ? 'all links' : describeLinks(own)}`, at }
      : [];
  });
}

function describeLinks(links: readonly PositionedLink[]): string {
  const count = new Set(links.map(({ name, back }) => (name < back ? name : back))).size;
  const { from = '', to = '' } = links[0] ?? {};
  if (count === 1) return `${from} ${links.length === 1 ? '→' : '⇄'} ${to}`;
  const common = [from, to].find((node) => links.every((link) => link.from === node || link.to === node));
  return `${pluralize(count, 'link')}${common === undefined ? '' : ` of ${common}`}`;
}

function findCentralPoint(points: readonly Point[]): Point | undefined {
  const distances = points.map(({ x, y }) =>
    points.reduce((sum, other) => sum + Math.hypot(other.x - x, other.y - y), 0),
  );
  return points[distances.indexOf(Math.min(...distances))];
}
