import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { reachableFrom } from '../../lint/graph.ts';

const root = path.resolve(import.meta.dirname, '../../..');

/**
 * Modules that each entry point must not load at startup. Each module takes nearly a millisecond to load, and
 * every process of a cluster pays that cost.
 */
const NEEDLESS = [
  [
    'a node, which loads its protocol on demand',
    'node/main.ts',
    /^consensus\/[^/]+\/(record|replica|state)\.ts$/,
  ],
  [
    'the clients',
    'systems/load-main.ts',
    /^consensus\/(?!kv\/)[^/]+\/|^node\/(disk|host)\/|^better-sqlite3$|^node:http2?$/,
  ],
  [
    '`quorum-lab run` on real processes',
    'cli/run/run.ts',
    /^simulation\/engine\/|^trace\/migrate\/|^better-sqlite3$|^node:http2?$/,
  ],
] as const;

describe('unnecessary modules', () => {
  it.each(NEEDLESS)('are not loaded at startup by %s', (_who, entry, needless) => {
    const { files, packages } = reachableFrom(root, [`src-main/${entry}`], true);
    const loaded = [...files.map((file) => path.posix.relative('src-main', file)), ...packages];
    expect(loaded.length).toBeGreaterThan(20);
    expect(loaded.filter((name) => needless.test(name))).toEqual([]);
  });
});
