/** Only some storms draw the behaviour options. These tests set them in every schedule, in fixed combinations. */
import { expect, it } from 'vitest';
import { runSchedule } from '../../../src-main/simulation/run.ts';
import { generateSchedule } from '../../../src-main/simulation/schedule/generate.ts';

const SCHEDULES = 30;

it.each([
  { electionTimer: 'ticks', blockingDisk: true, advanceOnRestart: true },
  { electionTimer: 'ticks', ticksPerHeartbeat: 2, heartbeatsBypassDisk: true, reads: 'lease' },
  {
    electionTimer: 'polling',
    stickyUntilTimeout: true,
    stepDownAfter: 0.5,
    heartbeatsBypassDisk: true,
    overlapPersistence: false,
  },
] as const)('random schedules find no violation with %j', (options) => {
  for (let seed = 1; seed <= SCHEDULES; seed++)
    expect(runSchedule(generateSchedule(seed, { options })).finding, `seed ${seed}`).toBeUndefined();
});

it.each([
  { nodes: 1 },
  { nodes: 1, protocol: 'basic-paxos' },
  { options: { clientSessions: false } },
  { options: { heartbeatMs: 8 } },
] as const)('the default search accuses no correct cluster with %j', (request) => {
  for (let seed = 1; seed <= SCHEDULES; seed++)
    expect(runSchedule(generateSchedule(seed, request)).finding, `seed ${seed}`).toBeUndefined();
});
