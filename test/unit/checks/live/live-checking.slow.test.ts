/**
 * Tests the checker process, which checks a run while its spools (per-process event files) are still being
 * written.
 */
import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { CheckerSupervisor } from '../../../../src-main/cluster/checker-supervisor.ts';
import { ChildProcessReaper } from '../../../../src-main/processes/reaper.ts';
import type { NewFinding } from '../../../../src-main/trace/model/queries/rows.ts';
import { elect, SampleRun, startNode } from '../../trace/sample-run.ts';

let folder: string;
let reaper: ChildProcessReaper;
let checking: CheckerSupervisor | undefined;
beforeEach(() => {
  folder = mkdtempSync(`${tmpdir()}/live-checking-`);
  reaper = new ChildProcessReaper();
});
afterEach(async () => {
  await checking?.abandon();
  reaper.close();
  rmSync(folder, { recursive: true });
});

const NODES = ['n1', 'n2', 'n3'];

function begin(): SampleRun {
  const run = new SampleRun(folder);
  run.at(0).record('lab', { kind: 'run-started', nodes: NODES });
  for (const [at, node] of NODES.entries()) startNode(run.at(10 + at), node, 1);
  elect(run.at(150), 'n1', 'n2', 1, 0);
  return run;
}

/** Makes n3 the leader of a term that n1 already leads. */
function breakElectionSafety(run: SampleRun): void {
  const reason = 'votes from n3, n2';
  run.at(300).record('n3', { kind: 'role', from: 'candidate', to: 'leader', term: 1, reason });
  run.flush();
}

interface Follow {
  readonly checking: CheckerSupervisor;
  readonly found: NewFinding[];
  /** Resolves with the first batch of findings. */
  readonly first: Promise<readonly NewFinding[]>;
  /** The checker's progress reports. Each is the time up to which it had checked the run. */
  readonly reached: number[];
}

function follow({ spoolFolder }: SampleRun): Follow {
  const found: NewFinding[] = [];
  let tell = (_findings: readonly NewFinding[]): void => undefined;
  const first = new Promise<readonly NewFinding[]>((resolve) => (tell = resolve));
  const reached: number[] = [];
  checking = new CheckerSupervisor(
    { spoolFolder, facts: { clientSessions: true } },
    reaper,
    (findings) => {
      found.push(...findings);
      tell(findings);
    },
    (untilNs) => reached.push(untilNs),
  );
  checking.start();
  return { checking, found, first, reached };
}

describe('Live checking', () => {
  it('reports a finding during the run and the verdict at the end', async () => {
    const run = begin();
    const { checking, first, found } = follow(run);
    breakElectionSafety(run);
    expect(await first).toMatchObject([
      {
        rule: 'election-safety',
        text: 'n3 became leader of term 1, which already had n1 as its leader (Raft §5.2).',
      },
    ]);
    expect(checking.status(1, { stopsAtFinding: true, frozenAt: null })).toMatchObject({
      findings: 1,
      stopsAtFinding: true,
    });
    run.close();
    const verdict = await checking.finish();
    expect(verdict?.findings).toEqual(found);
    expect(verdict?.rules.filter((rule) => rule.verdict !== 'holds')).toMatchObject([
      { rule: 'election-safety', verdict: 'violated', violations: 1 },
    ]);
  });

  it('restarts a killed checker, which catches up without losing or repeating findings', async () => {
    const run = begin();
    const { checking, first, found } = follow(run);
    breakElectionSafety(run);
    await first;
    process.kill(checking.pid ?? 0, 'SIGKILL');
    run.at(400).record('n2', { kind: 'leader', term: 1, leader: 'n3' });
    run.close();
    const verdict = await checking.finish();
    expect(found).toHaveLength(1);
    const rule = verdict?.rules.find((one) => one.rule === 'election-safety');
    expect(rule).toMatchObject({ verdict: 'violated', checked: 4, violations: 1 });
  });

  it('remembers a violation even if the restarted checker no longer has its evidence', async () => {
    const run = begin();
    const { checking, first } = follow(run);
    breakElectionSafety(run);
    await first;
    // Delete a spool (per-process event file), as happens in a run that keeps only the events around
    // findings.
    rmSync(`${run.spoolFolder}/n1-1.spool`);
    process.kill(checking.pid ?? 0, 'SIGKILL');
    run.close();
    const verdict = await checking.finish();
    const rule = verdict?.rules.find((one) => one.rule === 'election-safety');
    expect(rule).toMatchObject({ verdict: 'violated', violations: 1 });
  });

  it('reports when it has checked everything up to a given time', async () => {
    const run = begin();
    const { checking, found, reached } = follow(run);
    expect(reached).toEqual([0]);
    breakElectionSafety(run);
    await checking.waitUntilChecked(run.nowNs);
    expect(found).toHaveLength(1);
    expect(reached.at(-1)).toBeGreaterThanOrEqual(run.nowNs);
    run.close();
    await checking.finish();
    expect(reached.at(-1)).toBe(Infinity);
  });

  it('returns no verdict, without failing the run, if the checker keeps crashing', async () => {
    const run = begin();
    const gone = new CheckerSupervisor(
      { spoolFolder: `${run.spoolFolder}-elsewhere`, facts: { clientSessions: true } },
      reaper,
      () => expect.unreachable(),
    );
    gone.start();
    expect(await gone.finish()).toBeUndefined();
    expect(gone.status(0, { stopsAtFinding: false, frozenAt: null })).toBeNull();
    run.close();
  });

  it('returns unknown if events from a node are missing', async () => {
    const run = begin();
    const { checking } = follow(run);
    run.at(200).record('n2', { kind: 'leader', term: 1, leader: 'n1' });
    run.close();
    // Append a corrupt record: one byte of payload with a wrong checksum.
    appendFileSync(`${run.spoolFolder}/n2-1.spool`, Buffer.from([1, 0, 0, 0, 0, 0, 0, 0, 65]));
    const verdict = await checking.finish();
    const rule = verdict?.rules.find((one) => one.rule === 'election-safety');
    expect(rule).toMatchObject({ verdict: 'unknown', reason: expect.stringContaining('from n2') });
  });
});
