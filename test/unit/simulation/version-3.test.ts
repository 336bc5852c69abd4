import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { runSchedule } from '../../../src-main/simulation/run.ts';
import { parseSchedule } from '../../../src-main/simulation/schedule/read.ts';

const file = path.resolve(import.meta.dirname, '../../golden/schedules/v3-raft.schedule.json');

// If this fails, the simulation has changed. Give the change a new version (see `simulation/README.md`).
it('a stored schedule of version 3, which has a slow disk, produces the same events', () => {
  const schedule = parseSchedule(readFileSync(file, 'utf8'));
  expect(schedule.version).toBe(3);
  expect(runSchedule(schedule)).toMatchObject({ hash: '39b9a97c77b551fe', finding: undefined });
  expect(runSchedule({ ...schedule, version: 2 }).hash).not.toBe('39b9a97c77b551fe');
});

it.each([4, 5])(
  'a stored schedule of version %i runs like version 3, because no later change affects it',
  (version) => {
    const schedule = parseSchedule(readFileSync(file.replace('v3-raft', `v${version}-raft`), 'utf8'));
    expect(schedule.version).toBe(version);
    expect(runSchedule(schedule)).toMatchObject({ hash: '39b9a97c77b551fe', finding: undefined });
  },
);
