/** Tests how the API lists systems and plans their runs. */
import { expect, it } from 'vitest';
import { parseCall } from '../../../src-main/api/schemas.ts';
import { planRun, planScenario, planUserScenario } from '../../../src-main/lab/runs/run-plans.ts';
import { listSystemSummaries, listUnsupportedScenarios } from '../../../src-main/lab/content/system-list.ts';
import { getNamedSystem } from '../../../src-main/trace/model/coverage/run-system.ts';
import { addSystems } from '../../support/add-systems.ts';
import { TOY_SYSTEMS } from './toy-system.ts';

addSystems(...TOY_SYSTEMS);

it('lists each system with its version or its remedy, and no path', async () => {
  const systems = await listSystemSummaries();
  expect(systems[0]).toEqual({ id: 'lab', name: 'Quorum Lab', notes: [] });
  const common = {
    protocol: 'raft',
    profile: 'etcd',
    settableOptions: ['electionTimeoutMs', 'heartbeatMs'],
    notes: [],
  };
  expect(systems.slice(-2)).toEqual([
    { id: 'toy', name: 'Toy', version: '1.2.3', ...common },
    { id: 'absent', name: 'Absent', missing: 'Install it first.', ...common },
  ]);
});

it('takes the id of a system, not a path', async () => {
  const wanted = { nodes: 3, profile: 'etcd' };
  expect(() => parseCall('startRun', { ...wanted, system: './toy' })).toThrow('named by its id');
  await expect(planRun({ ...wanted, system: 'other' })).rejects.toThrow('Unknown system "other"');
});

it('plans a cluster of a system, and reports only the options that the user asked for in vain', async () => {
  const { header, options, leftOut } = await planRun({ nodes: 3, profile: 'etcd', system: 'toy' });
  expect(header).toMatchObject({ title: '3 Toy nodes', coverage: { timers: 'none' } });
  expect(getNamedSystem(header)).toEqual({ id: 'toy', name: 'Toy', version: '1.2.3' });
  expect([options.clientSessions, leftOut]).toEqual([false, undefined]);
  expect((await planRun({ nodes: 3, profile: 'raft-paper', system: 'toy' })).leftOut).toMatch(
    /Toy cannot run with them: .*preVote/,
  );
});

it('runs a scenario with the profile of the system that it names, unless another system is chosen', async () => {
  const text = `{ format: quorum-lab/scenario, version: 1, title: Mine,
    cluster: { nodes: 3, profile: workshop, system: toy }, steps: [{ end: run }] }`;
  expect(await planUserScenario('mine.yaml', text)).toMatchObject({
    header: { system: { id: 'toy' }, profile: 'etcd' },
    leftOut: 'Toy runs with the profile etcd instead of workshop.',
  });
  const { header } = await planUserScenario('mine.yaml', text, { system: 'lab' });
  expect([header.system, header.profile]).toEqual([undefined, 'workshop']);
});

it('refuses what a system cannot run while planning', async () => {
  await expect(planScenario('leader-crash', { system: 'absent' })).rejects.toThrow(
    'Cannot run Absent: Install it first.',
  );
  await expect(planScenario('figure-8', { system: 'toy' })).rejects.toThrow('cannot run');
  await expect(planScenario('leader-crash', { system: 'toy', stopAtFinding: true })).rejects.toThrow(
    'cannot be frozen',
  );
  await expect(planRun({ nodes: 3, profile: 'etcd', system: 'toy', protocol: 'paxos' })).rejects.toThrow(
    'implements Raft',
  );
  const reasons = listUnsupportedScenarios('toy');
  expect(reasons['figure-8']).toMatch(/^Cannot run: /);
  expect(reasons).not.toHaveProperty('leader-crash');
});
