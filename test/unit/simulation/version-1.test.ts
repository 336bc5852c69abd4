import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { runSchedule } from '../../../src-main/simulation/run.ts';
import { parseScheduleActions, parseSchedule } from '../../../src-main/simulation/schedule/read.ts';

const folder = path.resolve(import.meta.dirname, '../../golden/schedules');
const textOf = (name: string): string => readFileSync(path.join(folder, name), 'utf8');
const answers = JSON.parse(textOf('v1.answers.json')) as Record<string, { rule: string; text: string }>;

/** Stored schedules in version 1 of the format, with the finding that each must produce. */
describe('a version 1 schedule', () => {
  it.each(Object.entries(answers))('%s still reproduces its finding', (name, answer) => {
    const schedule = parseSchedule(textOf(`${name}.schedule.json`));
    expect(runSchedule(schedule).finding).toMatchObject(answer);
    expect(runSchedule({ ...schedule, bug: null }).finding).toBeUndefined();
  });

  it('is saved as version 1 again and replays identically', () => {
    const schedule = parseSchedule(textOf('v1-drawn-whole.schedule.json'));
    const again = JSON.stringify(schedule);
    expect(again).toContain('"version":1');
    expect(runSchedule(parseSchedule(again))).toEqual(runSchedule(schedule));
  });

  it('can be read as a list of actions, with every kind of fault', () => {
    const files = readdirSync(folder).filter((name) => name.endsWith('.schedule.json'));
    const kinds = files.flatMap((name) => parseScheduleActions(textOf(name)).map(({ kind }) => kind));
    expect([...new Set(kinds)].sort()).toEqual(
      expect.arrayContaining([
        'clock',
        'kill',
        'links',
        'partition',
        'pause',
        'slow-apply',
        'slow-disk',
        'wipe',
      ]),
    );
  });
});
