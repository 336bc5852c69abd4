/** Tests that the schedules of every version open and run. Their events and verdicts may change. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { runSchedule } from '../../../src-main/simulation/run.ts';
import {
  parseSchedule,
  parseScheduleActions,
  parseStoredSchedule,
} from '../../../src-main/simulation/schedule/read.ts';
import { SCHEDULE_VERSION, type ScheduleAction } from '../../../src-main/simulation/schedule/schedule.ts';
import { MS, quiet } from './plain-schedule.ts';

const FOLDER = path.resolve(import.meta.dirname, '../../golden/schedules');
const FILES = readdirSync(FOLDER).filter((name) => name.endsWith('.schedule.json'));
const getVersion = (name: string): number => Number.parseInt(name.slice(1));

describe('the stored schedules', () => {
  it('include every version', () => {
    const versions = Array.from({ length: SCHEDULE_VERSION }, (_, at) => at + 1);
    expect(new Set(FILES.map(getVersion))).toEqual(new Set(versions));
  });

  it.each(FILES)('%s opens, runs, and can be saved in the current version', (name) => {
    const text = readFileSync(path.join(FOLDER, name), 'utf8');
    const { schedule, storedVersion } = parseStoredSchedule(text);
    expect([storedVersion, schedule.version]).toEqual([getVersion(name), SCHEDULE_VERSION]);
    expect(runSchedule(schedule).messages).toBeGreaterThan(0);
    expect(parseSchedule(JSON.stringify(schedule))).toEqual(schedule);
    expect(parseScheduleActions(text)).toEqual(schedule.actions);
  });
});

describe('an action of version 1', () => {
  const convert = (action: object): ScheduleAction[] =>
    parseScheduleActions(JSON.stringify([{ atNs: 5, ...action }]));
  const node = '@1';
  const links = ['@0>n2'];
  const kill = { kind: 'kill', node, downNs: 7 };
  const onLinks = { kind: 'links', links: [['@0', 'n2']], forNs: 7 };
  const uniform = { kind: 'uniform', minMs: 1, maxMs: 3 };
  const delay = { type: 'delay', links, delay: uniform };

  it.each<[string, object, object[]]>([
    [
      'a partition, without repeated links and links from a node to itself',
      {
        kind: 'partition',
        shape: 'one link',
        cuts: [
          ['@0', 'n2'],
          ['@0', 'n2'],
          ['n2', 'n2'],
        ],
        forNs: 7,
      },
      [{ type: 'partition', links, shape: 'one link' }],
    ],
    ['nothing, if a partition has no link', { kind: 'partition', shape: 'none', cuts: [], forNs: 7 }, []],
    ['a delay', { ...onLinks, quality: quiet }, [delay]],
    [
      'one fault for each flaw of a link',
      { ...onLinks, quality: { ...quiet, loss: 0.1, duplicate: 0.2, straggle: 0.3 } },
      [
        delay,
        { type: 'loss', links, share: 0.1 },
        { type: 'replay', links, share: 0.2, afterMs: 15 },
        { type: 'reorder', links, share: 0.3, byMs: 15 },
      ],
    ],
    ['a kill, if power is lost at once', { ...kill, power: true }, [{ type: 'kill', node }]],
    [
      'a kill at a crash point',
      { ...kill, power: false, point: 'write', nth: 3 },
      [{ type: 'kill', node, point: 'append-before-write', nth: 3 }],
    ],
    [
      'a power loss that discards the write',
      { ...kill, power: true, point: 'write' },
      [{ type: 'power-loss', node, kept: 0, nth: 1 }],
    ],
    [
      'a power loss that keeps the write',
      { ...kill, power: true, point: 'written' },
      [{ type: 'power-loss', node, kept: 1, nth: 1 }],
    ],
    ['a wiped disk', { kind: 'wipe', node, downNs: 7 }, [{ type: 'wiped-disk', node }]],
    ['a pause', { kind: 'pause', node, forNs: 7 }, [{ type: 'pause', node }]],
    ['a slow state machine', { kind: 'slow-apply', node, forNs: 7 }, [{ type: 'slow-apply', node }]],
    [
      'a slow disk',
      { kind: 'slow-disk', node, writeNs: { min: 1 * MS, max: 3 * MS }, forNs: 7 },
      [{ type: 'slow-disk', node, write: uniform }],
    ],
    [
      'a frozen clock',
      { kind: 'clock', node, rate: 0, stepMs: 0, forNs: 7 },
      [{ type: 'clock-freeze', node }],
    ],
  ])('becomes %s', (_, action, faults) => {
    expect(convert(action)).toEqual(faults.map((fault) => ({ atNs: 5, kind: 'fault', fault, forNs: 7 })));
  });

  it('becomes a drift that ends and a step that stays, if it changes a clock in both ways', () => {
    expect(convert({ kind: 'clock', node, rate: 2, stepMs: 40, forNs: 7 })).toEqual([
      { atNs: 5, kind: 'fault', fault: { type: 'clock-drift', node, rate: 2 }, forNs: 7 },
      { atNs: 5, kind: 'fault', fault: { type: 'clock-step', node, byMs: 40 } },
    ]);
  });

  it('stays as it is if it is not a fault', () => {
    expect(convert({ kind: 'join', node: 'n4' })).toEqual([{ atNs: 5, kind: 'join', node: 'n4' }]);
  });

  it('is rejected if it names no valid node', () => {
    expect(() => convert({ kind: 'pause', node: 'nobody', forNs: 7 })).toThrow(RangeError);
  });
});
