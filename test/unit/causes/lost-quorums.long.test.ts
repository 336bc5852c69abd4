/** Simulates clusters whose quorum is not a majority of all nodes, and checks what the summary says that they lost. */
import { expect, it } from 'vitest';
import { diagnoseScenario } from '../../outages/simulate-scenario.ts';

const kill = (...nodes: string[]) => nodes.map((node) => ({ kill: node }));
const flexible = (prepare: number, accept: number) => ({
  protocol: 'paxos',
  options: { quorums: { prepare, accept } },
});

async function diagnose(cluster: object, changes: object[], faults: object[]) {
  const steps = [
    { campaign: 'n1' },
    { wait: 'n1 is leader' },
    ...changes,
    { after: '1s', workload: { clients: 2, perSecond: 20 } },
    { wait: '1s' },
    ...faults,
    { after: '4s', end: 'run' },
  ];
  const scenario = { cluster: { nodes: 5, awaitLeader: false, ...cluster }, patience: '1s', steps };
  const { summary } = await diagnoseScenario(scenario, 1);
  const outages = summary.incidents.filter(({ outage }) => outage !== null);
  return { ...summary, causes: outages.map(({ why }) => why.title) };
}

const LEARNERS = [{ wait: '100ms' }, { demote: 'n4' }, { demote: 'n5' }];
const REMOVED = [{ wait: '100ms' }, { remove: 'n4' }, { remove: 'n5' }];

it.each([
  ['learners', {}, LEARNERS, kill('n2', 'n3'), '2 of 3 voters were down: n2 and n3'],
  ['removed nodes', {}, REMOVED, kill('n2', 'n3'), '2 of 3 voters were down: n2 and n3'],
  ['a large accept quorum', flexible(2, 4), [], kill('n4', 'n5'), '2 of 5 nodes were down: n4 and n5'],
  ['a large prepare quorum', flexible(4, 2), [], kill('n1', 'n5'), '2 of 5 nodes were down: n1 and n5'],
])('finds the lost quorum of a cluster with %s', async (_, cluster, changes, faults, cause) => {
  expect(await diagnose(cluster, changes, faults)).toMatchObject({ causes: [cause], recovered: 'no' });
});

it.each([
  ['learners', {}, LEARNERS],
  ['a small accept quorum', flexible(4, 2), []],
])('finds no outage if three of five nodes are down in a cluster with %s', async (_, cluster, changes) => {
  expect((await diagnose(cluster, changes, kill('n3', 'n4', 'n5'))).causes).toEqual([]);
});
