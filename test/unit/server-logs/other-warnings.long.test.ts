import { describe, expect, it } from 'vitest';
import { formatDiagnosis } from '../../../src-main/cli/traces/format-diagnosis.ts';
import { LineLedger } from '../../../src-main/server-logs/warnings/line-ledger.ts';
import { maskMessage } from '../../../src-main/server-logs/warnings/mask-message.ts';
import { diagnose } from '../../servers/causes/diagnose.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';
import { distinctWords, zapLine as line } from './zap-lines.ts';

const range = (length, make) => Array.from({ length }, (_, index) => make(index));
const calm = (...lines) =>
  [
    line(0, 'info', 'starting an etcd server', { name: 'elm' }),
    line(0.1, 'info', 'a1 became leader at term 4'),
    ...lines.flat(),
    line(600, 'info', 'compacted'),
  ]
    .sort()
    .join('\n');
const summarize = async (...lines) => (await diagnose({ elm: calm(...lines) })).summary;
const list = (groups) => groups.map(({ level, count, message }) => `${level} ${count} ${message}`);

it.each([
  ['dial tcp 10.0.0.7:2380: timeout after 1m2.5s', 'dial tcp ‹address›: timeout after ‹duration›'],
  ['peer 8e9e05c52164694d at [fd00::1]:2380', 'peer ‹id› at ‹address›'],
  ['x509: expired at 2026-05-01T10:00:00Z on k3s', 'x509: expired at ‹time› on k3s'],
  ['meta [1 22 3 4] of web-12 was defaced', 'meta [‹n›] of web-‹n› was defaced'],
])('masks %s', (text, masked) => expect(maskMessage(text)).toBe(masked));

describe('warnings that the lab recognises', () => {
  const drift = (second, by) =>
    line(second, 'warn', 'prober found high clock drift', { 'remote-peer-id': 'b2', 'clock-drift': by });

  it('get their peer, their worst value and a check, even without an incident', async () => {
    const { summary, info } = await diagnose({
      elm: calm(drift(100, '4s'), drift(130, '5.5s'), line(200, 'warn', 'the widget is loose')),
    });
    expect(summary.incidents).toEqual([]);
    expect(summary.headline).toMatch(
      /no incident, but 2 warnings report a clock difference with b2 \(up to 5\.50 s\), and the lab cannot explain 1 warning$/,
    );
    expect(formatDiagnosis(summary, info, []).replaceAll(/\s+/g, ' ')).toContain(
      'What to check: Whether all nodes synchronize their clocks',
    );
  });

  it('are kept if there are too many messages to list', async () => {
    const noise = range(800, (n) => line(1 + n / 2, 'warn', distinctWords(n % 400, 5)));
    const { otherWarnings } = await summarize(noise, drift(500, '4s'));
    expect(otherWarnings.filter(({ explanation }) => explanation)).toMatchObject([{ count: 1 }]);
  });

  it.each([
    'agent.server.rpc: a TLS certificate with a CommonName of server.dc2.consul is required for this operation: from=10.0.0.2:50114 operation="raft RPC"',
    'agent.server.rpc: AuthorizeServerConn failed certificate validation for certificate with a SAN.DNSName of server.dc2.consul: x509: bad name: from=10.0.0.2:50114',
    'nomad.rpc: unauthorized raft connection: remote_addr=10.0.0.2:50114 required_hostname=server.eu.nomad',
  ])('show a misconfiguration if a certificate has the wrong name: %s', async (rejection) => {
    const raft = rejection.replace(/rpc: .*/, 'raft');
    const log = range(5, (n) => [
      `2026-05-01T10:00:${n}0.000Z [INFO]  ${raft}: entering candidate state: node="Node at 10.0.0.1:8300 [Candidate]" term=${7 + n}`,
      `2026-05-01T10:00:${n}3.000Z [WARN]  ${rejection}`,
    ]);
    const { summary } = await diagnose({ elm: log.flat().join('\n') });
    expect(summary.incidents.map(({ causes }) => causes[0].kind)).toEqual(['misconfiguration']);
    expect(summary.otherWarnings).toEqual([]);
  });
});

describe('warnings that no table knows', () => {
  it('are grouped, with errors and new messages before steady noise', async () => {
    const { summary, info } = await diagnose({
      elm: calm(
        range(120, (n) => line(5 * n, 'warn', `client 10.0.0.${n}:80 closed its stream`)),
        range(9, (n) =>
          line(300 + n, 'warn', `watcher ${distinctWords(n, 1)} fell behind by ${n} revisions`),
        ),
        range(20, (n) => line(410 + 10 * n, 'error', 'failed to rotate', { error: 'permission denied' })),
        line(500, 'error', 'failed to rotate', { error: 'invalid argument' }),
        line(1, 'warn', 'simple token is not cryptographically signed'),
        line(2, 'info', 'Failed to reach the licence server'),
      ),
    });
    expect(list(summary.otherWarnings)).toEqual([
      'error 20 failed to rotate: permission denied',
      'error 1 failed to rotate: invalid argument',
      'warning 9 watcher ‹…› fell behind by ‹n› revisions',
      'warning 120 client ‹address› closed its stream',
    ]);
    expect(summary.otherWarnings[0]).toMatchObject({
      members: ['elm'],
      first: '2026-05-01T10:06:50.000000Z',
      last: '2026-05-01T10:10:00.000000Z',
    });
    expect(summary.lineCounts).toEqual({ read: 155, evidence: 0, harmless: 1, other: 150 });
    expect(list(summary.infoFailures)).toEqual(['info 1 Failed to reach the licence server']);
    expect(summary.incidents).toEqual([]);
    expect(summary.headline).toBe(
      'etcd node elm began to log errors at 10:06:50 UTC that the lab cannot explain',
    );
    expect(formatDiagnosis(summary, info, [])).toMatch(/error +20× +failed to rotate: permission denied/);
  });

  it.each([
    ['simple token is not cryptographically signed', ''],
    ['the widget is loose', ', but the lab cannot explain 1 warning'],
    ['lost TCP streaming connection with remote peer', ', but the lab cannot explain 1 warning'],
    ['apply request took too long', ', but 1 warning reports a request that was slow to apply'],
  ])('prevent an all-clear unless they are harmless: %s', async (message, reservation) => {
    const { headline } = await summarize(line(300, 'warn', message));
    expect(headline).toBe(`These etcd logs cover 10 min and record no incident${reservation}`);
  });

  it('are counted once if a log is given twice', async () => {
    const log = calm(line(300, 'warn', 'the widget is loose'));
    const { summary } = await diagnose({ elm: log, copy: log });
    expect(list(summary.otherWarnings)).toEqual(['warning 1 the widget is loose']);
    expect(summary.unreadLines).toMatchObject([{ reason: 'repeated', count: 4 }]);
  });

  it('are counted once if a log of less than a second is given twice, but not if one log repeats them', async () => {
    const warning = line(0.2, 'warn', 'the widget is loose');
    const log = [line(0.1, 'info', 'a1 became leader at term 4'), warning, warning].join('\n');
    const { summary } = await diagnose({ elm: log, copy: log });
    expect(list(summary.otherWarnings)).toEqual(['warning 2 the widget is loose']);
  });

  it('are counted once for each CockroachDB node that has them in several files', async () => {
    const log = (node) =>
      [
        `I260501 09:59:00.000000 1 server/status/runtime.go:47  [n${node}] runtime stats: 1 MiB RSS`,
        ...range(
          3,
          (n) => `W260501 10:0${n}:00.000000 1 gossip/gossip.go:15  [n${node}] the widget is loose`,
        ),
      ].join('\n');
    const { summary } = await diagnose({ one: log(1), link: log(1), two: log(2) });
    expect(list(summary.otherWarnings)).toEqual(['warning 6 the widget is loose']);
  });

  it.each([
    '10.0.0.7: user: warning: [2026-05-01T10:00:0#.5Z]: ',
    '[2026-05-01 10:00:0#] ',
    'May  1 10:00:0# elm init: ',
  ])('are listed from lines in the unknown format "%s", if another line is understood', async (prefix) => {
    const messages = ['task started', 'task failed with code 137'];
    const log = range(6, (n) => prefix.replace('#', n) + messages[n % 2]).join('\n');
    expect(await diagnose({ log })).toBeUndefined();
    const understood = '2026-05-01T10:00:00.000Z [INFO]  expiration: revoked lease';
    expect((await diagnose({ log, understood })).summary.otherWarnings).toMatchObject([
      { count: 3, example: messages[1] },
    ]);
  });

  it.each(['Our backup at 2026-05-01 10:00:00 failed again.', '2026-05-01 10:00:00,order 7,failed'])(
    'are not looked for in prose or a table: %s',
    async (text) => expect(await diagnose({ text })).toBeUndefined(),
  );

  it('are all counted beyond the limits, and a flood hides no later error or repeated warning', async () => {
    const { otherWarnings, lineCounts, unreadLines } = await summarize(
      range(1_500, (n) => line(n / 10, 'warn', distinctWords(n, 4))),
      range(5, (n) => line(400 + n, 'warn', 'the widget is loose')),
      line(500, 'error', 'the widget fell off'),
    );
    expect(lineCounts.other).toBe(1_506);
    expect(otherWarnings.slice(0, 2).map(({ message }) => message)).toEqual([
      'the widget fell off',
      'the widget is loose',
    ]);
    const listed = otherWarnings.filter(({ message }) => message !== '‹other messages›');
    const count = listed.reduce((rest, group) => rest - group.count, 1_506);
    expect(unreadLines).toMatchObject([{ reason: 'over-limit', count }]);
  });

  it('need a bounded number of patterns', () => {
    const ledger = new LineLedger();
    for (let number = 0; number < 8_000; number++)
      ledger.add(
        'a.log',
        { number, text: `${distinctWords(number >> 1, 3 + (number >> 9))} WARN` },
        undefined,
      );
    expect(ledger.totals).toHaveLength(2_000);
  });

  it('leave no text in a redacted export', async () => {
    const folder = new ExchangeFolder();
    try {
      const log = `${calm(line(5, 'error', 'zebra failed'), line(6, 'info', 'zebra failed'))}\nzebra`;
      const { out } = await folder.imported(folder.write('zebra.log', log));
      expect(folder.exported(out, 'ndjson')).toContain('"message":"zebra failed"');
      const redacted = folder.exported(out, 'ndjson', { redact: true });
      expect(redacted).toContain('"level":"error"');
      expect(redacted).not.toMatch(/zebra|\belm\b/);
    } finally {
      folder.remove();
    }
  });
});
