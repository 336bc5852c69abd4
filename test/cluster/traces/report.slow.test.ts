/** Tests `quorum-lab report` on the command line. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Incident } from '../../../src-main/formats/model/incidents.ts';
import { callCli } from '../../support/call-cli.ts';
import { simulate } from '../../unit/report/report-helpers.ts';
import { ExchangeFolder } from '../../unit/exchange/exchange-helpers.ts';
import { runCli } from '../harness/run-cli.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());
let trace: string;

beforeAll(async () => {
  const steps = [
    { put: { key: 'zqkey', value: 'zqvalue' } },
    { after: '1s', kill: 'leader' },
    { after: '1s', end: 'run' },
  ];
  trace = await simulate(folder, { title: 'zqtitle', workload: { clients: 1, perSecond: 200 }, steps });
});

/** Returns the decompressed parts of a replay page. */
function unpack(page: string): string {
  const parts = [...readFileSync(page, 'utf8').matchAll(/id="replay-(?:trace|contents)">([^<]+)/g)];
  expect(parts).toHaveLength(2);
  return parts.map(([, data = '']) => gunzipSync(Buffer.from(data, 'base64')).toString('latin1')).join();
}

describe('the report command', () => {
  it('prints the incidents as JSON, with or without a file, also for a compressed trace', async () => {
    const out = folder.file('md');
    const written = JSON.parse((await callCli('report', trace, '--out', out, '--json')).stdout) as {
      headline: string;
      incidents: Incident[];
    };
    expect(written).toMatchObject({ format: 'markdown', out, incidents: [{ faults: [{ type: 'kill' }] }] });
    expect(readFileSync(out, 'utf8').split('\n')[0]).toBe(`# ${written.headline}`);
    const [{ row, effect }] = written.incidents;
    expect(readFileSync(out, 'utf8')).toContain(`| ${row.when} | Failover, ${row.noLeader} | ${row.what} |`);
    const compressed = await folder.copied(trace, { compressed: true });
    expect(JSON.parse((await callCli('report', compressed, '--json')).stdout)).toMatchObject({
      out: null,
      incidents: written.incidents,
    });
    expect((await runCli('report', trace, '--out', '-')).stdout).toContain(effect);
  });

  it('redacts the trace inside a replay page, and limits it to a time range', async () => {
    const [whole, redacted, part] = [folder.file('html'), folder.file('html'), folder.file('html')];
    const replay = ['report', trace, '--format', 'replay', '--out'];
    expect(await callCli(...replay, whole)).toMatchObject({ code: 0 });
    expect(await callCli(...replay, redacted, '--redact')).toMatchObject({ code: 0 });
    expect(await callCli(...replay, part, '--from', '1s', '--to', '1200ms')).toMatchObject({ code: 0 });
    expect(unpack(whole)).toMatch(/zqkey/);
    expect(unpack(redacted)).not.toMatch(/zq(key|value|title)/);
    expect(readFileSync(redacted, 'utf8')).not.toContain('zqtitle');
    expect(unpack(part).length).toBeLessThan(unpack(whole).length / 2);
  });

  it.each([
    [[], 'Name the file'],
    [['--out', 'TRACE', '--force'], 'is an input'],
    [['--out', 'a.pdf', '--format', 'pdf'], '--format must be one of html, markdown, replay'],
    [['--out', 'a.html', '--from', '1s'], 'only to --format replay'],
    [['--out', 'a.html', '--format', 'replay', '--from', '2s', '--to', '1s'], '--to must be later'],
    [['--out', path.join(folder.path, 'missing', 'a.html')], 'Cannot write'],
  ])('rejects %j and writes nothing', async (flags, message) => {
    const before = readdirSync(folder.path);
    const { code, stderr } = await callCli(
      'report',
      trace,
      ...flags.map((flag) => (flag === 'TRACE' ? trace : flag)),
    );
    expect([code, stderr]).toEqual([2, expect.stringContaining(message)]);
    expect(readdirSync(folder.path)).toEqual(before);
  });
});
