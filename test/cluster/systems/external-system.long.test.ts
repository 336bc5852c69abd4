import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { getVocabulary, type TraceQueryFunction } from '../../../src-main/api/index.ts';
import { ChildProcessReaper } from '../../../src-main/processes/reaper.ts';
import { LIGHT_TOKENS } from '../../../src-main/report/light-tokens.ts';
import { runScenario } from '../../../src-main/scenarios/run-scenario.ts';
import { ProcessGroup } from '../../../src-main/systems/wire/process-group.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { createPalette } from '../../../src-main/explain/drawing/palette.ts';
import {
  loadTimelineImageRun,
  renderTimelineImage,
} from '../../../src-main/explain/timeline/timeline-image.ts';
import { addSystems } from '../../support/add-systems.ts';
import gossip from '../gossip/system.ts';
import { listMemberPids, planRun, readAbout } from '../gossip/run.ts';
import { isRunning, parentOf, statOf } from '../harness/process-table.ts';

addSystems(gossip);

const PATIENT = { timeout: 10_000 };

describe('a system whose members are separate programs', () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'external-system-'));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  it('is recorded, drawn and judged under a kill, a pause and a partition', async (context) => {
    if (process.platform !== 'linux') context.skip('only Linux has /proc');
    const run = planRun(
      folder,
      `workload: { clients: 3, perSecond: 100, keys: 3, readRatio: 0.5 }
steps:
  - wait: { operations: 10 }
  - kill: n3
  - wait: { operations: 10 }
  - restart: n3
  - pause: n2
  - { after: 1s, resume: n2 }
  - { after: 200ms, partition: { isolate: n3 } }
  - { after: 500ms, heal: all }
  - wait: { operations: 10 }
  - end: run
expect:
  - noFinding: true`,
    );
    let pids: number[] = [];
    const result = await runScenario({
      ...run,
      onStarted: (cluster) => (pids = listMemberPids(folder, cluster)),
    });
    expect(result).toMatchObject({
      failure: null,
      expectations: [{ text: 'no rule is violated', met: true }],
      ok: true,
      operations: { lost: null },
      trace: { complete: true, gaps: 0 },
    });
    const known = result.rules.filter(({ verdict }) => verdict !== 'unknown');
    expect(known).toMatchObject([{ id: 'linearizability', verdict: 'holds' }]);
    expect(result.rules.length).toBeGreaterThan(5);
    expect(readAbout(folder, 'n1').env).toEqual(['PATH']);
    await expect.poll(() => pids.filter(isRunning), PATIENT).toEqual([]);

    const trace = openTrace(run.traceFile, { foreign: false });
    try {
      const info = trace.query('info', {});
      expect(info).toMatchObject({ system: { id: 'gossip' }, protocol: 'raft', coverage: { roles: 'none' } });
      const whole = { fromNs: 0, toNs: info.durationNs };
      const { segments } = trace.query('lanes', whole);
      expect(new Set(segments.map(({ node }) => node))).toEqual(new Set(['n1', 'n2', 'n3']));
      const { faults } = trace.query('faults', {});
      expect(faults.map(({ type }) => type)).toEqual(['kill', 'pause', 'partition']);
      const { rows } = trace.query('messages', { ...whole, limit: 5_000, heartbeats: true });
      expect(new Set(rows.map(({ type }) => type))).toEqual(new Set(['Ping', 'Request', 'Reply']));
      const cut = rows.filter(({ reason }) => reason?.startsWith('partition'));
      expect(new Set(cut.map(({ from, to }) => from === 'n3' || to === 'n3'))).toEqual(new Set([true]));
      // Messages that were sent during the pause are kept, and delivered only after it.
      const [pausedNs, resumedNs] = [Number(faults[1]?.fromNs), Number(faults[1]?.toNs)];
      const kept = rows.filter(
        ({ to, sentNs }) => to === 'n2' && sentNs > (pausedNs + resumedNs) / 2 && sentNs < resumedNs,
      );
      expect(new Set(kept.map(({ deliveredNs }) => Number(deliveredNs) > resumedNs))).toEqual(
        new Set([true]),
      );

      const ask: TraceQueryFunction = (name, params) => Promise.resolve(trace.query(name, params));
      const palette = createPalette(LIGHT_TOKENS, getVocabulary(info.protocol, info.coverage), info.coverage);
      const { svg } = await renderTimelineImage(
        ask,
        palette,
        whole,
        await loadTimelineImageRun(ask, info, []),
      );
      for (const node of info.nodes) expect(svg).toContain(`>${node}<`);
    } finally {
      trace.close();
    }
  });

  it('refuses a step that the system cannot perform, before anything starts', async () => {
    await expect(runScenario(planRun(folder, 'steps: [{ campaign: n1 }, { end: run }]'))).rejects.toThrow(
      'cannot send this command',
    );
    expect(readdirSync(folder)).toEqual([]);
  });

  it('reports a program that cannot be started', async () => {
    const reaper = new ChildProcessReaper();
    const group = new ProcessGroup({ program: path.join(folder, 'missing'), args: [] }, folder, reaper);
    const { lastWords } = await group.exited.finally(() => reaper.close());
    expect(lastWords).toContain('missing could not be started');
  });

  it('ends the run gracefully if the wire process dies', async (context) => {
    if (process.platform !== 'linux') context.skip('only Linux has /proc');
    let pids: number[] = [];
    const result = await runScenario({
      ...planRun(folder, 'steps: [{ after: 60s, end: run }]'),
      onStarted: (cluster) => {
        pids = listMemberPids(folder, cluster);
        const wire = parentOf(Number(pids[0]));
        expect(parentOf(wire)).toBe(process.pid);
        process.kill(wire, 'SIGKILL');
      },
    });
    expect(result).toMatchObject({ ok: false, trace: { complete: true } });
    expect(result.failure).toContain('the wire process');
    await expect.poll(() => pids.filter(isRunning), PATIENT).toEqual([]);
  });

  it('leaves no member or grandchild after SIGKILL of the lab, even a paused one', async (context) => {
    if (process.platform !== 'linux') context.skip('only Linux has /proc');
    const script = path.join(import.meta.dirname, '../gossip/doomed-lab.ts');
    const lab = spawn(process.execPath, [script, folder], { stdio: ['ignore', 'pipe', 'inherit'] });
    try {
      const [line] = (await once(createInterface(lab.stdout), 'line')) as [string];
      const pids = JSON.parse(line) as number[];
      await expect.poll(() => pids.slice(0, 2).map((pid) => statOf(pid)[0]), PATIENT).toEqual(['T', 'T']);
      pids.push(parentOf(Number(pids[0])));
      expect(pids.filter(isRunning)).toHaveLength(7);
      lab.kill('SIGKILL');
      await expect.poll(() => pids.filter(isRunning), PATIENT).toEqual([]);
    } finally {
      lab.kill('SIGKILL');
    }
  });
});
