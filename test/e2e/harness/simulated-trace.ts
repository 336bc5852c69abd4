/**
 * Creates traces for tests that inspect a recording. They are simulated, so they are fast to create and
 * deterministic.
 */
import { mkdtempSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { v7 as uuid } from 'uuid';
import type { RaftOptionsInput } from '../../../src-main/consensus/raft/options.ts';
import { writeSimulatedTrace } from '../../../src-main/simulation/write-trace.ts';
import type { Fault } from '../../../src-main/trace/model/faults/fault.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { createFaultAction, MS, plainSchedule, writer } from '../../unit/simulation/plain-schedule.ts';
import { sampleHeader } from '../../unit/trace/sample-run.ts';

const CUT_LEADER = { type: 'partition', links: ['@0>@1', '@1>@0', '@0>@2', '@2>@0'] } satisfies Fault;

/**
 * Simulates three nodes and two clients. At 800 ms, the leader is isolated for 900 ms. It keeps accepting
 * writes, which are never committed and are removed when it rejoins. At 2.6 s, another node is killed for 500
 * ms. A fake finding (rule violation) is inserted at 1.2 s.
 */
export async function simulatedTrace(options: Partial<RaftOptionsInput> = {}): Promise<string> {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'quorum-lab-trace-'));
  const file = path.join(folder, 'cut-leader.qlab');
  const schedule = plainSchedule({
    clients: [writer('c1', 60, 30), writer('c2', 60, 30)],
    options: { checkQuorum: false, preVote: false, ...options },
    actions: [
      createFaultAction(800 * MS, CUT_LEADER, 900 * MS),
      createFaultAction(2_600 * MS, { type: 'kill', node: '@1' }, 500 * MS),
    ],
    untilMs: 4_000,
  });
  await writeSimulatedTrace(schedule, file, { ...sampleHeader(), runId: uuid(), title: 'A leader cut off' });
  const trace = openDatabase(file);
  trace
    .prepare('INSERT INTO finding (rule, at_ns, event, text, detail) VALUES (?, ?, ?, ?, NULL)')
    .run('leader-lease', 1_200 * MS, 'n1/1/1', 'two nodes took writes at once');
  trace.close();
  return file;
}
