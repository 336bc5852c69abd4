import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { RunCatalogue } from '../../../src-main/lab/content/catalogue.ts';

let folder: string;
let file: string;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'catalogue-'));
  file = path.join(folder, 'catalogue.json');
});
afterEach(() => rmSync(folder, { recursive: true }));

it('converts the entries of an earlier release, and keeps their titles', () => {
  const value = { runId: 'a', title: 'Ranges', groups: { count: 6, selected: 0, violated: 0 } };
  const runs = {
    a: {
      title: 'Mine',
      stopReason: 'The disk that holds /data is full: free up space.',
      summary: { fileBytes: 1, changedMs: 2, value },
    },
    b: { stopReason: 'The recorder crashed.' },
  };
  writeFileSync(file, JSON.stringify({ format: 'quorum-lab/catalogue', version: 1, runs }));
  const catalogue = new RunCatalogue(file);
  expect(catalogue.title('a')).toBe('Mine');
  expect(catalogue.pastReason('a')).toBe('the disk that holds /data was full');
  expect(catalogue.pastReason('b')).toBeUndefined();
});

describe('a catalogue shared by two labs', () => {
  it('merges the changes of both', () => {
    const [one, other] = [new RunCatalogue(file), new RunCatalogue(file)];
    one.rename('a', 'From one');
    other.rename('b', 'From the other');
    one.addExternal('c', '/traces/c.qlab', { fileBytes: 1, changedMs: 2 });
    other.setVerified('c', ['page 7']);
    for (const catalogue of [one, other, new RunCatalogue(file)]) {
      expect(catalogue.originalPath('c')).toBe('/traces/c.qlab');
      expect(catalogue.verified('c')).toEqual({ problems: ['page 7'] });
      expect([catalogue.title('a'), catalogue.title('b')]).toEqual(['From one', 'From the other']);
    }
  });

  it('removes an entry for both when one drops it', () => {
    const [one, other] = [new RunCatalogue(file), new RunCatalogue(file)];
    one.addExternal('a', '/traces/a.qlab', undefined);
    other.drop('a');
    other.rename('b', 'Still there');
    expect(one.originalPath('a')).toBeUndefined();
    expect(one.title('b')).toBe('Still there');
  });

  it('is still written after a lab crashed while holding the lock, and the lock file is removed', () => {
    writeFileSync(path.join(folder, '.lab-lock-99999999'), '');
    new RunCatalogue(file).rename('a', 'After a crash');
    expect(new RunCatalogue(file).title('a')).toBe('After a crash');
    expect(readdirSync(folder)).toEqual(['catalogue.json']);
  });

  it('starts empty if the file cannot be read', () => {
    writeFileSync(file, '{"format":"quorum-lab/catalogue","version":1,"runs":{"a":');
    const catalogue = new RunCatalogue(file);
    expect(catalogue.title('a')).toBeUndefined();
    catalogue.rename('a', 'New');
    expect(new RunCatalogue(file).title('a')).toBe('New');
    // The unreadable file is kept, because the user may want to recover its titles.
    expect(readdirSync(folder)).toEqual([
      'catalogue.json',
      expect.stringMatching(/^catalogue\.json\.\d+\.unread$/),
    ]);
  });

  it('leaves the file of a later version unchanged, and uses a separate one', () => {
    const [early, later] = [
      new RunCatalogue(file),
      '{"format":"quorum-lab/catalogue","version":2,"runs":[]}',
    ];
    early.rename('a', 'Before');
    writeFileSync(file, later);
    early.rename('b', 'While it ran');
    new RunCatalogue(file).rename('c', 'Afterwards');
    expect(readFileSync(file, 'utf8')).toBe(later);
    const titles = ['a', 'b', 'c'].map((runId) => new RunCatalogue(file).title(runId));
    expect(titles).toEqual(['Before', 'While it ran', 'Afterwards']);
  });
});
