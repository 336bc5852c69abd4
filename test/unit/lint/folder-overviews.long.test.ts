/**
 * Checks that each top-level source folder has a `README.md`, and that the files and types named in any
 * overview exist. A subfolder needs an overview only to state an invariant or a reason.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';

const root = path.resolve(import.meta.dirname, '../../..');
const read = (file: string) => readFileSync(path.join(root, file), 'utf8');

const files = ['src-main', 'src-renderer', 'resources', 'test'].flatMap((tree) =>
  readdirSync(path.join(root, tree), { recursive: true, encoding: 'utf8' }).map((file) =>
    path.posix.join(tree, file.replaceAll(path.sep, '/')),
  ),
);
const sources = files.filter((file) => /^src-.*\.(?:ts|vue|css)$/.test(file));
const topLevelFolders = [...new Set(sources.map((file) => path.posix.dirname(file).split('/', 2).join('/')))];
const words = new Set(sources.flatMap((file) => `${file} ${read(file)}`.match(/\w+/g) ?? []));

describe('the folder overviews', () => {
  it('exist for every top-level source folder', () => {
    expect(topLevelFolders.filter((folder) => !existsSync(path.join(root, folder, 'README.md')))).toEqual([]);
  });

  it('name only files and identifiers that exist', () => {
    const stale = files
      .filter((file) => /^src-.*README\.md$/.test(file))
      .flatMap((overview) =>
        [...read(overview).matchAll(/`([\w./-]+)`/g)]
          .map(([, name = '']) => name)
          .filter((name) =>
            /\w\.(?:ts|vue)$/.test(name)
              ? !files.some((file) => `/${file}`.endsWith(`/${name.replace(/^(?:\.\.?\/)+/, '')}`))
              : /^\w*[a-z][A-Z]\w*$/.test(name) && !words.has(name),
          )
          .map((name) => `${overview}: ${name}`),
      );
    expect(stale).toEqual([]);
  });
});
