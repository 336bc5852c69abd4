/** Replays stored schedules of version 2, which the last release with that version generated and ran. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { runSchedule } from '../../../src-main/simulation/run.ts';
import { parseSchedule } from '../../../src-main/simulation/schedule/read.ts';

const folder = path.resolve(import.meta.dirname, '../../golden/schedules');

it.each([
  ['raft', '145a5feb2a4601e4'],
  ['paxos', 'f29fc0a8cf4646de'],
  ['basic-paxos', 'cd8136ab3b0d0e7b'],
])('a version 2 schedule of %s produces the same events as in its release', (protocol, hash) => {
  const schedule = parseSchedule(readFileSync(path.join(folder, `v2-${protocol}.schedule.json`), 'utf8'));
  expect(schedule).toMatchObject({ version: 2, protocol });
  expect(runSchedule(schedule)).toMatchObject({ hash, finding: undefined });
  // In each of these runs, a newer snapshot ends a transfer that version 3 would finish.
  expect(runSchedule({ ...schedule, version: 3 }).hash).not.toBe(hash);
});
