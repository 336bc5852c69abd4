/** Tests messages that stay in flight while the recorder discards old events several times. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { TraceEvent } from '../../../../src-main/trace/model/events.ts';
import { EventDensityWriter } from '../../../../src-main/trace/recorder/density.ts';
import { RetentionEnforcer } from '../../../../src-main/trace/recorder/retention.ts';
import { MessageTableWriter } from '../../../../src-main/trace/recorder/messages.ts';
import { openForRecording } from '../../../../src-main/trace/recorder/trace-file.ts';
import type { SqliteDatabase } from '../../../../src-main/trace/sqlite.ts';
import { MS, sampleHeader } from '../sample-run.ts';

const NEWEST_MS = 1_000;
const WINDOWS = {
  beforeMs: 100,
  afterMs: 100,
  newestMs: NEWEST_MS,
  windowsMsMax: 1_000,
  spoolPartBytes: 1_000_000,
};
const EVERY_MS = 50;
const DELAY_MS = 200;
const PAUSED_MS = 2_000;
const RESUMED_MS = 6_000;
const END_MS = 9_000;

let folder: string;
let database: SqliteDatabase;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'forgotten-messages-'));
  ({ database } = openForRecording(join(folder, 'run.qlab'), sampleHeader(), true));
});
afterEach(() => {
  database.close();
  rmSync(folder, { recursive: true });
});

function count(condition: string): number {
  return database.prepare(`SELECT count(*) FROM message WHERE ${condition}`).pluck().get() as number;
}

function countedLost(): number {
  const counted = `SELECT coalesce(sum(json_extract(value, '$[3]')), 0) FROM link_density, json_each(links)
    WHERE slot_ns = (SELECT max(slot_ns) FROM link_density)`;
  return database.prepare(counted).pluck().get() as number;
}

interface InFlight {
  readonly id: string;
  readonly to: 'n2' | 'n3';
  readonly sentMs: number;
}

/**
 * n1 sends messages to n2, where they arrive 200 ms later, and to n3, which is paused for four seconds.
 *
 * @param isPauseRecorded False if the process was stopped from outside the lab, so the trace has no pause
 *   event.
 * @param look Called just before n3 resumes.
 */
function record(isPauseRecorded: boolean, look: () => void = () => undefined): void {
  const density = new EventDensityWriter(database);
  const messages = new MessageTableWriter(database, density);
  let seq = 0;
  const forgetting = new RetentionEnforcer(database, WINDOWS, () => ++seq);
  const keyframe = database.prepare("INSERT INTO keyframe VALUES (?, 'lab', 1, 1, '{}')");
  let inFlight: InFlight[] = [];
  for (let ms = EVERY_MS; ms <= END_MS; ms += EVERY_MS) {
    const atNs = ms * MS;
    const head = (source: string) => ({ source, incarnation: 1, seq: ++seq, atNs, step: 0 });
    if (ms === PAUSED_MS && isPauseRecorded) messages.receiverPaused('n3');
    if (ms === RESUMED_MS) look();
    if (ms === RESUMED_MS && isPauseRecorded) messages.receiverResumed('n3', atNs);
    const isAwake = { n2: true, n3: ms < PAUSED_MS || ms >= RESUMED_MS };
    const arrives = ({ to, sentMs }: InFlight): boolean => isAwake[to] && sentMs + DELAY_MS <= ms;
    for (const { id: message, to } of inFlight.filter(arrives)) {
      const receipt = { ...head(to), message, from: 'n1', type: 'AppendEntries' };
      messages.receipt({ ...receipt, kind: 'arrive' });
      messages.receipt({ ...receipt, kind: 'deliver', term: 1 });
    }
    inFlight = inFlight.filter((copy) => !arrives(copy));
    for (const to of ['n2', 'n3'] as const) {
      const sent = { ...head('n1'), kind: 'send', to, type: 'AppendEntries', term: 1, bytes: 9, body: {} };
      const id = `n1/1/${sent.seq}`;
      messages.send(id, sent as Extract<TraceEvent, { kind: 'send' }>);
      inFlight.push({ id, to, sentMs: ms });
    }
    keyframe.run(atNs);
    messages.flush(atNs);
    density.flush();
    const untilNs = forgetting.due(atNs);
    if (untilNs === undefined) continue;
    messages.forget(untilNs);
    forgetting.forget(untilNs);
    density.flush();
  }
}

describe('an old message', () => {
  it('is discarded after it arrives, however long it was in flight, and does not count as lost', () => {
    record(true, () => {
      expect(count("receiver = 'n3' AND fate = 'under-way'")).toBeGreaterThan(
        (RESUMED_MS - PAUSED_MS) / EVERY_MS,
      );
      expect(count("fate = 'lost'")).toBe(0);
    });
    expect(count(`ended_ns < ${(END_MS - 1.2 * NEWEST_MS) * MS}`)).toBe(0);
    expect(count('sent_ns IS NULL')).toBe(0);
    expect(count('TRUE')).toBeGreaterThan(0);
    expect(countedLost()).toBe(0);
  });

  it('leaves no row behind if it arrives after being counted as lost', () => {
    record(false, () => expect(countedLost()).toBeGreaterThan(0));
    expect(count(`ended_ns < ${(END_MS - 1.2 * NEWEST_MS) * MS}`)).toBe(0);
    expect(count('sent_ns IS NULL')).toBe(0);
  });
});

describe('a recording that deletes spools after reading them', () => {
  it('syncs the trace to disk, so that it survives a power loss', () => {
    expect(database.pragma('synchronous', { simple: true })).toBe(1);
    const other = openForRecording(join(folder, 'whole.qlab'), sampleHeader()).database;
    expect(other.pragma('synchronous', { simple: true })).toBe(0);
    other.close();
  });
});
