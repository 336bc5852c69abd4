import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmdirSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { SpoolFolder } from '../../../../src-main/trace/recorder/spool-folder.ts';
import { parseSpoolFileName } from '../../../../src-main/trace/spool/reader.ts';
import type { SpooledEvent } from '../../../../src-main/trace/spool/reader.ts';
import { SpoolWriter } from '../../../../src-main/trace/spool/writer.ts';
import { compareEvents } from '../../../../src-main/trace/reader/rows.ts';

const RESTARTS = 40;
const EVENTS = 1_500;

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'spool-folder-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

function writeSpool(
  source: string,
  incarnation: number,
  fromNs: number,
  events: number,
  everyNs: number,
): void {
  const writer = new SpoolWriter({ folder, source, incarnation, originNs: 0n });
  for (let at = 0; at < events; at++)
    writer.record({ kind: 'node-stopped', reason: 'x' }, 0, undefined, fromNs + at * everyNs);
  writer.close();
}

function everything(): { events: SpooledEvent[]; roundMax: number } {
  const spools = new SpoolFolder(folder, new Map());
  const events: SpooledEvent[] = [];
  let roundMax = 0;
  for (let caughtUp = false; !caughtUp;) {
    const round = spools.round(true);
    events.push(...round.events);
    roundMax = Math.max(roundMax, round.events.length);
    ({ caughtUp } = round);
  }
  spools.close();
  return { events, roundMax };
}

describe('the spools of a finished run', () => {
  it('are read in time order, without loading all incarnations of a node at once', () => {
    for (let restart = 0; restart < RESTARTS; restart++)
      for (const node of ['n1', 'n2']) writeSpool(node, restart + 1, restart * 1e6 + 1, EVENTS, 100);
    writeSpool('lab', 1, 0, RESTARTS, 1e6);
    const { events, roundMax } = everything();
    expect(events).toHaveLength(RESTARTS * (2 * EVENTS + 1));
    expect(events).toEqual([...events].sort(compareEvents));
    expect(roundMax).toBeLessThan(events.length / 2);
  });

  it('are read to the end even if incarnations are empty or share a timestamp', () => {
    for (const incarnation of [1, 2, 3, 10, 11]) writeSpool('n1', incarnation, 7, incarnation % 2, 1);
    writeSpool('n2', 1, 3, 5, 1);
    const { events } = everything();
    expect(events.map(({ source, incarnation, atNs }) => `${source}/${incarnation} ${atNs}`)).toEqual([
      ...[3, 4, 5, 6].map((atNs) => `n2/1 ${atNs}`),
      'n1/1 7',
      'n1/3 7',
      'n1/11 7',
      'n2/1 7',
    ]);
  });
});

describe('the spools of a live run', () => {
  it('are held back for one round, even by a reader that starts late, because an effect may be read before its cause', () => {
    const writer = new SpoolWriter({
      folder,
      source: 'n1',
      incarnation: 1,
      originNs: process.hrtime.bigint(),
    });
    const record = (): void => {
      writer.record({ kind: 'node-stopped', reason: 'x' }, 0);
      writer.flush();
    };
    record();
    const spools = new SpoolFolder(folder, new Map());
    expect(spools.round().events).toEqual([]);
    record();
    expect(spools.round().events.map(({ seq }) => seq)).toEqual([1]);
    record();
    expect(spools.round().events.map(({ seq }) => seq)).toEqual([2]);
    // This read found nothing new, so no event can precede the one that was held back, and it is released.
    expect(spools.round().events.map(({ seq }) => seq)).toEqual([3]);
    spools.close();
    writer.close();
  });

  it('are closed once their node has restarted, so that restarts do not accumulate open files', () => {
    const spools = new SpoolFolder(folder, new Map());
    const seen: string[] = [];
    const look = (): void => {
      for (const { incarnation, seq } of spools.round().events) seen.push(`${incarnation}/${seq}`);
    };
    for (let incarnation = 1; incarnation <= 50; incarnation++) {
      writeSpool('n1', incarnation, incarnation * 1_000, 2, 1);
      look();
    }
    look();
    look();
    expect(seen).toEqual(Array.from({ length: 50 }, (_, at) => [`${at + 1}/1`, `${at + 1}/2`]).flat());
    expect(spools.files).toBeLessThanOrEqual(2);
    spools.close();
  });
});

describe('a spool split into parts', () => {
  const PART_BYTES = 2_000;

  function writeParts(events: number): SpoolWriter {
    const writer = new SpoolWriter({
      folder,
      source: 'n1',
      incarnation: 1,
      originNs: 0n,
      partBytes: PART_BYTES,
    });
    for (let at = 1; at <= events; at++) {
      writer.record({ kind: 'node-stopped', reason: 'x' }, 0, undefined, at);
      writer.flush();
    }
    return writer;
  }

  const parts = (): string[] => readdirSync(folder).sort(byPart);
  const gapsOf = (events: readonly SpooledEvent[]): number[] => events.map(({ missing }) => missing);

  it('is read as one stream, and consumed parts can be deleted while writing continues', () => {
    const writer = writeParts(200);
    const spools = new SpoolFolder(folder, new Map());
    const late = new SpoolFolder(folder, new Map());
    late.round();
    const { events } = spools.round(true);
    expect(parts().length).toBeGreaterThan(5);
    spools.round(true);
    spools.removeRead(150);
    expect(path.basename(writer.file)).toBe(parts().at(-1));
    writer.record({ kind: 'node-stopped', reason: 'x' }, 0, undefined, 201);
    writer.close();
    events.push(...spools.round(true).events);
    expect(events.map(({ seq }) => seq)).toEqual(Array.from({ length: 201 }, (_, at) => at + 1));
    expect(gapsOf(events).every((missing) => missing === 0)).toBe(true);
    // A reader that opened the spool files before they were deleted can still read them to the end.
    const seen: SpooledEvent[] = [];
    for (let caughtUp = false; !caughtUp;) {
      const round = late.round(true);
      seen.push(...round.events);
      ({ caughtUp } = round);
    }
    expect(seen).toEqual(events);
    for (const open of [spools, late]) open.close();
    // Windows may list a deleted file until its last reader has closed it.
    expect(parts().length).toBeLessThan(5);
  });

  it('resumes for a recorder that takes over, but lacks its beginning for one without saved progress', () => {
    writeParts(200).close();
    const first = new SpoolFolder(folder, new Map());
    const { progress } = first.round(true);
    first.round(true);
    first.removeRead(Infinity);
    const writer = new SpoolWriter({ folder, source: 'n2', incarnation: 1, originNs: 0n });
    writer.close();
    const next = new SpoolFolder(folder, new Map(progress.map((passed) => [passed.file, passed])));
    expect(next.round(true).events).toEqual([]);
    const stranger = new SpoolFolder(folder, new Map());
    const { events } = stranger.round(true);
    expect(events[0]?.missing).toBe((events[0]?.seq ?? 0) - 1);
    expect(events[0]?.missing).toBeGreaterThan(100);
    for (const open of [first, next, stranger]) open.close();
  });

  it('is not read twice if the folder still lists a deleted part', () => {
    writeParts(200).close();
    const spools = new SpoolFolder(folder, new Map());
    spools.round(true);
    spools.round(true);
    const first = path.join(folder, parts()[0] ?? '');
    const bytes = readFileSync(first);
    spools.removeRead(Infinity);
    writeFileSync(first, bytes);
    expect(spools.round(true).events).toEqual([]);
    spools.close();
  });

  it('retries deleting a part that another program holds open', () => {
    writeParts(200).close();
    const spools = new SpoolFolder(folder, new Map());
    spools.round(true);
    spools.round(true);
    const [first = '', ...others] = parts();
    const held = path.join(folder, first);
    // Replace the file with a folder to make its deletion fail. Unlike permissions, this also works when the
    // test runs as root.
    rmSync(held);
    mkdirSync(held);
    let times = 0;
    const remove = (): void => spools.removeRead(Infinity, () => times++);
    remove();
    expect(parts()).toEqual([first, others.at(-1)]);
    rmdirSync(held);
    writeFileSync(held, '');
    remove();
    expect(parts()).toEqual([others.at(-1)]);
    remove();
    expect(times).toBe(2);
    spools.close();
  });

  it('reports the missing events if a part is damaged', () => {
    writeParts(200).close();
    const second = path.join(folder, parts()[1] ?? '');
    truncateSync(second, statSync(second).size - 20);
    const { events } = everything();
    expect(events).toHaveLength(199);
    expect(gapsOf(events).filter((missing) => missing > 0)).toEqual([1]);
  });
});

function byPart(one: string, other: string): number {
  return (parseSpoolFileName(one)?.part ?? 0) - (parseSpoolFileName(other)?.part ?? 0);
}
