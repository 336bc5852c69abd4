import { afterAll, describe, expect, it } from 'vitest';
import { diagnose } from '../../../servers/causes/diagnose.ts';
import { ExchangeFolder } from '../../exchange/exchange-helpers.ts';
import { readLogTexts } from './read-text.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const TIME = '2026-05-01T10:00:03.250Z';
const zap = (level: string, caller: string, msg: string): string =>
  JSON.stringify({ level, ts: TIME, caller, msg });
const LEADS = zap('info', 'etcdserver/zap_raft.go:7', 'a1 became leader at term 2');
const listLinesWithFacts = (...texts: string[]): number[] =>
  readLogTexts(folder, texts).flatMap(({ lines }) =>
    lines.flatMap(({ facts, source }) => (facts.length > 0 ? source.line : [])),
  );

describe('a log without a known message', () => {
  it.each([
    ['etcd', zap('warn', 'embed/serve.go:1', 'something new')],
    ['etcd', '2026-05-01 10:00:03.250000 W | etcdserver: something new'],
    ['Consul', `${TIME} [WARN]  agent.server.autopilot: something new`],
    ['Nomad', `==> Nomad agent configuration:\n${TIME} [WARN]  agent: something new`],
    ['Vault', '[WARN]  storage.raft: something new'],
    ['TiKV', '[2026/05/01 10:00:03.250 +00:00] [FATAL] [setup.rs:1] ["something new"]'],
    ['CockroachDB', 'W260501 10:00:03.250000 1 kv/store.go:3 ⋮ [n1] 2  something new'],
    ['unknown', `==> Starting Consul agent...\nServer: false\n${TIME} [WARN]  agent: something new`],
    ['unknown', zap('warn', 'v3@v3.5.9/retry_interceptor.go:62', 'slow fdatasync')],
    ['unknown', `${TIME} [INFO]  expiration: revoked lease: lease_id=pki/1`],
    ['unknown', '[2026/05/01 10:00:03.250 +00:00] [INFO] [grpc_service.go:1] ["updated the safe point"]'],
    ['etcd', 'May  1 10:00:03 ada etcd[3]: something new'],
    ['unknown', 'May  1 10:00:03 ada consul[3]: agent: Synced node info'],
  ])('is imported as %s: %j', async (system, text) => {
    const { summary } = await folder.imported(folder.write('log', text));
    expect(summary?.files.map((file) => file.system)).toEqual([system]);
  });

  it.each([
    '2026-05-01 10:00:03,250 ERROR shop: closed',
    'May  1 10:00:03 ada cron[3]: job started',
    `{"level":"info","time":"${TIME}","msg":"sold"}`,
    // Two logs for ShiViz.
    '2026/05/01 10:00:03 sends a request\nclient {"client":1}',
    '[2026-05-01 10:00:03,250 shop.Till] WARN no reply from etcd\ntill {"till":2, "store":1}',
  ])('is refused if no line is understood: %j', async (text) => {
    for (const format of ['auto', 'server-logs'] as const)
      await expect(folder.imported(folder.write('log', text), format)).rejects.toThrow(
        /^No line of \d+\.log was understood, so nothing was imported\. You can import logs from etcd/,
      );
  });

  it.each(['# Notes\nAn ERROR is bad.', `time,price\n${TIME},3`, '{"name":"shop","data":[{"id":1}]}'])(
    'is not confused with %j',
    async (text) => {
      await expect(folder.imported(folder.write('txt', text))).rejects.toThrow(
        'is not a trace or a file in a supported format',
      );
    },
  );
});

describe('the log of a supervisor', () => {
  it.each([
    [
      `elm: user: warning: [${TIME}]: [talos] service[etcd](Waiting): going to restart forever: exit code 2`,
      'exit code 2',
    ],
    [
      'May  1 10:00:03 elm systemd[1]: vault.service: Main process exited, code=exited, status=3/FAILURE',
      'status=3/',
    ],
    ['2026-05-01 10:00:03,250 WARN exited: consul (exit status 137; not expected)', 'exit status 137'],
    [`${TIME} etcd-1 exited with code 2`, 'code 2'],
  ])('is shown with its exit code if it names a server: %j', async (text, code) => {
    const diagnosis = await diagnose({ host: `${text}\n${text.replace(':03', ':09')}` });
    expect(diagnosis?.summary.otherWarnings).toMatchObject([
      { count: 2, message: expect.stringContaining(code) },
    ]);
    expect(await diagnose({ host: text.replaceAll(/etcd|vault|consul/g, 'shop') })).toBeUndefined();
  });
});

describe('a line next to those of a server', () => {
  it.each([
    zap('fatal', 'shop/main.go:1', 'no stock'),
    `time="${TIME}" level=fatal msg="cannot open /run/k3s/socket"`,
    '2026/05/01 10:00:03 received signal terminated',
    '2026/05/01 10:00:03 opening the shop\npanic: no stock',
    'I0501 10:00:03.250000 1 main.go:1] opening the shop\npanic: no stock',
  ])('is no evidence if another program wrote it: %j', (text) => {
    expect(listLinesWithFacts(`${LEADS}\n${text}`)).toEqual([1]);
    expect(listLinesWithFacts(`${text}\n${LEADS}`)).toEqual([text.split('\n').length + 1]);
    expect(readLogTexts(folder, [LEADS, text])).toHaveLength(1);
    expect(listLinesWithFacts(text)).toEqual([]);
  });

  it.each([
    zap('fatal', 'lease/lessor.go:1', 'no lease'),
    'panic: no lease',
    'raft2026/05/01 10:00:04 PANIC: no entry',
    `time="${TIME}" level=fatal msg="k3s lost its lock"`,
  ])('is evidence if the server wrote it: %s', (text) => {
    expect(listLinesWithFacts(`${LEADS}\n${text}`)).toEqual([1, 2]);
  });

  it('gets no time from them, unless it is an exit message', () => {
    expect(listLinesWithFacts(`${LEADS}\na1 became follower at term 9`)).toEqual([1]);
    const [log] = readLogTexts(folder, [`==> Error starting agent: no key\n${TIME} [INFO]  nomad: closing`]);
    expect(log?.lines.map(({ source }) => source.line)).toEqual([1, 2]);
  });
});

it('quotes the last kill if there is only the log of a host', () => {
  const kill = 'May  1 10:00:00 elm kernel: Out of memory: Killed process 7 (etcd)';
  expect(() => readLogTexts(folder, [kill])).toThrow(`line 1: ${kill}`);
});
