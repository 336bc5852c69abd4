import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it } from 'vitest';
import { writeSimulatedTrace } from '../../../../src-main/simulation/write-trace.ts';
import { openTrace } from '../../../../src-main/trace/reader/open.ts';
import {
  eventsOf,
  createFaultAction,
  MS,
  plainSchedule,
  runWithTrace,
  writer,
} from '../../simulation/plain-schedule.ts';
import { sampleHeader } from '../sample-run.ts';

it('the metrics of a run match an independent count of its events', async () => {
  const schedule = plainSchedule({
    clients: [writer('c1', 60, 20), writer('c2', 60, 20)],
    actions: [createFaultAction(900 * MS, { type: 'kill', node: '@0' }, 400 * MS)],
    untilMs: 2_500,
  });
  const watched = runWithTrace(schedule);
  const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-figures-'));
  try {
    const file = path.join(folder, 'run.qlab');
    await writeSimulatedTrace(schedule, file, sampleHeader());
    const trace = openTrace(file);
    const { termMax, messages, operations } = trace.query('figures', {});
    trace.close();

    expect(termMax).toBe(Math.max(...eventsOf(watched, 'term').map(({ to }) => to)));
    const sends = eventsOf(watched, 'send');
    expect(messages.length).toBe(new Set(sends.map(({ type }) => type)).size);
    for (const { type, sent, bytes } of messages) {
      const ofType = sends.filter((send) => send.type === type);
      expect(sent).toBeGreaterThanOrEqual(ofType.length);
      expect(bytes).toBeGreaterThanOrEqual(ofType.reduce((sum, send) => sum + send.bytes, 0));
    }
    const delivered = messages.reduce((sum, row) => sum + row.delivered, 0);
    expect(delivered).toBe(eventsOf(watched, 'deliver').length);

    const completed = eventsOf(watched, 'complete');
    for (const { outcome, count } of operations) {
      if (outcome !== 'open')
        expect(count).toBe(completed.filter((event) => event.outcome === outcome).length);
    }
    expect(operations.find(({ outcome }) => outcome === 'ok')?.count).toBeGreaterThan(50);
    expect(operations.find(({ outcome }) => outcome === 'open')?.count).toBe(
      eventsOf(watched, 'invoke').length - completed.length,
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
