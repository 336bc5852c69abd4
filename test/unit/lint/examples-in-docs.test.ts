/** Checks that the example files in the manual are valid. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { readCourse } from '../../../src-main/exercises/course.ts';
import { readExperiment } from '../../../src-main/experiments/trials/experiment.ts';
import { parseTour } from '../../../src-main/lab/teaching/tour-file.ts';
import { readRaftNamesFile } from '../../../src-main/scenarios/raft-names-file.ts';
import { readScenario } from '../../../src-main/scenarios/scenario.ts';
import { listUserDocuments } from '../../golden/docs/documents.ts';

const READERS: Readonly<Record<string, (file: string) => unknown>> = {
  'quorum-lab/scenario': readScenario,
  'quorum-lab/experiment': readExperiment,
  'quorum-lab/exercise': readCourse,
  'quorum-lab/pack': readCourse,
  'quorum-lab/fields': readRaftNamesFile,
  'quorum-lab/tour': (file) => parseTour(file, readFileSync(file, 'utf8')),
};

const examples = listUserDocuments()
  .flatMap(({ file: page, text: markdown }) =>
    [...markdown.matchAll(/^```yaml\n((?:#.*\n)?format: (\S+)[^]*?)^```$/gm)].map(
      ([, text = '', format = '']) => ({ page, text, format }),
    ),
  )
  // Skip examples that are explicitly abbreviated.
  .filter(({ text }) => !text.includes(': …'));
const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-examples-'));
afterAll(() => rmSync(folder, { recursive: true }));

describe('a complete example file in the manual', () => {
  it.each(examples)('is valid: $format in $page', ({ text, format }) => {
    const file = path.join(folder, 'example.yaml');
    writeFileSync(file, text);
    expect(READERS[format]?.(file)).toBeDefined();
  });

  it('exists for every format', () => {
    expect([...new Set(examples.map(({ format }) => format))].sort()).toEqual(Object.keys(READERS).sort());
  });
});
