import { expect, it } from 'vitest';
import { listEvents } from '../../outages/simulate-scenario.ts';

it('"leave" with "awaited: false" asks the leader, and continues although the change cannot commit', async () => {
  const steps = [
    { campaign: 'n1' },
    { wait: 'n1 is leader' },
    { remove: 'n3', transition: 'joint-explicit' },
    { isolate: 'n1' },
    { leave: 'joint', awaited: false },
    { say: 'continued' },
  ];
  const events = await listEvents({ cluster: { nodes: 3, awaitLeader: false }, steps }, 1);
  const changes = events.flatMap((event) =>
    event.kind === 'configuration' && event.source === 'n1' ? [event] : [],
  );
  expect(changes.at(-1)).toMatchObject({ stage: 'adopted', configuration: { outgoing: [] } });
  expect(
    events.some((event) => event.kind === 'operator' && JSON.stringify(event.command).includes('continued')),
  ).toBe(true);
});
