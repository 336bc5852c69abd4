import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import type { ProtocolId } from '../../../src-main/consensus/protocols.ts';
import { resolveClusterSetup, listApplicableProtocols } from '../../../src-main/scenarios/cluster-setup.ts';
import type { ScenarioResult } from '../../../src-main/scenarios/evaluate-scenario.ts';
import { createRunHeader } from '../../../src-main/scenarios/header.ts';
import { runScenario, type ScenarioRunOptions } from '../../../src-main/scenarios/run-scenario.ts';
import { runSimulatedScenario } from '../../../src-main/scenarios/run-simulated.ts';
import { appliesToProtocol } from '../../../src-main/scenarios/language/expectation.ts';
import { listPlantedBugScenarios, type Scenario } from '../../../src-main/scenarios/scenario.ts';
import { replacePlantedBug } from '../../../src-main/scenarios/with-bug.ts';
import { callCli } from '../../support/call-cli.ts';
import { isFullSize, sized } from '../../support/full-size.ts';

let folder: string;
beforeAll(() => (folder = mkdtempSync(path.join(tmpdir(), 'planted-bugs-'))));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** The scenario of a planted bug, combined with one protocol. */
interface BugRun {
  readonly name: string;
  readonly protocol: ProtocolId;
  readonly scenario: Scenario;
  readonly text: string;
  /** The rule that detects the bug. */
  readonly rule: string;
}

const bugs = listPlantedBugScenarios().flatMap(({ name, scenario, text }): BugRun[] => {
  return listApplicableProtocols(scenario).map((protocol) => {
    const [told] = scenario.expect.filter((expectation) => appliesToProtocol(expectation, protocol));
    return { name, protocol, scenario, text, rule: told?.finding?.[0] ?? '' };
  });
});
const isSimulated = ({ scenario }: BugRun): boolean => scenario.engines.includes('simulation');
const traceOf = ({ bug }: Scenario, protocol: ProtocolId): string =>
  path.join(folder, `${protocol}-${bug ?? 'sound'}.qlab`);

type Engine = (run: ScenarioRunOptions) => Promise<ScenarioResult>;

/**
 * Runs a scenario as `quorum-lab run` does, but in this process. Returns the parts of the result that these
 * tests check.
 */
async function run(engine: Engine, scenario: Scenario, { protocol, text, rule }: BugRun): Promise<object> {
  const { options } = resolveClusterSetup(scenario, { protocol });
  const { profile, nodes } = scenario.cluster;
  const bug = scenario.bug === undefined ? {} : { bug: scenario.bug };
  const header = createRunHeader({
    title: scenario.title,
    protocol,
    profile,
    options,
    nodes,
    seed: 5,
    scenario: text,
    ...bug,
  });
  const place = { folder: mkdtempSync(path.join(folder, 'run-')), traceFile: traceOf(scenario, protocol) };
  rmSync(place.traceFile, { force: true });
  const { ok, failure, findings, expectations } = await engine({
    scenario,
    header,
    options,
    ...place,
    ...bug,
  });
  const unmet = expectations.filter(({ met }) => !met);
  const found = findings.map((finding) => finding.rule);
  return { ok, failure, unmet, found: found.includes(rule) ? 'the bug' : found };
}

/** Runs the same steps concurrently with and without the bug. */
function withAndWithout(engine: Engine, bug: BugRun): Promise<object[]> {
  return Promise.all([
    run(engine, bug.scenario, bug),
    run(engine, replacePlantedBug(bug.scenario, 'none'), bug),
  ]);
}

const sound = { ok: true, failure: null, unmet: [], found: [] };
const broken = { ...sound, found: 'the bug' };

/**
 * A sample of the planted bugs that the simulation also finds: a durability bug, a liveness bug, a stale
 * read, and a bug in Paxos message handling. The regular suite runs only the first, and
 * `npm run campaign -- scenarios` runs every bug on real processes.
 */
const ON_PROCESSES_TOO: readonly (readonly [string, ProtocolId])[] = [
  ['bugs/vote-not-durable', 'raft'],
  ['bugs/prevote-deadlock', 'raft'],
  ['bugs/stale-read', 'raft'],
  ['bugs/accept-below-promise', 'paxos'],
  ['bugs/basic-paxos-accept-below-promise', 'basic-paxos'],
];

describe('The scenario of a planted bug on real processes', () => {
  const check = async ({ scenario, protocol, rule }: BugRun): Promise<void> => {
    const { rules } = await checkTrace(traceOf(scenario, protocol));
    expect(rules.filter(({ verdict }) => verdict === 'violated').map(({ id }) => id)).toContain(rule);
  };

  // The simulated tests below check that the same steps find nothing without the bug.
  it.each(ON_PROCESSES_TOO.slice(0, sized(1, Infinity)))(
    '%s with %s violates its rule, both live and in the saved trace',
    async (name, protocol) => {
      const bug = bugs.find((one) => one.name === name && one.protocol === protocol);
      if (bug === undefined) throw new Error(`There is no scenario ${name} for ${protocol}`);
      expect(await run(runScenario, bug.scenario, bug)).toEqual(broken);
      await check(bug);
    },
  );

  // The regular suite skips the basic Paxos scenario. It takes as long as all the others together, and
  // simulated schedules also find its bug.
  it.each(bugs.filter((bug) => !isSimulated(bug) && (isFullSize || bug.protocol !== 'basic-paxos')))(
    '$name with $protocol violates $rule, both live and in the saved trace, and no rule without the bug',
    async (bug) => {
      expect(await withAndWithout(runScenario, bug)).toEqual([broken, sound]);
      await check(bug);
    },
  );

  it('can be run by name with or without the bug, and only the trace with the bug fails the check', async () => {
    const trace = path.join(folder, 'by-name.qlab');
    const flags = ['run', 'bugs/stale-read', '--engine', 'simulation', '--trace', trace];
    expect((await callCli(...flags)).code).toBe(0);
    expect((await callCli('check', trace)).code).toBe(1);
    expect((await callCli(...flags, '--protocol', 'paxos', '--bug', 'none')).code).toBe(0);
    expect((await callCli('check', trace)).code).toBe(0);
    const onDisks = await callCli(
      'run',
      'lost-reply',
      '--engine',
      'simulation',
      '--bug',
      'applied-not-atomic',
    );
    expect(onDisks).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('needs real disks') as unknown,
    });
  });
});

describe('The client of bugs/retry-applies-twice', () => {
  it.each([
    ['process', 'raft'],
    ['simulation', 'raft'],
    ['simulation', 'paxos'],
  ])('learns that its update failed, but only with the bug (%s, %s)', async (engine, protocol) => {
    for (const [bug, failed] of [
      ['retry-applies-twice', 1],
      ['none', 0],
    ] as const) {
      const flags = ['--engine', engine, '--protocol', protocol, '--bug', bug, '--json'];
      const { stdout } = await callCli('run', 'bugs/retry-applies-twice', ...flags);
      expect(JSON.parse(stdout)).toMatchObject({
        ok: true,
        operations: { failed, acknowledged: 2 - failed },
      });
    }
  });
});

describe('The scenario of a planted bug in the simulation', () => {
  it.each(bugs.filter(isSimulated))(
    '$name with $protocol violates $rule, and no rule without the bug',
    async (bug) => {
      expect(await withAndWithout(runSimulatedScenario, bug)).toEqual([broken, sound]);
    },
  );
});
