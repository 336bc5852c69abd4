/**
 * Every shipped scenario once in the simulation, where it applies: as `lab run NAME --engine simulation` does, without a process of its own.
 * The soak, whose round is as long as its nemesis, gets a short round: the whole one runs on real processes, and draws its faults there as well.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { resolveClusterSetup, applicableProtocols } from '../../../src-main/scenarios/cluster-setup.ts';
import { createRunHeader } from '../../../src-main/scenarios/header.ts';
import { runSimulated } from '../../../src-main/scenarios/run-simulated.ts';
import { parseScenario, shippedScenarios } from '../../../src-main/scenarios/scenario.ts';
import { complaints, paced } from '../../cluster/a-scenario.ts';

let folder: string;
beforeAll(() => (folder = mkdtempSync(path.join(tmpdir(), 'scenarios-'))));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe('shipped scenarios in the simulation', () => {
  const simulated = shippedScenarios().filter(({ scenario }) => scenario.engines.includes('simulation'));
  it.each(
    simulated.flatMap((one) => applicableProtocols(one.scenario).map((protocol) => ({ ...one, protocol }))),
  )(
    '$name with $protocol is as it says',
    async ({ name, protocol, text: written }) => {
      const text = paced(written.replace('nemesis: { for: 42s }', 'nemesis: { for: 12s }'));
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
      // Its own, so that one that takes too long does not fail the next.
      const own = path.join(folder, `${name}-${protocol}`);
      const traceFile = path.join(own, 'run.qlab');
      const result = await runSimulated({ scenario, header, options, folder: own, traceFile });
      expect(complaints(result)).toEqual([]);
      expect(result.engine).toBe('simulation');
    },
    180_000,
  );
});
