/** An acceptor that misses the Prepare of a ballot still promises it, by accepting its value. */
import { expect, it } from 'vitest';
import { queryScenario } from '../../outages/simulate-scenario.ts';

it.each(['paxos', 'basic-paxos'])('shows the promise that an Accept has raised in %s', (protocol) => {
  const electionTimeoutMs = { min: 600_000, max: 600_000 };
  const isLed = protocol === 'paxos';
  const scenario = {
    cluster: { nodes: 3, protocol, ...(isLed && { awaitLeader: false, options: { electionTimeoutMs } }) },
    steps: [
      { loss: { on: 'to n2', messages: ['Prepare', isLed ? 'Heartbeat' : 'Chosen'], share: '100%' } },
      ...(isLed ? [{ campaign: 'n3' }, { wait: 'n3 is leader' }] : []),
      { put: { key: 'door', value: 'open', node: 'n3', only: true } },
      { after: '5ms', end: 'run' },
    ],
  };
  return queryScenario(scenario, 1, async (ask) => {
    const { durationNs: atNs } = await ask('info', {});
    const { nodes } = await ask('stateAt', { atNs });
    expect(nodes.map(({ term }) => term)).toEqual([103, 103, 103]);
    // n2 sent no Promise, so it is not among the nodes that answered the Prepare.
    const progress = await ask('ballot', { ballot: 103, atNs });
    expect(progress?.promises.answers).toContainEqual({ node: 'n2', stage: 'awaited' });
  });
});
