/**
 * Tests the colour tokens in the style sheet: text must be readable on them, and they must be
 * distinguishable, including for colour-blind users.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  contrastRatio,
  ensureTextContrast,
  mixColours,
  parseColour,
} from '../../../src-main/explain/drawing/colour.ts';
import type { Rgb } from '../../../src-main/explain/drawing/colour.ts';
import { TERM_COLOUR_COUNT } from '../../../src-main/explain/drawing/tokens.ts';

const CSS = readFileSync(new URL('../../../src-renderer/styles/tokens.css', import.meta.url), 'utf8');

function token(theme: 'dark' | 'light', name: string): Rgb {
  const [dark = '', light = ''] = CSS.split(":root[data-theme='light']");
  const value = new RegExp(`--${name}: ([^;]+);`).exec(theme === 'dark' ? dark : light)?.[1];
  const colour = parseColour(value ?? '');
  if (!colour) throw new Error(`${name} is not a colour in the ${theme} theme`);
  return colour;
}
const terms = (theme: 'dark' | 'light'): Rgb[] =>
  Array.from({ length: TERM_COLOUR_COUNT }, (_, at) => token(theme, `term-${at + 1}`));

type Matrix = readonly (readonly [number, number, number])[];
/**
 * Colour vision deficiency matrices from Machado, Oliveira and Fernandes (2009), at full severity, for linear
 * RGB.
 */
const SIGHTS: Record<string, Matrix> = {
  'normal colour vision': [
    [1, 0, 0],
    [0, 1, 0],
    [0, 0, 1],
  ],
  protanopia: [
    [0.152286, 1.052583, -0.204868],
    [0.114503, 0.786281, 0.099216],
    [-0.003882, -0.048116, 1.051998],
  ],
  deuteranopia: [
    [0.367322, 0.860646, -0.227968],
    [0.280085, 0.672501, 0.047413],
    [-0.01182, 0.04294, 0.968881],
  ],
  tritanopia: [
    [1.255528, -0.076749, -0.178779],
    [-0.078411, 0.930809, 0.147602],
    [0.004733, 0.691367, 0.3039],
  ],
};
const OKLAB_CONES: Matrix = [
  [0.4122214708, 0.5363325363, 0.0514459929],
  [0.2119034982, 0.6806995451, 0.1073969566],
  [0.0883024619, 0.2817188376, 0.6299787005],
];
const OKLAB: Matrix = [
  [0.2104542553, 0.793617785, -0.0040720468],
  [1.9779984951, -2.428592205, 0.4505937099],
  [0.0259040371, 0.7827717662, -0.808675766],
];

function times(matrix: Matrix, values: readonly number[]): number[] {
  return matrix.map((row) => row.reduce((sum, factor, at) => sum + factor * (values[at] ?? 0), 0));
}
function seen(colour: Rgb, sight: Matrix): number[] {
  const linear = colour.map((part) => {
    const value = part / 255;
    return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
  });
  const light = times(sight, linear).map((part) => Math.max(0, part));
  return times(OKLAB, times(OKLAB_CONES, light).map(Math.cbrt));
}
/**
 * Returns the distance in Oklab, where about 0.02 is the smallest difference that people notice side by side.
 */
function distance(a: Rgb, b: Rgb, sight: Matrix): number {
  const [x, y] = [seen(a, sight), seen(b, sight)];
  return Math.hypot(...x.map((part, at) => part - (y[at] ?? 0)));
}

describe.each(['dark', 'light'] as const)('the term colours in the %s theme', (theme) => {
  it('keep text readable, both as a solid fill and as a tint', () => {
    const [s0, t1, ink] = [token(theme, 's0'), token(theme, 't1'), token(theme, 'on-term')];
    for (const colour of terms(theme)) {
      const solid = ensureTextContrast(colour, [ink, t1]);
      expect(contrastRatio(solid.fill, solid.ink)).toBeGreaterThanOrEqual(4.5);
      const tint = ensureTextContrast(mixColours(colour, s0, 0.44), [t1]);
      expect(contrastRatio(tint.fill, tint.ink)).toBeGreaterThanOrEqual(4.5);
    }
  });

  it('have enough contrast with every surface', () => {
    for (const colour of terms(theme))
      for (const surface of ['s0', 's1', 's2'])
        expect(contrastRatio(colour, token(theme, surface))).toBeGreaterThanOrEqual(3);
  });

  it.each(Object.entries(SIGHTS))(
    'are distinguishable from each other and from the leader colour: %s',
    (name, sight) => {
      const all = terms(theme);
      const least = name === 'normal colour vision' ? 0.1 : 0.05;
      for (const [at, colour] of all.entries()) {
        for (const other of all.slice(at + 1)) expect(distance(colour, other, sight)).toBeGreaterThan(least);
        expect(distance(colour, token(theme, 'leader'), sight)).toBeGreaterThan(least);
      }
    },
  );
});

it('parses only hex and rgb() colours', () => {
  expect(parseColour('#0f6')).toEqual([0, 255, 102]);
  expect(parseColour(' rgb(1, 2, 3) ')).toEqual([1, 2, 3]);
  expect(parseColour('teal')).toBeUndefined();
});
