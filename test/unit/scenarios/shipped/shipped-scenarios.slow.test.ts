/**
 * Runs every shipped scenario that supports the simulation once, as `quorum-lab run NAME --engine simulation`
 * does, but in this process. In the soak scenario, the nemesis (random fault injection) is shortened, which
 * shortens each round. The full-length soak runs on real processes, also with random faults.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  resolveClusterSetup,
  listApplicableProtocols,
} from '../../../../src-main/scenarios/cluster-setup.ts';
import { createRunHeader } from '../../../../src-main/scenarios/header.ts';
import { runSimulatedScenario } from '../../../../src-main/scenarios/run-simulated.ts';
import { parseScenario, listBuiltInScenarios } from '../../../../src-main/scenarios/scenario.ts';
import { listFailures, withRateLimit } from '../../../cluster/harness/scenario-folder.ts';

let folder: string;
beforeAll(() => (folder = mkdtempSync(path.join(tmpdir(), 'scenarios-'))));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe('shipped scenarios in the simulation', () => {
  const simulated = listBuiltInScenarios().filter(({ scenario }) => scenario.engines.includes('simulation'));
  it.each(
    simulated.flatMap((one) =>
      listApplicableProtocols(one.scenario).map((protocol) => ({ ...one, protocol })),
    ),
  )('$name with $protocol meets its expectations', async ({ name, protocol, text: written }) => {
    const text = withRateLimit(
      written.replace('nemesis: { for: 42s }', 'nemesis: { for: 12s }').replace('groups: 1000', 'groups: 90'),
    );
    const scenario = parseScenario(name, text);
    const { profile, nodes } = scenario.cluster;
    const { options } = resolveClusterSetup(scenario, { protocol });
    const header = createRunHeader({
      title: scenario.title,
      protocol,
      profile,
      options,
      nodes,
      seed: 5,
      scenario: text,
    });
    // Each run gets its own folder, so that a run that times out does not fail the next one.
    const own = path.join(folder, `${name}-${protocol}`);
    const traceFile = path.join(own, 'run.qlab');
    const result = await runSimulatedScenario({ scenario, header, options, folder: own, traceFile });
    expect(listFailures(result)).toEqual([]);
    expect(result.engine).toBe('simulation');
  });
});
