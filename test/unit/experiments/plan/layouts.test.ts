/** Compares what a plan says about failures and zones with a count over every set of failed members. */
import { expect, it } from 'vitest';
import {
  describeLayoutChange,
  describeTolerance,
  listLayoutWarnings,
} from '../../../../src-main/experiments/plan/layout-advice.ts';
import {
  findAlternativeLayout,
  isBetterLayout,
  listFatalZones,
  type Layout,
} from '../../../../src-main/experiments/plan/layouts.ts';
import { formatLayout } from '../../../../src-main/explain/plan/describe-plan.ts';

const ZONES = ['a', 'b', 'c', 'd'];
const listSubsets = <T>(items: T[]): T[][] =>
  Array.from({ length: 2 ** items.length }, (_, bits) => items.filter((_item, index) => (bits >> index) & 1));
const listNames = (text = ''): string[] => text.match(/\b[a-d]\b/g) ?? [];

/** A set of members is a bit mask. This is the size of each set of up to nine members. */
const SET_SIZES = listSubsets(Array(9).fill(0)).map(({ length }) => length);

function countByBruteForce(layout: Layout) {
  const members = layout.flatMap((zone) => Array.from({ length: zone.members }, () => zone.name));
  const stopping = [...Array(2 ** members.length).keys()].filter(
    (failed) => members.length - SET_SIZES[failed]! <= members.length / 2,
  );
  /** The further failures that never stop the cluster after the loss of these zones, or -1. */
  const spare = (lost: string[]): number => {
    const gone = members.reduce((bits, zone, index) => bits | (Number(lost.includes(zone)) << index), 0);
    const sizes = stopping.filter((failed) => (failed & gone) === gone).map((failed) => SET_SIZES[failed]!);
    return Math.min(...sizes) - SET_SIZES[gone]! - 1;
  };
  return {
    layout,
    size: members.length,
    tolerated: spare([]),
    fatal: ZONES.filter((zone) => spare([zone]) < 0),
    spare,
  };
}

const ALL = Array.from({ length: 10_000 }, (_, digits) => [...String(digits).padStart(4, '0')].map(Number))
  .filter((counts) => counts.some(Boolean) && counts.reduce((sum, count) => sum + count) <= 9)
  .map((counts) =>
    countByBruteForce(
      counts.flatMap((members, index) => (members > 0 ? { name: ZONES[index]!, members } : [])),
    ),
  );

it('warns of exactly the weaknesses that a layout has', () => {
  expect(ALL).toHaveLength(714);
  for (const { layout, size, tolerated, fatal } of ALL) {
    const text = listLayoutWarnings(layout).join(' ');
    expect(listFatalZones(layout)).toEqual(fatal);
    expect(listNames(/loss of zone (.*) stops/.exec(text)?.[1])).toEqual(size > 1 ? fatal : []);
    expect(text.includes('no failover')).toBe(tolerated === 0);
    expect(text.includes('survive no more')).toBe(
      tolerated > 0 && ALL.some((other) => other.size === size - 1 && other.tolerated === tolerated),
    );
    if (layout.length < 3) expect(fatal).not.toEqual([]);
  }
});

it('chooses the smallest layout that survives as many members, and as many zones as any layout can', () => {
  for (const given of ALL) {
    const other = findAlternativeLayout(given.layout, [], undefined);
    const chosen = isBetterLayout(other, given.layout) ? countByBruteForce(other) : given;
    const possible = ALL.filter(
      ({ layout, tolerated }) =>
        tolerated >= Math.max(1, given.tolerated) &&
        layout.every((zone) => given.layout.some(({ name }) => name === zone.name)),
    );
    const best = [
      Math.min(...possible.map(({ size }) => size)),
      Math.min(...possible.map(({ fatal }) => fatal.length)),
    ];
    expect([chosen.size, chosen.fatal.length], formatLayout(given.layout)).toEqual(best);
    expect(chosen === given).toBe(given.size === best[0] && given.fatal.length === best[1]);
  }
});

it('states what either layout survives, and every failure that it gives up', () => {
  for (const given of ALL)
    for (const chosen of [given, countByBruteForce(findAlternativeLayout(given.layout, [], undefined))]) {
      const text = describeTolerance(given.layout, chosen.layout).join(' ');
      const [, after, before = after] = /survives (\d) failed nodes?(?: instead of (\d))?/.exec(text)!;
      expect([Number(before), Number(after)], text).toEqual([given.tolerated, chosen.tolerated]);
      expect(listNames(/stops with the loss of zone ([^.]*)/.exec(text)?.[1])).toEqual(chosen.fatal);
      expect(text.includes('any one zone')).toBe(chosen.fatal.length === 0);

      const named =
        /no longer survives the loss ([^.]*)/
          .exec(text)?.[1]
          ?.split(', or ')
          .map((set) => listNames(set)) ?? [];
      for (const set of named) expect(given.spare(set)).toBeGreaterThanOrEqual(0);
      for (const set of listSubsets(ZONES).filter((lost) => given.spare(lost) >= 0))
        expect(
          named.some((zones) => zones.every((zone) => set.includes(zone))),
          text,
        ).toBe(chosen.spare(set) < 0);
      expect(
        [...text.matchAll(/Without zone (.), it survives (\d) .*? instead of (\d)/g)].map((match) =>
          match.slice(1).join(),
        ),
      ).toEqual(
        given.layout.flatMap(({ name }) => {
          const [now, earlier] = [chosen.spare([name]), given.spare([name])];
          return now >= 0 && now < earlier ? `${name},${now},${earlier}` : [];
        }),
      );

      const steps = [
        ...describeLayoutChange(given.layout, chosen.layout).matchAll(/(\d) nodes? (to|from) zone (.)/g),
      ];
      const followed = given.layout.map(({ name, members }) => {
        const [, count = 0, direction] = steps.find((step) => step[3] === name) ?? [];
        return { name, members: members + Number(count) * (direction === 'to' ? 1 : -1) };
      });
      expect(followed.filter(({ members }) => members > 0)).toEqual(chosen.layout);
    }
});
