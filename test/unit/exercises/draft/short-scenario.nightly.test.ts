import path from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  createScenarioFromRecording,
  createShortScenario,
} from '../../../../src-main/lab/reruns/recorded-scenario.ts';
import { resolveClusterSetup } from '../../../../src-main/scenarios/cluster-setup.ts';
import { createRunHeader } from '../../../../src-main/scenarios/header.ts';
import { recordSimulatedScenario } from '../../../../src-main/scenarios/run-simulated.ts';
import { parseScenario, type Scenario } from '../../../../src-main/scenarios/scenario.ts';
import type { TraceQueryFunction } from '../../../../src-main/trace/model/queries/query-function.ts';
import { openTrace } from '../../../../src-main/trace/reader/open.ts';
import { writeTree } from '../../../support/write-tree.ts';
import { createScenario } from './generated-runs.ts';

const folder = writeTree({});

async function save(scenario: Scenario) {
  const { profile, options } = resolveClusterSetup(scenario);
  const header = createRunHeader({ title: 'Idle', profile, options, seed: 1, nodes: 3 });
  const traceFile = path.join(folder, `${header.runId}.qlab`);
  await recordSimulatedScenario({ scenario, header, options, folder, traceFile });
  const trace = openTrace(traceFile);
  const ask: TraceQueryFunction = async (query, params) => trace.query(query, params);
  try {
    const { nodes } = await ask('stateAt', { atNs: (await ask('info', {})).durationNs - 1e9 });
    const outcome = nodes.map(({ status, role, term }) => `${status} ${role} ${term}`).sort();
    return { short: await createShortScenario(ask), exact: await createScenarioFromRecording(ask), outcome };
  } finally {
    trace.close();
  }
}

const getSeconds = (text: string, action: string) =>
  Math.round(parseScenario('a.yaml', text).steps.find((step) => action in step)!.at! / 1000);

describe('Save as scenario', () => {
  it('shortens idle times, says so, and keeps the outcome', async () => {
    const steps = [
      { after: '30s', kill: 'leader' },
      { after: '40s', restart: 'killed' },
    ];
    const { short, exact, outcome } = await save(createScenario(steps, { nodes: 3 }));
    expect([getSeconds(exact, 'kill'), getSeconds(exact, 'restart')]).toEqual([30, 70]);
    expect(short).toMatch(/^# Long idle times were shortened/);
    expect(getSeconds(short, 'kill')).toBe(6);
    expect(getSeconds(short, 'restart')).toBeLessThan(30);
    expect((await save(parseScenario('a.yaml', short))).outcome).toEqual(outcome);
  });

  it.each([{ clockDrift: { node: 'n1', rate: 1.01 } }, { pause: 'follower', for: '30s' }])(
    'keeps the time after %j',
    async (fault) => {
      const { short } = await save(createScenario([fault, { after: '25s', heal: 'all' }], { nodes: 3 }));
      expect(getSeconds(short, 'heal')).toBe(25);
    },
  );
});
