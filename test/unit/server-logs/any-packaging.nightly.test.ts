/**
 * A property test. However correct logs are wrapped, ordered, merged and bundled, the import finds the same
 * elections. However they are cut, it finds no violation.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, it } from 'vitest';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { createSeededRandom } from '../../../src-main/node/random.ts';
import { sized } from '../../support/full-size.ts';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';
import { buildTar, buildZip, type ArchiveEntries } from '../exchange/written-archives.ts';
import { HOSTS, STORIES, type StoryLogs } from './story-logs.ts';
import { WRAPPERS, type WrittenLine } from './wrappers.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const SEEDS = Array.from({ length: sized(20, 1_000) }, (_, at) => at + 1);
const ZONES_MIN = [-600, -210, 0, 60, 345, 780];

/** Packages the logs at random, and returns the path to import and a description of the choices. */
function packageLogs(story: StoryLogs, seed: number, isExcerpt: boolean): { file: string; choices: string } {
  const random = createSeededRandom(seed);
  const choices: string[] = [];
  const pick = <T>(values: readonly T[]): T => {
    const value = values[Math.floor(random() * values.length)] as T;
    choices.push(String((value as { name?: string }).name ?? value));
    return value;
  };
  const cut = (lines: WrittenLine[]): number => pick([...Array(lines.length + 1).keys()]);
  const wrap = (lines: WrittenLine[], needsHost: boolean): string => {
    const usable = WRAPPERS.filter(
      ({ hasHost, isZoned }) => (hasHost || !needsHost) && (isZoned || story.isZoned),
    );
    const ordered = pick(['oldest first', 'newest first']) === 'oldest first' ? lines : lines.toReversed();
    return pick(usable).wrap(ordered, pick(ZONES_MIN));
  };
  const logs = HOSTS.map((host) => {
    const lines = story.lines(host, pick(ZONES_MIN));
    return isExcerpt ? lines.slice(...[cut(lines), cut(lines)].sort((a, b) => a - b)) : lines;
  });

  const files: ArchiveEntries = {};
  const layout = pick(['one file each', 'rotated', 'one after the other', 'merged by time']);
  if (layout === 'one after the other') files['all.log'] = wrap(logs.flat(), false);
  else if (layout === 'merged by time')
    files['all.log'] = wrap(
      logs.flat().sort((a, b) => a.atMs - b.atMs),
      !story.namesWriter,
    );
  else
    for (const [at, lines] of logs.entries()) {
      const rotatedAt = layout === 'rotated' ? cut(lines) : 0;
      if (rotatedAt > 0) files[`${HOSTS[at]}/0.log.1.gz`] = gzipSync(wrap(lines.slice(0, rotatedAt), false));
      if (rotatedAt < lines.length) files[`${HOSTS[at]}/0.log`] = wrap(lines.slice(rotatedAt), false);
    }
  files['notes.bin'] = Buffer.from(Array.from({ length: 600 }, () => Math.floor(random() * 256)));

  const file = folder.file('bundle');
  const bundle = pick(['folder', 'zip', 'tar', 'tar.gz']);
  if (bundle === 'zip') writeFileSync(file, buildZip(files));
  else if (bundle !== 'folder')
    writeFileSync(file, bundle === 'tar' ? buildTar(files) : gzipSync(buildTar(files)));
  else
    for (const [name, content] of Object.entries(files)) {
      mkdirSync(path.dirname(path.join(file, name)), { recursive: true });
      writeFileSync(path.join(file, name), content);
    }
  return { file, choices: `seed ${seed}: ${choices.join(', ')}` };
}

function readElections(trace: string): (readonly [string, number, number])[] {
  return withTrace(trace, (open) => {
    const startedMs = Date.parse(open.query('info', {}).startedAt);
    const { elections } = open.query('elections', {});
    return elections.map(({ leader, term, electedNs }) => [
      leader,
      term,
      startedMs + Math.round(electedNs / 1e6),
    ]);
  });
}

describe.each(STORIES)('the logs of $name', (story) => {
  it('give the same leaders, terms and times in any packaging', async () => {
    for (const seed of SEEDS) {
      const { file, choices } = packageLogs(story, seed, false);
      const { out } = await folder
        .imported(file)
        .catch((error: Error) => expect.fail(`${choices}: ${error.message}`));
      expect.soft(readElections(out), choices).toEqual(story.elections);
      rmSync(out);
    }
  }, 600_000);

  it('violate no rule in any excerpt', async () => {
    let imports = 0;
    for (const seed of SEEDS) {
      const { file, choices } = packageLogs(story, seed, true);
      const outcome = await folder.imported(file).catch((error: Error) => {
        // An excerpt may have no line about Raft at all.
        expect.soft(error.message, choices).toMatch(/^No file in .* contains log lines from/);
      });
      if (outcome === undefined) continue;
      imports++;
      const { rules } = await checkTrace(outcome.out);
      expect
        .soft(
          rules.filter(({ verdict }) => verdict === 'violated').map(({ id }) => id),
          choices,
        )
        .toEqual([]);
      rmSync(outcome.out);
    }
    expect(imports).toBeGreaterThan(0.9 * SEEDS.length);
  }, 600_000);
});
