/**
 * Tests Paxos on real processes. It shares Raft's scenarios, disks and traces, and reports an error for
 * unsupported features.
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { openTrace } from '../../src-main/trace/reader/open.ts';
import { explainPauseUnsupported } from '../../src-main/runtime/platform.ts';
import { complaints, ScenarioFolder, type RanScenario } from './a-scenario.ts';
import { lab } from './the-lab.ts';

/** Windows cannot pause a node to copy its disk, so the node is stopped there. */
const COPY_DISK = (
  explainPauseUnsupported() === undefined ? ['copyDisk: n3'] : ['stop: n3', 'copyDisk: n3', 'restart: n3']
)
  .map((step) => `  - ${step}`)
  .join('\n');

const SCENARIO = `format: quorum-lab/scenario
version: 1
title: Paxos on processes
engines: [process]
cluster: { nodes: 3, profile: raft-paper, options: { preVote: true, snapshotEveryEntries: 200, snapshotKeepEntries: 20 } }
workload: { clients: 4, perSecond: 150, valueBytes: 60 }
steps:
  - wait: { operations: 300 }
  - powerLoss: { node: leader, kept: 0.5 }
    as: off
  - wait: 200 operations acknowledged
  - heal: off
  - wait: everybody is caught up
${COPY_DISK}
  - wait: { operations: 100 }
  - staleDisk: n3
    as: stale
  - heal: stale
    refused: it is an older copy
  - replace: n3
  - wait: { caughtUp: n3 }
  - wipedDisk: n3
    as: wiped
  - heal: wiped
    refused: is missing or empty
  - end: run
expect:
  - acknowledgedWritesLost: 0
  - noFinding: true
  - gaps: 0
`;

describe('a cluster of Paxos nodes', () => {
  const folder = new ScenarioFolder();
  let ran: RanScenario;
  beforeAll(async () => {
    ran = await folder.run(folder.write('paxos.yaml', SCENARIO), ['--protocol', 'paxos', '--seed', '7']);
  }, 90_000);
  afterAll(() => folder.remove());

  it('loses nothing to a power loss, and finds out disks that are older or empty', () => {
    expect(complaints(ran.result)).toEqual([]);
    expect(ran.result).toMatchObject({ protocol: 'paxos', operations: { lost: 0 }, trace: { gaps: 0 } });
    expect(ran.stderr).toContain('Left out, because Paxos does not have it: preVote');
  });

  it('leaves a trace that tells in which ballot each entry was accepted', () => {
    const trace = openTrace(folder.trace());
    const { protocol, durationNs } = trace.query('info', {});
    expect(protocol).toBe('paxos');
    const { nodes, commands } = trace.query('logs', { atNs: durationNs, count: 20 });
    expect(commands.some((command) => command?.startsWith('put') === true)).toBe(true);
    for (const { cells, ballots } of nodes)
      for (const [at, term] of cells.entries())
        if (term !== null) expect(ballots?.[at]).toBeGreaterThanOrEqual(term);
    trace.close();
  });

  it.each([
    [['membership', '--protocol', 'paxos'], 'who takes part in Paxos is settled when the cluster begins'],
    [['leader-crash', '--protocol', 'paxos', '--option', 'preVote=true'], 'preVote is no option of Paxos'],
    [['leader-crash', '--protocol', 'paxos', '--option', 'reads=lease'], 'but checkQuorum is off'],
    [
      ['leader-crash', '--protocol', 'paxos', '--option', 'quorums.prepare=2'],
      'quorums is unsafe: 2 of 5 voters could promise without any of the 3 that accepted',
    ],
    [['leader-crash', '--protocol', 'paxos', '--bug', 'commit-old-term'], 'Paxos cannot have the bug'],
    [['leader-crash', '--bug', 'ballot-reused'], 'Raft cannot have the bug ballot-reused'],
    [['leader-crash', '--protocol', 'zab'], 'there is no such protocol; there are raft and paxos'],
  ])('is not asked for what it does not have: %j', async (args, why) => {
    const { code, stdout, stderr } = await lab('run', ...args, '--json');
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toContain(why);
  });
});
