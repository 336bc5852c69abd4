import { globSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { precomputeModule } from '../../../src-main/desktop/launcher/precompute.ts';

const root = path.resolve(import.meta.dirname, '../../..');

async function callAll(url: string): Promise<Record<string, unknown>> {
  const functions = Object.entries((await import(url)) as Record<string, () => unknown>);
  expect(functions.filter(([, compute]) => compute.length > 0)).toEqual([]);
  return Object.fromEntries(functions.map(([name, compute]) => [name, compute()]));
}

it.each(globSync('src-main/**/*.precomputed.ts', { cwd: root }))(
  'a build of %s returns what its source returns',
  async (name) => {
    const file = path.join(root, name);
    const code = Buffer.from(await precomputeModule(file)).toString('base64');
    expect(await callAll(`data:text/javascript;base64,${code}`)).toEqual(
      await callAll(pathToFileURL(file).href),
    );
  },
);
