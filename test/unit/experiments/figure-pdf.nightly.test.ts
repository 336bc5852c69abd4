/** Tests PDF figures by reading them back with Poppler. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import PDFDocument from 'pdfkit';
import { toBytes } from 'pdfkit/output';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { EARLIER_FIGURE } from '../../../src-main/cli/earlier-outputs.ts';
import { renderPdf } from '../../../src-main/cli/experiments/render-pdf.ts';
import { measureFigureText } from '../../../src-main/experiments/figure/drawing.ts';
import type { Drawing, PathMark, TextMark } from '../../../src-main/experiments/figure/drawing.ts';
import { missingTools, skipIfMissing } from '../../runner/missing.ts';

const SIZE = 8;

function draw(texts: readonly Partial<TextMark>[], paths: readonly PathMark[] = []): Drawing {
  const base = { text: 'A', at: [120, 80], size: SIZE, anchor: 'start' } as const;
  return { title: 'Łódź', width: 240, height: 160, paths, texts: texts.map((one) => ({ ...base, ...one })) };
}

describe('Poppler', () => {
  beforeEach((context) => skipIfMissing(context, missingTools({ pdftotext: 'poppler-utils' })));

  const read = async (drawing: Drawing, tool: string, ...args: string[]): Promise<Buffer> =>
    execFileSync(tool, args, { input: await renderPdf(drawing) });

  it('finds Polish, Greek and Cyrillic text, in a subset of an embedded font', async () => {
    const text = 'Łódź: Δt ≤ 5 µs, выборы';
    const drawing = draw([{ text }, { text: '' }]);
    expect(String(await read(drawing, 'pdftotext', '-enc', 'UTF-8', '-', '-')).trim()).toBe(text);
    const fonts = String(await read(drawing, 'pdffonts', '-'))
      .trim()
      .split('\n')
      .slice(2);
    expect(fonts).toEqual([expect.stringMatching(/^\w{6}\+Arimo-Regular .* yes +yes +yes /)]);
    expect(String(await read(drawing, 'pdfinfo', '-'))).toMatch(/Page size: +240 x 160 pts/);
  });

  it.each([
    ['AVAT111', 'start', 0, false],
    ['ЖЮЩШ', 'middle', 0.5, false],
    ['Łíí', 'end', 1, false],
    ['Latency', 'end', 1, true],
  ] as const)('finds %s where the layout put it', async (text, anchor, share, upright) => {
    const boxes = String(await read(draw([{ text, anchor, upright }]), 'pdftotext', '-bbox', '-', '-'));
    const edge = (name: string): number => Number(new RegExp(`${name}="([\\d.]+)"`).exec(boxes)?.[1]);
    const [from, to] = upright
      ? [80 - edge('yMax'), 80 - edge('yMin')]
      : [edge('xMin') - 120, edge('xMax') - 120];
    const width = measureFigureText(text, SIZE);
    expect(from).toBeCloseTo(-share * width, 1);
    expect(to - from).toBeCloseTo(width, 1);
  });

  it('paints fills, strokes and dashes, from the top left', async () => {
    const line = (y: number): PathMark['points'] => [
      [0, y],
      [240, y],
    ];
    const drawing = draw(
      [],
      [
        { points: line(20), stroke: '#0000ff', width: 6, dashes: [10, 10] },
        { points: line(40), stroke: '#00ff00', width: 6 },
        { points: [...line(60), [0, 100]], fill: '#ff0000', closed: true },
      ],
    );
    const pixels = (await read(drawing, 'pdftoppm', '-r', '72', '-')).subarray(-240 * 160 * 3);
    const colourAt = (x: number, y: number): string =>
      pixels.toString('hex', 3 * (240 * y + x), 3 * (240 * y + x + 1));
    expect([colourAt(5, 21), colourAt(15, 21), colourAt(15, 41), colourAt(15, 70)]).toEqual([
      '0000ff',
      'ffffff',
      '00ff00',
      'ff0000',
    ]);
  });
});

it('gives the same bytes at another time', async () => {
  const first = await renderPdf(draw([{ text: 'Łódź' }]));
  vi.setSystemTime(Date.now() + 86_400_000);
  onTestFinished(() => void vi.useRealTimers());
  expect(await renderPdf(draw([{ text: 'Łódź' }]))).toEqual(first);
});

it.each(['選', '🗳', 'א'])('refuses the character %s', async (character) => {
  await expect(renderPdf(draw([{ text: `a ${character}` }]))).rejects.toThrow(
    `cannot show the character "${character}" in "a ${character}". Change the text, or export the figure as SVG.`,
  );
});

it('is recognised as a figure of the lab, unlike another PDF of the same library', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-pdf-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const judge = (content: Uint8Array | string): string | undefined => {
    writeFileSync(path.join(folder, 'a.pdf'), content);
    return EARLIER_FIGURE(path.join(folder, 'a.pdf'));
  };
  expect(judge(await renderPdf(draw([{}])))).toBeUndefined();
  expect(judge('%PDF-1.4\n1 0 obj\n<< /Type /Catalog /Pages 2 0 R >>\nendobj\n')).toBeDefined();
  const paper = new PDFDocument().text('A paper');
  paper.end();
  expect(judge(await toBytes(paper))).toBe('exists, and is not a figure of the lab');
});
