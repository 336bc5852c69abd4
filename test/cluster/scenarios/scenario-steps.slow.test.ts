/** Tests scenario steps on real processes and in the simulation. */
import { hash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import Database from 'better-sqlite3';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { callCli } from '../../support/call-cli.ts';
import { listFailures, ScenarioFolder } from '../harness/scenario-folder.ts';

let folder: ScenarioFolder;
beforeAll(() => (folder = new ScenarioFolder()));
afterAll(() => folder.remove());

function asked<T>(sql: string): T[] {
  const trace = new Database(folder.trace(), { readonly: true });
  try {
    return trace.prepare(sql).pluck().all() as T[];
  } finally {
    trace.close();
  }
}

const REFUSED =
  "SELECT body ->> '$.refused' FROM event WHERE kind = 'operator' AND body ->> '$.refused' IS NOT NULL ORDER BY at_ns";

describe('the simulation', () => {
  const short = `format: quorum-lab/scenario
version: 1
title: Short
cluster: { nodes: 5, profile: raft-paper }
workload: { clients: 1 }
steps:
  - nemesis: { for: 400ms }
  - heal: all
  - end: run
expect:
  - acknowledgedWritesLost: 0
  - noFinding: true
`;

  it('rejects a scenario that needs real disks, and starts nothing', async () => {
    const ran = await callCli('run', 'full-disk', '--engine', 'simulation');
    expect(ran.code).toBe(2);
    expect(ran.stderr).toContain(
      'needs features that the simulation engine lacks. Run it with --engine process',
    );
  });

  it('produces the same trace for the same seed, and a different trace for a different seed', async () => {
    const file = folder.write('short.yaml', short);
    const traceOf = async (seed: string): Promise<{ events: number; hash: string }> => {
      await folder.run(file, ['--engine', 'simulation', '--seed', seed]);
      const events = asked<string>(
        'SELECT json_array(source, incarnation, seq, at_ns, json(body)) FROM event ORDER BY source, incarnation, seq',
      );
      return { events: events.length, hash: hash('sha256', events.join()) };
    };
    const first = await traceOf('7');
    expect(first.events).toBeGreaterThan(1_000);
    expect(await traceOf('7')).toEqual(first);
    expect(await traceOf('8')).not.toEqual(first);
  });
});

it('transfers the leadership of a real node before it stops, if the option says so', async () => {
  const file = folder.write(
    'stop.yaml',
    `format: quorum-lab/scenario
version: 1
title: Stop
cluster: { nodes: 3, awaitLeader: false, options: { transferOnStop: true, electionTimeoutMs: { min: 600000, max: 600000 } } }
steps: [{ campaign: n1 }, { wait: n1 is leader }, { campaign: n1 }, { stop: n1 }, { wait: a leader }, { end: run }]
`,
  );
  // No election timer fires, so only the transfer can elect the second leader.
  expect((await folder.run(file)).result.failure).toBeNull();
  expect(asked('SELECT previous_leader FROM election ORDER BY number')).toEqual([null, 'n1']);
});

describe('rejected steps', () => {
  const bad = `format: quorum-lab/scenario
version: 1
title: Refused
cluster: { nodes: 3, profile: raft-paper }
steps:
  - kill: n9
    refused: there is no node n9
  - kill: n2
  - pause: n2
    refused: n2 is down
  - clog: { on: n1>n3 }
  - hold: { on: n1>n3 }
    refused: conflicts with
`;

  it.each(['process', 'simulation'])(
    'are recorded, and the run continues if the step expects the rejection (%s)',
    async (engine) => {
      const file = folder.write('refused.yaml', `${bad}  - end: run\n`);
      const { code, result } = await folder.run(file, ['--engine', engine]);
      expect(listFailures(result)).toEqual([]);
      expect(code).toBe(0);
      expect(asked(REFUSED)).toEqual([
        expect.stringMatching(/^There is no node n9 in this cluster\. Its nodes are n1, n2, n3/) as string,
        expect.stringMatching(/^n2 is down, and pause needs a running node/) as string,
        expect.stringMatching(
          /^Cannot inject hold on n1>n3: it conflicts with fault f\d+ \(clog\)/,
        ) as string,
      ]);
      expect(result.trace).toMatchObject({ complete: true, gaps: 0 });
    },
  );

  it('stop the run gracefully if the step does not expect the rejection', async () => {
    const file = folder.write('refused.yaml', `${bad}  - pause: n2\n  - end: run\n`);
    const { code, result, stderr } = await folder.run(file, ['--engine', 'simulation']);
    expect(code).toBe(1);
    expect(result.failure).toMatch(
      /^Step 6 \(pause: n2\) failed: n2 is down, and pause needs a running node/,
    );
    expect(stderr).toContain('Step 6');
    expect(result.trace).toMatchObject({ complete: true, gaps: 0 });
  });

  it.each(['process', 'simulation'])(
    'in an invalid file are reported with line and column, and nothing starts (%s)',
    async (engine) => {
      const file = folder.write('negative.yaml', `${bad}  - delay: { on: n1>n3, by: -5ms }\n  - end: run\n`);
      const ran = await callCli('run', file, '--engine', engine, '--trace', folder.trace('never'));
      expect(ran).toMatchObject({ code: 2, stdout: '' });
      expect(ran.stderr).toMatch(
        /negative\.yaml:14:29: "-5ms" is negative; a duration must be zero or more \(in steps\.5\.delay\.by\)/,
      );
      expect(existsSync(folder.trace('never'))).toBe(false);
    },
  );

  it('include restarting a node with a wiped disk, which fails the run unless the step expects it', async () => {
    const file = folder.write('damaged.yaml', damaged);
    const { code, result } = await folder.run(file);
    expect(code).toBe(1);
    expect(result.expectations.map(({ met, text }) => [met, text])).toEqual([
      [true, expect.stringContaining('restart') as string],
      [true, expect.stringContaining('heal') as string],
    ]);
    expect(result.failure).toMatch(
      /^Step 4 \(heal: all\) failed: n2 could not be healed: .*missing or empty/,
    );
    expect(asked(REFUSED)).toHaveLength(3);
    expect(result.trace).toMatchObject({ complete: true, gaps: 0 });
  });
});

const damaged = `format: quorum-lab/scenario
version: 1
title: Damaged
cluster: { nodes: 3, profile: raft-paper }
steps:
  - wipedDisk: n2
  - restart: n2
    refused: missing or empty
  - heal: all
    refused: n2 could not be healed
  - heal: all
  - end: run
`;

describe('stepping', () => {
  const text = `format: quorum-lab/scenario
version: 1
title: Stepping
# A cluster that has no leader when the clocks freeze can never elect one.
cluster: { nodes: 3, profile: raft-paper, options: { electionTimeoutMs: { min: 600, max: 1200 } } }
steps:
  - stepping: on
  - put: { key: x, value: 1, awaited: false }
  - step: 2
  - stepping: on
    refused: already in step mode
  - stepping: off
  - wait: entry 2 committed everywhere
  - end: run
expect:
  - acknowledgedWritesLost: 0
`;

  it.each(['process', 'simulation'])('delivers one message at a time (%s)', async (engine) => {
    const { result } = await folder.run(folder.write('stepping.yaml', text), ['--engine', engine]);
    expect(listFailures(result)).toEqual([]);
    expect(
      asked("SELECT count(*) FROM event WHERE kind = 'operator' AND body ->> '$.command.kind' = 'step'"),
    ).toEqual([2]);
  });
});

describe('a wait condition', () => {
  const text = `format: quorum-lab/scenario
version: 1
title: Already elected
cluster: { nodes: 5, profile: raft-paper }
steps:
  - let: { $old: leader }
  - partition: { isolate: $old }
  - after: 3s
    put: { key: x, value: 1, node: $old, awaited: false }
  - when: leader elected
    within: 1s
    end: run
`;

  it('can be met by an event from before a call that was not awaited', async () => {
    const { result } = await folder.run(folder.write('over.yaml', text), ['--engine', 'simulation']);
    expect(listFailures(result)).toEqual([]);
  });

  // Up to eight operations may be in flight when the majority is lost, and many more may not have been
  // recorded yet.
  const writes = `format: quorum-lab/scenario
version: 1
title: No quorum for writes
cluster: { nodes: 3, profile: raft-paper }
workload: { clients: 8 }
steps:
  - wait: 500 operations acknowledged
  - kill: n2
  - kill: n3
  - wait: 9 operations acknowledged
    within: 1s
  - end: run
`;

  it('counts only operations acknowledged after the wait began, not earlier ones that are recorded late', async () => {
    const { result } = await folder.run(folder.write('writes.yaml', writes));
    expect(result.failure).toContain('Timed out after 1 s waiting until 9 operations are acknowledged');
  });
});

describe('a run converted to a scenario', () => {
  it('reproduces the steps of the run', async () => {
    await folder.runPaced('joint-partition', ['--engine', 'simulation', '--seed', '3']);
    const out = path.join(folder.path, 'again.yaml');
    const written = await callCli(
      'trace',
      'scenario',
      folder.trace('joint-partition'),
      '--out',
      out,
      '--force',
    );
    expect(written.code).toBe(0);
    const { steps } = parseScenario(out, readFileSync(out, 'utf8'));
    expect(steps).toMatchObject([
      // The first command transfers leadership to the node that led first in the original run. The scenario's
      // steps follow.
      { transfer: expect.stringMatching(/^n[1-5]$/) as string },
      { workload: { clients: 4 } },
      { transfer: 'n3' },
      { add: [{ node: 'n6' }, { node: 'n7' }] },
      { promote: ['n6', 'n7'], remove: ['n1', 'n2'], transition: 'joint-explicit' },
      {
        partition: {
          shape: {
            groups: [
              ['n1', 'n2', 'n3', 'n4'],
              ['n5', 'n6', 'n7'],
            ],
          },
        },
        for: 3_000,
      },
      { leave: 'joint' },
      { end: 'run' },
    ]);
    const { result } = await folder.run(out, ['--engine', 'simulation', '--seed', '4']);
    expect(listFailures(result)).toEqual([]);
  });
});

describe('on real processes', () => {
  it('each release delivers another message, and a refused read is explained', async () => {
    const text = `format: quorum-lab/scenario
version: 1
title: Release one message at a time
cluster:
  nodes: 3
  profile: raft-paper
  awaitLeader: false
  options: { electionTimeoutMs: { min: 600000, max: 600000 }, heartbeatMs: 100000 }
steps:
  - campaign: n1
  - wait: entry 1 durable everywhere
  - { after: 500ms, hold: { on: n1>n2, messages: AppendEntries } }
  - repeat: { times: 6, steps: [{ put: { key: x, value: 1, outcome: ok } }] }
  - wait: 6 messages held on n2
  - repeat: { times: 6, steps: [{ release: { on: n2, count: 1, how: drop } }] }
  - get: { key: x, read: lease, outcome: fail }
  - end: run
`;
    const { result } = await folder.run(folder.write('release.yaml', text), [], 'release');
    expect(listFailures(result)).toEqual([]);
    expect(result.notices).toMatchObject([
      { text: expect.stringContaining('require the options reads: lease') as string },
    ]);
    const trace = new Database(folder.trace('release'), { readonly: true });
    const released = trace.prepare("SELECT count(*) FROM event WHERE kind = 'release'").pluck().get();
    trace.close();
    expect(released).toBe(6);
  });
});
