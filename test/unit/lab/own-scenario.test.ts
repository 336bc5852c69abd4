import { expect, it } from 'vitest';
import { planUserScenario } from '../../../src-main/lab/runs/run-plans.ts';

const text = `format: quorum-lab/scenario
version: 1
title: Mine
cluster: { nodes: 3, profile: raft-paper, options: { preVote: true } }
steps:
  - kill: leader
  - end: run
`;

it('plans a scenario that the window sends', async () => {
  const { header, options, scenario } = await planUserScenario('mine.yaml', text);
  expect(header).toMatchObject({ title: 'Mine', nodes: ['n1', 'n2', 'n3'], scenario: text });
  expect(options).toMatchObject({ preVote: true });
  expect(scenario?.steps).toHaveLength(2);
});

it('rejects an invalid scenario with the error’s position, and a simulation-only scenario', async () => {
  await expect(planUserScenario('mine.yaml', text.replace('kill', 'kil'))).rejects.toThrow(
    /^mine\.yaml:6:5: /,
  );
  const simulated = text.replace('steps:', 'engines: [simulation]\nsteps:');
  await expect(planUserScenario('mine.yaml', simulated, { system: 'etcd' })).rejects.toThrow(
    'runs only in the simulation',
  );
});
