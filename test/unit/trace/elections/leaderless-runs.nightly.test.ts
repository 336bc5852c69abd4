/** Checks the recorder against the manual's independent SQL, on simulated runs with every kind of fault. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it } from 'vitest';
import { generateMixedSchedule } from '../../../../src-main/simulation/schedule/generate.ts';
import { writeSimulatedTrace } from '../../../../src-main/simulation/write-trace.ts';
import { sized } from '../../../support/full-size.ts';
import { listStorms } from '../../simulation/sample-schedules.ts';
import { expectSqlToAgree } from './independent-sql.ts';
import { sampleHeader } from '../sample-run.ts';

const RUNS = sized(30, 200);
const PAXOS_RUNS = sized(10, 100);
const STORMS = sized(4, 40);
/** A seed in which a leader commits and steps down at the same timestamp. */
const AT_ONCE = 900;

it(`leaderless time and its phases match the manual’s SQL in ${RUNS} runs`, async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'leaderless-'));
  const ends = new Map<unknown, number>();
  const mixed = [...Array.from({ length: RUNS + PAXOS_RUNS }, (_, at) => at + 1), AT_ONCE].map((seed) =>
    generateMixedSchedule(seed, { protocol: seed > RUNS && seed !== AT_ONCE ? 'paxos' : 'raft' }),
  );
  try {
    for (const schedule of [...mixed, ...listStorms(STORMS), ...listStorms(STORMS, { protocol: 'paxos' })]) {
      const { seed, protocol } = schedule;
      const file = path.join(folder, `${seed}.qlab`);
      await writeSimulatedTrace(schedule, file, {
        ...sampleHeader([...schedule.voters]),
        protocol,
        options: schedule.options,
      });
      const recorded = expectSqlToAgree(file, `seed ${seed}`);
      rmSync(file);
      for (const { ended_by: end } of recorded) ends.set(end, (ends.get(end) ?? 0) + 1);
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  // Every way in which a leaderless period can end must occur, or the comparison would pass trivially.
  for (const end of ['commit', 'election', 'quorum']) expect(ends.get(end), end).toBeGreaterThan(RUNS / 40);
});
