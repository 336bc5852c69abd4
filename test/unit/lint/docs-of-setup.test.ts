/** Checks the messages and versions that the manual and the code must agree on. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';

const root = path.resolve(import.meta.dirname, '../../..');
const read = (...parts: string[]) => readFileSync(path.join(root, ...parts), 'utf8');

it('quotes only messages that the lab has in Troubleshooting', () => {
  const sources = ['src-main', 'src-renderer/shell', 'resources/packaging']
    .flatMap((folder) =>
      readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' })
        .filter((file) => /\.(?:ts|vue|sh)$/.test(file))
        .map((file) => read(folder, file)),
    )
    .join('\n');
  const quotes = read('resources/docs/troubleshooting.md').match(/(?<=“)[^”]+/g) ?? [];
  expect(quotes).not.toEqual([]);
  expect(quotes.filter((quote) => !sources.includes(quote))).toEqual([]);
});

it('names the shipped Electron version in Limits', () => {
  const [major] = /\d+/.exec(JSON.parse(read('package.json')).devDependencies.electron) ?? [];
  expect(read('resources/docs/limits.md')).toContain(`built with Electron ${major},`);
});

it('starts the changelog with the version of the package', () => {
  const [, newest] = /^## (.+)$/m.exec(read('resources/docs/changelog.md'));
  expect(newest).toBe(JSON.parse(read('package.json')).version.split('-')[0]);
});

it('creates the folder for the command before linking it, because a new Mac lacks that folder', () => {
  expect(read('resources/docs/install.md')).toMatch(/^sudo mkdir -p (\S+)\nsudo ln -s .+ \1\/quorum-lab$/m);
});
