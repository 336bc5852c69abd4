import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { describeCorrections } from '../../../../src-main/experiments/model/result-changes.ts';
import { readWhatIfs, saveWhatIf } from '../../../../src-main/experiments/what-if/saved-what-ifs.ts';
import { renderWhatIf } from '../../../../src-main/report/html/report-what-if.ts';
import { parseScenario } from '../../../../src-main/scenarios/scenario.ts';
import { ExchangeFolder } from '../../exchange/exchange-helpers.ts';

const SAMPLE = path.resolve(import.meta.dirname, '../../../golden/what-if/version-1.json');
const { runId, saved } = JSON.parse(readFileSync(SAMPLE, 'utf8'));
const folder = new ExchangeFolder();
afterAll(() => folder.remove());

it('reads version 1 whole, for its own run only, and keeps one result for each question', () => {
  const trace = path.join(folder.path, 'run.qlab');
  copyFileSync(SAMPLE, path.join(folder.path, 'what-if.json'));
  const corrections = expect.objectContaining({ measures: ['unavailable'] });
  expect(readWhatIfs(trace, runId)).toMatchObject(
    saved.map((one) => ({ ...one, result: { ...one.result, corrections } })),
  );
  expect(parseScenario('saved', saved[0].scenarios[0].text).cluster.nodes).toBe(3);
  expect(readWhatIfs(trace, 'another run')).toEqual([]);
  for (const headline of ['First', 'Second'])
    saveWhatIf(trace, runId, { ...saved[0], result: { ...saved[0].result, isCustom: true, headline } });
  expect(readWhatIfs(trace, runId).map(({ result }) => result.headline)).toEqual([
    'Second',
    saved[0].result.headline,
  ]);
});

it('marks an answer that other code computed, until it is computed again', () => {
  const trace = path.join(folder.path, 'run.qlab');
  const [answer] = saved;
  const stored = { format: 'quorum-lab/what-if', version: 1, runId, saved: [answer] };
  const listWarnings = (): unknown[] =>
    readWhatIfs(trace, runId).map((one) => describeCorrections(one.result));
  writeFileSync(path.join(folder.path, 'what-if.json'), JSON.stringify(stored));
  saveWhatIf(trace, runId, { ...answer, result: { ...answer.result, isCustom: true } });
  expect(listWarnings()).toEqual([undefined, expect.stringContaining('Another version')]);
  saveWhatIf(trace, runId, answer);
  expect(listWarnings()).toEqual([undefined, undefined]);
});

it('keeps the name of a member as text in a report', () => {
  expect(renderWhatIf({ ...saved[0].result, changes: [], summary: ['<img> crashed.'] }).text).toContain(
    '&lt;img&gt; crashed.',
  );
});
