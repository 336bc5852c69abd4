import { afterEach, expect, it, vi } from 'vitest';
import { VirtualDisk } from '../../../src-main/simulation/engine/virtual-disk.ts';
import { formatEventId } from '../../../src-main/trace/model/events.ts';
import { eventsOf, MS, plainSchedule, runWithTrace } from './plain-schedule.ts';

afterEach(() => void vi.restoreAllMocks());

/** The election in term 2 writes the term again, and no node restarts. */
const schedule = plainSchedule({
  actions: [
    { atNs: 0, kind: 'operator', command: { kind: 'campaign', node: 'n1' } },
    { atNs: 1_000 * MS, kind: 'operator', command: { kind: 'campaign', node: 'n2' } },
  ],
});

function loseWritesOfFirstTerm(): void {
  const { absorb } = VirtualDisk.prototype;
  vi.spyOn(VirtualDisk.prototype, 'absorb').mockImplementation(function (this: VirtualDisk, batch) {
    const isLost = ({ space, value }) => space === 'meta' && value.term === 1;
    absorb.call(
      this,
      batch.map((write) => ({ ...write, puts: write.puts.filter((row) => !isLost(row)) })),
    );
  });
}

it('reports a disk that is inconsistent only for a while, and cites the write', () => {
  expect(runWithTrace(schedule).finding).toBeUndefined();
  loseWritesOfFirstTerm();
  const run = runWithTrace(schedule);
  expect(run.finding).toMatchObject({
    rule: 'replica-failed',
    text: expect.stringMatching(/^n\d could not restart after this write: Row meta\/0 holds term 0/),
  });
  expect(eventsOf(run, 'persist-completed').map(formatEventId)).toContain(run.finding!.events[0]);
});

it('leaves a run with a planted bug to the other checks', () => {
  loseWritesOfFirstTerm();
  expect(runWithTrace({ ...schedule, bug: 'commit-old-term' }).finding).toBeUndefined();
});
