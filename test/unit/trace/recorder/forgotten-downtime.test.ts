import { expect, it } from 'vitest';
import { AvailabilityTracker } from '../../../../src-main/trace/model/elections/availability-tracker.ts';
import {
  createFaultAction,
  MS,
  plainSchedule,
  runWithTrace,
  writer,
} from '../../simulation/plain-schedule.ts';

it('an election keeps its downtime if the events around the loss of the leader are discarded before it is won', () => {
  const { trace: events } = runWithTrace(
    plainSchedule({
      clients: [writer('c1', 100)],
      actions: [createFaultAction(500 * MS, { type: 'kill', node: '@0' }, 2_000 * MS)],
      untilMs: 1_500,
    }),
  );
  // A reply that was in flight reaches its client after the leader has died.
  const killed = events.findIndex(({ kind }) => kind === 'process-exited');
  const reply = events.find(({ kind }) => kind === 'complete')!;
  const delayed = { ...reply, atNs: events[killed]!.atNs + MS };
  const [whole, forgetting] = [new AvailabilityTracker(), new AvailabilityTracker()];
  for (const event of [...events, delayed].sort((a, b) => a.atNs - b.atNs)) {
    whole.feed(event);
    forgetting.feed(event);
    if (event.kind === 'timer-fired') forgetting.forget(event.atNs - MS);
  }
  expect(whole.elections()[1]?.downtimeMs).toBeGreaterThan(100);
  expect(forgetting.elections()).toEqual(whole.elections());
});
