import path from 'node:path';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { EntryFolder } from '../../../../src-main/scenarios/incidents/entry-parts.ts';
import { loadBuiltInScenario } from '../../../../src-main/scenarios/scenario.ts';
import { withPinnedTexts } from '../../../../src-main/scenarios/text-file.ts';

it('finds an entry without reading the other files of its folder', async () => {
  const folder = new EntryFolder('why/', z.looseObject({}));
  const texts = new Map<string, string>();
  const entry = await withPinnedTexts(texts, async () => folder.find('why/two-phases-fixed'));
  expect(entry?.name).toBe('why/two-phases');
  expect([...texts.keys()].map((file) => path.basename(file))).toEqual(['two-phases.yaml']);
});

it('knows no fixed version of a question that has no fix', () => {
  expect(() => loadBuiltInScenario('why/accept-twice-fixed')).toThrow('Unknown scenario');
});
