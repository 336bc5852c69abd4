/** Plants a step, a slope, a combination or no effect in generated grids, and reads it from the conclusion. */
import { expect, it } from 'vitest';
import { createSeededRandom } from '../../../../src-main/node/random.ts';
import { conclude } from './conclude.ts';

const GRIDS = 200;
const SCALES = [
  [0, 10, 20, 30, 40, 50],
  [10, 20, 50, 100, 200, 500],
  [50, 100, 200, 400, 800, 1_600],
];
const COUNTED = { id: 'leaderChanges', title: 'Leader changes', unit: 'count' };

function createGenerator(seed) {
  const random = createSeededRandom(seed);
  const between = (low, high) => low + (high - low) * random();
  const pick = (items) => items[Math.floor(items.length * random())];
  const [trials, noise, base] = [pick([10, 20, 30, 100]), between(0.02, 0.2), between(2, 500)];
  const normal = () => Math.sqrt(-2 * Math.log(1 - random())) * Math.cos(2 * Math.PI * random());
  return {
    between,
    pick,
    xs: pick(SCALES).slice(0, pick([3, 4, 5, 6])),
    isCounted: random() < 0.5,
    drawTimes: (factor) => Array.from({ length: trials }, () => base * factor * Math.exp(noise * normal())),
    drawCounts: (chance) => Array.from({ length: trials }, () => Number(random() < chance)),
  };
}

const toRow = (x, readings, others = {}) => [{ ...others, pause: `${x}ms` }, readings];

/** Each returns the rows, their measure, and a pattern for the values that the first sentence must name. */
const PLANTERS = {
  step({ xs, isCounted, between, pick, drawTimes, drawCounts }) {
    const ordered = pick([xs, xs.toReversed()]);
    const edge = Math.floor(between(isCounted ? 1 : 2, xs.length));
    const [factor, chance] = [between(1.5, 10), between(0.05, 0.9)];
    const draw = (at) => {
      if (!isCounted) return drawTimes(at < edge ? 1 : factor * (1 + (at - edge) * 0.3));
      return drawCounts(at < edge ? 0 : at === xs.length - 1 ? 0.95 : chance * (1 + at - edge));
    };
    const readings = ordered.map((_, at) => draw(at));
    const first = isCounted ? readings.findIndex((values) => values.includes(1)) : edge;
    return {
      rows: ordered.map((x, at) => toRow(x, readings[at])),
      measure: isCounted ? COUNTED : {},
      values: new RegExp(`of ${ordered[first - 1]} ms( or more)?, but [^,]*? at ${ordered[first]} ms[.,]`),
    };
  },
  slope({ xs, between, pick, drawTimes }) {
    const [rise, isFalling] = [between(1, 5), pick([false, true])];
    const getShare = pick([(x) => (x - xs[0]) / (xs.at(-1) - xs[0]), (x) => xs.indexOf(x) / (xs.length - 1)]);
    return {
      rows: xs.map((x) => toRow(x, drawTimes(1 + rise * (isFalling ? 1 - getShare(x) : getShare(x))))),
      values: new RegExp(`${isFalling ? 'fell' : 'rose'} from .* of ${xs[0]} ms to .* at ${xs.at(-1)} ms\\.`),
    };
  },
  combination({ xs, isCounted, between, pick, drawTimes, drawCounts }) {
    const [pauses, sizes] = [xs.slice(0, pick([2, 3])), [3, 5, 7].slice(0, pick([2, 3]))];
    const [pause, size, factor] = [pick(pauses), pick(sizes), between(1.5, 50)];
    const draw = (hurts) =>
      isCounted ? drawCounts(hurts ? between(0.6, 1) : 0) : drawTimes(hurts ? factor : 1);
    return {
      rows: sizes.flatMap((nodes) =>
        pauses.map((x) => toRow(x, draw(x === pause && nodes === size), { nodes })),
      ),
      measure: isCounted ? COUNTED : {},
      values: new RegExp(`only with both ${size} nodes and a pause of ${pause} ms`),
    };
  },
  none({ xs, isCounted, between, pick, drawTimes, drawCounts }) {
    const chance = pick([0, between(0, 0.4)]);
    return {
      rows: pick([[3], [3, 5]]).flatMap((nodes) =>
        xs.map((x) => toRow(x, isCounted ? drawCounts(chance) : drawTimes(1), { nodes })),
      ),
      measure: isCounted ? COUNTED : {},
      values: /./,
    };
  },
};

function readKind(text) {
  if (/^No difference|^None of|Chance alone|hardly changed/.test(text)) return 'none';
  if (text.includes(' only with both ')) return 'combination';
  if (/, but .* at \d+ ms\./.test(text)) return 'step';
  return / (rose|fell) from /.test(text) ? 'slope' : 'other';
}

it('finds the planted kind in at least 95% of the grids, and then names the right values', async ({
  annotate,
}) => {
  const kinds = Object.keys(PLANTERS);
  const results = Array.from({ length: GRIDS }, (_, seed) => {
    const planted = kinds[seed % kinds.length];
    const { rows, measure, values } = PLANTERS[planted](createGenerator(seed + 1));
    const text = conclude(rows, measure).replaceAll('1,600', '1600');
    return { seed, planted, text, isRightKind: readKind(text) === planted, hasValues: values.test(text) };
  });
  const missed = results.filter(({ isRightKind }) => !isRightKind);
  await annotate(`${GRIDS - missed.length} of ${GRIDS}`);
  expect(missed.length, JSON.stringify(missed, null, 1)).toBeLessThanOrEqual(0.05 * GRIDS);
  expect(results.filter(({ isRightKind, hasValues }) => isRightKind && !hasValues)).toEqual([]);
});
