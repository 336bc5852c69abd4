/** Tests export and import of real traces through the CLI, and the cleanup after a task that ends early. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { IMPORT_LIMITS, startExport, startImport } from '../../../src-main/trace-tasks/exchange-process.ts';
import { ChildProcessReaper } from '../../../src-main/processes/reaper.ts';
import { createAppBackend } from '../../../src-main/lab/lab.ts';
import { callCli } from '../../support/call-cli.ts';
import { withTrace, sampleStates } from '../../unit/exchange/exchange-helpers.ts';
import { etcdLog } from '../../unit/server-logs/written-logs.ts';
import { runCli } from '../harness/run-cli.ts';
import { startCluster, type TestCluster } from '../harness/test-cluster.ts';

let run: TestCluster;
let folder: string;
let live: string;
const at = (name: string): string => path.join(folder, name);

beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-exchange-'));
  run = await startCluster(3);
  const leader = await run.leader();
  run.cluster.setWorkload({ clients: 2, perSecond: 100, keys: 10, valueBytes: 16, readRatio: 0.2 });
  await run.acknowledged(20);
  await run.cluster.kill(leader);
  await run.acknowledged(40);
  live = at('live.ndjson');
  const exported = await callCli('trace', 'export', run.traceFile, '--format', 'ndjson', '--out', live);
  expect(exported).toMatchObject({ code: 0 });
  const copied = await callCli(
    'trace',
    'export',
    run.traceFile,
    '--format',
    'qlab',
    '--out',
    at('copy.qlab'),
  );
  expect(copied).toMatchObject({ code: 0 });
  await run.stop();
});
afterAll(() => {
  run.remove();
  rmSync(folder, { recursive: true, force: true });
});

/** Yields the bytes in chunks, like an upload. */
async function* chunksOf(bytes: Buffer): AsyncGenerator<Uint8Array> {
  for (let from = 0; from < bytes.length; from += 10) {
    yield bytes.subarray(from, from === 0 ? 10 : bytes.length);
    await Promise.resolve();
    if (from > 0) return;
  }
}

describe('a run on real processes', () => {
  it('has the same state at 100 points in time after an NDJSON export and import', async () => {
    const [a, b] = [at('A.ndjson'), at('B.qlab')];
    expect(await callCli('trace', 'export', run.traceFile, '--format', 'ndjson', '--out', a)).toMatchObject({
      code: 0,
    });
    const imported = await callCli('trace', 'import', a, '--out', b, '--json');
    expect(imported.code).toBe(0);
    const { events, gaps } = JSON.parse(imported.stdout) as { events: number; gaps: number };
    expect(events).toBeGreaterThan(1_000);
    expect(gaps).toBe(0);
    const states = sampleStates(run.traceFile);
    expect(states.at(-1)?.operations.acknowledged).toBeGreaterThanOrEqual(40);
    expect(sampleStates(b)).toEqual(states);
    for (const query of ['info', 'totals', 'elections', 'faults'] as const) {
      const [first, second] = [run.traceFile, b].map((file) =>
        withTrace(file, (trace) => ({ ...trace.query(query, {}), fileBytes: 0 })),
      );
      expect(second).toEqual(first);
    }
  });

  it('can be compressed to a fifth of its size, and commands read the compressed file', async () => {
    const file = at('run.qlab.gz');
    expect(await callCli('trace', 'export', run.traceFile, '--out', file)).toMatchObject({ code: 0 });
    const bytes = readFileSync(file);
    expect(bytes.length).toBeLessThanOrEqual(readFileSync(run.traceFile).length / 5);
    const info = await callCli('trace', 'info', file, '--verify', '--json');
    expect(JSON.parse(info.stdout)).toMatchObject({ file, verified: true });
    const checked = await callCli('check', file, '--json');
    expect(JSON.parse(checked.stdout)).toMatchObject({
      trace: file,
      linearizability: { verdict: 'linearizable' },
    });
    for (const command of [
      ['check', file, '--write'],
      ['trace', 'export', file, '--out', file, '--force'],
      ['fork', file, '--at', '1ms', '--engine', 'simulation'],
      ['exercise', 'grade', file],
    ])
      expect(await callCli(...command)).toMatchObject({
        code: 2,
        stderr: expect.stringContaining(file) as string,
      });
    expect(readFileSync(file).equals(bytes)).toBe(true);
  });

  it('can be exported while it is live, and the imported trace records this', async () => {
    const imported = await callCli('trace', 'import', live, '--out', at('live.qlab'), '--json');
    expect(JSON.parse(imported.stdout)).toMatchObject({ status: 'truncated', format: 'ndjson' });
    expect(withTrace(at('live.qlab'), (trace) => trace.query('info', {}).statusReason)).toBe(
      'exported while it was still being recorded',
    );
  });

  it('can be copied to a valid trace while it is live, and keeps running', () => {
    const [copy, whole] = [at('copy.qlab'), run.traceFile].map((file) =>
      withTrace(file, (trace) => trace.query('info', {})),
    );
    expect(copy).toMatchObject({
      runId: whole?.runId,
      status: 'truncated',
      statusReason: 'exported while it was still being recorded',
      gaps: 0,
    });
    expect(whole?.status).toBe('complete');
    expect(whole?.events).toBeGreaterThan(copy?.events ?? Infinity);
    expect(sampleStates(at('copy.qlab')).at(-1)?.operations.acknowledged).toBeGreaterThanOrEqual(40);
  });

  it('can be exported to stdout, with no other output', async () => {
    const { code, stdout } = await runCli(
      'trace',
      'export',
      run.traceFile,
      '--format',
      'jepsen',
      '--out',
      '-',
    );
    expect(code).toBe(0);
    expect(stdout.split('\n')[0]).toMatch(/^\{:type :invoke, :process 0, :f :read/);
  });

  it('rejects an existing output file, an unknown format and an input that is not a trace', async () => {
    const out = at('mine');
    writeFileSync(out, 'mine');
    const refusals = [
      await runCli('trace', 'export', run.traceFile, '--format', 'ndjson', '--out', out),
      await callCli('trace', 'export', run.traceFile, '--format', 'sonnet', '--out', at('x')),
      await callCli('trace', 'export', out, '--format', 'ndjson', '--out', at('x')),
      await callCli(
        'trace',
        'export',
        run.traceFile,
        '--format',
        'csv',
        '--table',
        'secrets',
        '--out',
        at('x'),
      ),
      await callCli('trace', 'import', out, '--out', at('x')),
      await callCli('trace', 'import', at('missing'), '--out', at('x')),
      await callCli('trace', 'export', run.traceFile, '--format', 'qlab', '--out', '-'),
    ];
    expect(refusals.map(({ code, stdout }) => [code, stdout])).toEqual(refusals.map(() => [2, '']));
    const said = refusals.map(({ stderr }) => stderr);
    expect(said[0]).toContain('--force');
    expect(said[1]).toContain('must be one of qlab, ndjson');
    expect(said[2]).toContain('is not a trace');
    expect(said[3]).toContain('Available tables: run, coverage, event');
    expect(said[4]).toContain('is not a trace or a file in a supported format');
    expect(said[5]).toContain('The file does not exist');
    expect(said[6]).toContain('cannot be written to standard output');
    expect(readFileSync(out, 'utf8')).toBe('mine');
    expect(readdirSync(folder)).not.toContain('x');
  });
});

describe('an export or import', () => {
  it('leaves no files behind when it is cancelled', async () => {
    const place = at('cancelled');
    mkdirSync(place);
    const reaper = new ChildProcessReaper();
    const out = path.join(place, 'out');
    const freshId = '01890a5d-ac96-774b-bcce-b302099a8059';
    const asked = { out, force: false, freshId };
    const exporting = startExport(
      { ...asked, traceFile: run.traceFile, format: 'ndjson', redact: true },
      reaper,
      () => undefined,
    );
    exporting.cancel();
    await expect(exporting.outcome).rejects.toThrow(/Cancelled\. Nothing was written/);
    const importing = startImport(
      { ...asked, file: at('A.ndjson'), format: 'auto', labVersion: '0', now: new Date().toISOString() },
      reaper,
      () => importing.cancel(),
    );
    await expect(importing.outcome).rejects.toThrow(/Cancelled\. Nothing was written/);
    expect(readdirSync(place)).toEqual([]);
    reaper.close();
  });
});

describe('an import that exceeds its limit', () => {
  const lines = (): string => readFileSync(at('A.ndjson'), 'utf8');
  it.each([
    [
      'heap memory',
      () => lines().replace('\n', `\n{"list":[${'{},'.repeat(5_000_000)}{}]}\n`),
      { heapMibMax: 48 },
      'exceeded its memory limit',
    ],
    ['resident memory', lines, { rssBytesMax: 40 * 2 ** 20 }, 'used more than 40 MiB of memory'],
    ['CPU time', lines, { cpuMsMax: 20 }, 'used more than 0.02 s of CPU time'],
    ['time', lines, { wallMsMax: 20 }, 'took longer than 0.02 s'],
  ])('on %s is stopped with an explanation and leaves no files behind', async (what, text, limits, how) => {
    const place = at(`too-much-${what.replaceAll(' ', '-')}`);
    mkdirSync(place);
    const file = at('greedy.ndjson');
    writeFileSync(file, text());
    const reaper = new ChildProcessReaper();
    const importing = startImport(
      {
        file,
        name: 'greedy.ndjson',
        format: 'auto',
        out: path.join(place, 'out.qlab'),
        force: false,
        freshId: '01890a5d-ac96-774b-bcce-b302099a8059',
        labVersion: '0',
        now: new Date().toISOString(),
      },
      reaper,
      () => undefined,
      { ...IMPORT_LIMITS, ...limits },
    );
    await expect(importing.outcome).rejects.toThrow(
      `greedy.ndjson cannot be imported: the import ${how} and was stopped. Nothing was written.`,
    );
    expect(readdirSync(place)).toEqual([]);
    reaper.close();
  });
});

describe('the lab', () => {
  it('imports an upload, and serves an export for download only once', async () => {
    const home = at('home');
    process.env['QUORUM_LAB_HOME'] = home;
    const served = createAppBackend({ kind: 'browser', log: () => undefined });
    try {
      const runId = await served.importTrace('A.ndjson', chunksOf(readFileSync(at('A.ndjson'))));
      const asked = { runId, format: 'csv', table: 'election', redact: false };
      const answer = (await served.call('exportTrace', asked)) as { name: string; download: string };
      expect(answer.name).toBe('test-election.csv');
      const download = served.takeDownload(answer.download);
      expect(readFileSync(download?.file ?? '', 'utf8')).toMatch(/^number,term,leader/);
      download?.done();
      expect(served.takeDownload(answer.download)).toBeUndefined();
      await expect(served.importTrace('diary.txt', chunksOf(Buffer.from('Dear diary')))).rejects.toThrow(
        /^diary\.txt is not a trace or a file/,
      );
      await expect(served.call('exportTrace', { ...asked, format: '../x' })).rejects.toThrow(
        /exportTrace \(format\)/,
      );
    } finally {
      await served.close();
      delete process.env['QUORUM_LAB_HOME'];
    }
    expect(readdirSync(home).filter((name) => /^(import|export)-/.test(name))).toEqual([]);
  });

  it('opens and uploads a compressed trace, and offers one for download', async () => {
    const home = at('compressed-home');
    process.env['QUORUM_LAB_HOME'] = home;
    const stored = path.resolve(import.meta.dirname, '../../golden/traces/v6.qlab.gz');
    const bytes = readFileSync(stored);
    const served = createAppBackend({ kind: 'browser', log: () => undefined });
    try {
      await expect(served.importTrace('cut.gz', chunksOf(bytes.subarray(0, 5_000)))).rejects.toThrow(
        /^cut\.gz is incomplete/,
      );
      const runId = await served.openFile(stored);
      expect(await served.importTrace('renamed', chunksOf(bytes))).toBe(runId);
      expect(readdirSync(path.join(home, 'foreign'))).toEqual([runId]);
      const asked = { runId, format: 'qlab', redact: false, compressed: true };
      const answer = (await served.call('exportTrace', asked)) as { name: string; download: string };
      expect(answer.name).toMatch(/\.qlab\.gz$/);
      expect(await served.openFile(served.takeDownload(answer.download)?.file ?? '')).toBe(runId);
    } finally {
      await served.close();
      delete process.env['QUORUM_LAB_HOME'];
    }
  });

  it('merges server logs that are opened together into one run, and imports other files as separate runs', async () => {
    const home = at('logs-home');
    process.env['QUORUM_LAB_HOME'] = home;
    const served = createAppBackend({ kind: 'browser', log: () => undefined });
    const elections = async (runId: string): Promise<unknown> => {
      const answer = await served.call('query', { runId, query: 'elections', params: {} });
      return (answer as { elections: { leader: string }[] }).elections.map(({ leader }) => leader);
    };
    try {
      const logs = ['ada', 'bob'].map((name) => ({
        name: `${name}.log`,
        text: Buffer.from(etcdLog({ name })),
      }));
      for (const { name, text } of logs) writeFileSync(at(name), text);
      const [first, second] = logs.map(({ name }) => at(name));
      expect(await elections(await served.openFile(first ?? '', second ?? ''))).toEqual([
        'ada',
        'bob',
        'eve',
      ]);
      const sent = logs.map(({ name, text }) => ({ name, bytes: text.length }));
      const all = Buffer.concat(logs.map(({ text }) => text));
      expect(await elections(await served.importTraces(sent, chunksOf(all)))).toEqual(['ada', 'bob', 'eve']);
      const apart = await served.openFile(at('A.ndjson'), first ?? '');
      expect(await elections(apart)).toEqual(['ada', 'bob', 'eve']);
      const { runs } = await new Promise<{ runs: unknown[] }>((resolve) => {
        served.subscribe(
          'runs',
          {},
          (snapshot) => Promise.resolve(resolve(snapshot as { runs: [] })),
          () => undefined,
        );
      });
      expect(runs).toHaveLength(4);
    } finally {
      await served.close();
      delete process.env['QUORUM_LAB_HOME'];
    }
    expect(readdirSync(home).filter((name) => /(import|upload)-/.test(name))).toEqual([]);
  });

  it('imports an uploaded history and a dropped folder as runs', async () => {
    process.env['QUORUM_LAB_HOME'] = at('home-of-histories');
    const stored = path.join(at('store'), 'register', '20260402T083000.000Z');
    mkdirSync(stored, { recursive: true });
    writeFileSync(path.join(stored, 'history.txt'), '0\t:invoke\t:write\t3\n0\t:ok\t:write\t3\n');
    const ops = ['invoke', 'ok'].map((type) => ({ process: 0, type, f: 'write', value: 3 }));
    const served = createAppBackend({ kind: 'desktop', log: () => undefined });
    try {
      const json = Buffer.from(JSON.stringify(ops, undefined, 2));
      const sent = await served.importTrace('history.json', chunksOf(json));
      const dropped = await served.openFile(at('store'));
      const runs = (await served.call('listRuns', {})) as { runs: { runId: string; title: string }[] };
      expect(new Map(runs.runs.map(({ runId, title }) => [runId, title]))).toEqual(
        new Map([
          [sent, 'history.json (imported)'],
          [dropped, 'register/20260402T083000.000Z/history.txt (imported)'],
        ]),
      );
      await expect(served.openFile(at('home-of-histories'))).rejects.toThrow(
        /No file in home-of-histories is a client history/,
      );
    } finally {
      await served.close();
      delete process.env['QUORUM_LAB_HOME'];
    }
  });
});
