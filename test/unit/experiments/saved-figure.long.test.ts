/** Tests what stored results keep beside their trials: the choice of their figure, and the way back to their file. */
import {
  chmodSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import {
  parseFigureFlags,
  writeFigure,
  type FigureFlags,
} from '../../../src-main/cli/experiments/experiment-figure.ts';
import { findExperimentOrigin } from '../../../src-main/experiments/results/find-origin.ts';
import { readReportScope } from '../../../src-main/experiments/results/outcome.ts';
import { queryHandlers } from '../../../src-main/experiments/results/query-handlers.ts';
import { ExperimentResultsDatabase } from '../../../src-main/experiments/results/saved-results.ts';
import { getBuiltInExperimentPath } from '../../../src-main/experiments/trials/experiment.ts';
import { readText } from '../../../src-main/scenarios/text-file.ts';

const id = 'failover/whole';
let root: string;
const inRoot = (...parts: string[]): string => path.join(root, ...parts);
const readOutcome = async () => queryHandlers.outcome(root, { id });
beforeEach(() => {
  root = mkdtempSync(path.join(tmpdir(), 'quorum-lab-figure-'));
  cpSync(path.join(import.meta.dirname, '../../golden/releases/aa1083f2/experiments', id), inRoot(id), {
    recursive: true,
  });
  vi.spyOn(process.stderr, 'write').mockReturnValue(true);
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(root, { recursive: true });
});

/** Returns the texts of the figure that the command line writes. */
async function draw(flags: FigureFlags): Promise<string> {
  const saved = new ExperimentResultsDatabase(inRoot(id, 'results.db'));
  try {
    const scope = readReportScope(saved);
    await writeFigure(
      parseFigureFlags({ figure: inRoot('a.svg'), ...flags }, scope.experiment),
      saved,
      scope,
    );
  } finally {
    saved.close();
  }
  return readFileSync(inRoot('a.svg'), 'utf8').replace(/(<[^>]*>\s*)+/g, ' ');
}

it('shares the choice between the command line and the window', async () => {
  expect((await readOutcome()).figureChoice).toEqual({});
  await queryHandlers.saveFigureChoice(root, { id, choice: { chart: 'parameter', statistic: 'max' } });
  expect(await draw({ figureYScale: 'log' })).toContain('max, log scale');
  expect((await readOutcome()).figureChoice).toEqual({
    chart: 'parameter',
    statistic: 'max',
    measureScale: 'log',
  });
  expect(await draw({})).toContain('max, log scale');
  await draw({ figureYScale: 'auto' });
  expect((await readOutcome()).figureChoice).not.toHaveProperty('measureScale');
});

it('reads every field of a choice in version 1', async () => {
  const sample = path.join(import.meta.dirname, '../../golden/figure-choice/version-1.json');
  cpSync(sample, inRoot(id, 'figure-choice.json'));
  const { format: _format, version: _version, ...choice } = JSON.parse(readText(sample));
  expect((await readOutcome()).figureChoice).toEqual(choice);
});

it('draws the figure, with a warning, if the choice can be neither read nor saved', async () => {
  mkdirSync(inRoot(id, 'figure-choice.json'));
  expect(await draw({ figureStatistic: 'mean' })).toContain('Means, without');
  expect(vi.mocked(process.stderr).write.mock.calls.join()).toContain('figure-choice.json');
  expect((await readOutcome()).figureChoice).toEqual({});
});

it('draws results in a read-only folder', async () => {
  chmodSync(inRoot(id), 0o555);
  try {
    expect(await draw({ figureStatistic: 'max' })).toContain('Maxima');
  } finally {
    chmodSync(inRoot(id), 0o755);
  }
});

it('finds the file of results after it was renamed or changed', async () => {
  const find = () => queryHandlers.origin(root, { id });
  expect(find()).toBeNull();
  writeFileSync(inRoot('failover.yaml'), (await readOutcome()).text);
  expect(find()).toEqual({ name: 'failover', isBuiltIn: false, isChanged: false });
  renameSync(inRoot('failover.yaml'), inRoot('study.yaml'));
  writeFileSync(inRoot('failover.yaml'), 'title: Another');
  expect(find()).toMatchObject({ name: 'study', isChanged: false });
  rmSync(inRoot('study.yaml'));
  expect(find()).toMatchObject({ name: 'failover', isChanged: true });
});

it('finds a built-in file', () => {
  const name = 'election-latency';
  const text = readText(getBuiltInExperimentPath(name));
  expect(findExperimentOrigin(root, `${name}/1`, text)).toEqual({ name, isBuiltIn: true, isChanged: false });
});
