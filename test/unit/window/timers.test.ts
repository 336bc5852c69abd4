import { expect, it } from 'vitest';
import {
  changedTimers,
  readTimerValues,
  validateTimers,
} from '../../../src-renderer/features/timers/timers.ts';

const etcd = readTimerValues({ electionTimeoutMs: { min: 1_000, max: 2_000 }, heartbeatMs: 100 });

it('asks only for timers that were changed', () => {
  expect(changedTimers(etcd, { ...etcd })).toEqual({});
  expect(changedTimers(etcd, { ...etcd, heartbeat: 50 })).toEqual({
    options: { electionTimeoutMs: { min: 1_000, max: 2_000 }, heartbeatMs: 50 },
  });
});

it.each([
  [{}, true, null],
  [{ min: 3_000 }, true, /^An election timeout is from 10 to 600000 ms, the shorter one first\.$/],
  [{ max: Number.NaN }, true, /^An election timeout/],
  [{ heartbeat: 1_000 }, true, /^A heartbeat comes more often than followers time out\.$/],
  // Without a leader the election timeout is hidden, so the message must not refer to it.
  [{ heartbeat: 1_000 }, false, /^Heartbeats come every 1 to 999 ms\.$/],
])('says what is wrong with %j', (changed, isLed, problem) => {
  const said = validateTimers({ ...etcd, ...changed }, isLed);
  if (problem === null) expect(said).toBeNull();
  else expect(said).toMatch(problem);
});
