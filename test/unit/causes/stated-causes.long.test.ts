import { afterAll, describe, expect, it } from 'vitest';
import { diagnose } from '../../servers/causes/diagnose.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';
import { stamp } from '../server-logs/short-logs.ts';
import { zapLine } from '../server-logs/zap-lines.ts';
import { listCauses, loadIncidents } from './list-causes.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const repeat = (write: (second: number) => string | string[], from = 10): string[] =>
  [0, 2, 4, 6].flatMap((second) => write(from + second));
const hclog = (second: number, text: string): string => `${stamp(second)} [ERROR] ${text}`;

async function summarize(...lines: (string | string[])[]) {
  const diagnosis = await diagnose({ elm: lines.flat().join('\n') });
  if (diagnosis === undefined) throw new Error('The log was refused.');
  return { ...diagnosis.summary, causes: diagnosis.summary.incidents.map(listCauses) };
}

const EXPIRED =
  'x509: certificate has expired or is not yet valid: current time 2026-05-01T12:00:10+02:00 is after 2026-05-01T11:58:00+02:00';
const reject = (second: number, error = EXPIRED): string =>
  zapLine(second, 'warn', 'rejected connection', { caller: 'embed/config_logging.go:1', error });
const campaign = (second: number, self: string): string =>
  `${stamp(second)} [INFO]  nomad.raft: entering candidate state: node="Node at ${self} [Candidate]" term=${second}`;
const refuse = (second: number, listed: string, dialled = listed): string =>
  hclog(
    second,
    `nomad.raft: failed to make requestVote RPC: target="{Voter fir ${listed}}" error="dial tcp ${dialled}: connect: connection refused"`,
  );
const gossip = (second: number, error: string): string =>
  hclog(second, `agent.server.memberlist.lan: memberlist: ${error}`);
const UNENCRYPTED =
  'failed to receive: Encryption is configured but remote state is not encrypted from=10.0.0.7:5001';

describe('a rejected certificate', () => {
  it('is named with its expiry', async () => {
    const { headline, causes, otherWarnings } = await summarize(repeat(reject));
    expect(headline).toBe(
      'etcd connections were rejected, because of a certificate that expired at 2026-05-01 09:58:00 UTC',
    );
    expect({ causes, otherWarnings }).toEqual({
      causes: [['misconfiguration null logged']],
      otherWarnings: [],
    });
  });

  it.each([EXPIRED.replace('is after', 'is before'), 'remote error: tls: bad certificate'])(
    'is not called expired: %s',
    async (error) => {
      const { headline } = await summarize(repeat((second) => reject(second, error)));
      expect(headline).toMatch(/because of a certificate error$/);
    },
  );

  it('is explained, but no incident, if it happened once', async () => {
    const { headline } = await summarize(reject(10));
    expect(headline).toMatch(
      /no incident, but 1 warning reports a certificate that expired at 2026-05-01 09:58:00 UTC$/,
    );
  });

  it('is still listed if it happened once, at level INFO', async () => {
    const { infoFailures } = await summarize(
      `${stamp(1)} [INFO]  core: vault is unsealed`,
      `${stamp(2)} [INFO]  http: TLS handshake error from 10.0.0.7:5001: remote error: tls: bad certificate`,
    );
    expect(infoFailures).toHaveLength(1);
  });

  it('does not explain a lost leader, nor the warnings around it', async () => {
    const loss = [
      zapLine(1, 'info', 'a1 became leader at term 4'),
      zapLine(13, 'warn', 'a1 stepped down to follower since quorum is not active'),
      zapLine(13.001, 'info', 'a1 became follower at term 4'),
      zapLine(15, 'info', 'raft.node: a1 elected leader b2 at term 5'),
    ];
    const [alone, mixed] = [await summarize(loss), await summarize([...loss, ...repeat(reject)].sort())];
    expect(mixed.headline).toBe(alone.headline);
    expect(mixed.causes).toEqual([['misconfiguration null logged'], ['unknown']]);
    expect(mixed.otherWarnings.map(({ message }) => message)).toEqual(
      alone.otherWarnings.map(({ message }) => message),
    );
    expect(JSON.stringify(mixed.incidents[1])).not.toContain('certificate');
  });

  it('is one incident with the TLS errors of a peer', async () => {
    const probe = (second: number): string =>
      zapLine(second, 'warn', 'prober detected unhealthy status', { 'remote-peer-id': 'b2', error: EXPIRED });
    const { incidents } = await summarize(repeat((second) => [probe(second), reject(second + 1)]));
    expect(incidents).toMatchObject([
      {
        causes: [
          {
            kind: 'misconfiguration',
            evidence: [{ text: expect.stringContaining('expired at 2026-05-01 09:58:00') }],
          },
        ],
      },
    ]);
  });
});

describe('a gossip key', () => {
  it.each([
    [UNENCRYPTED, 'Missing gossip key on 10.0.0.7'],
    [
      'failed to receive: Remote state is encrypted and encryption is not configured from=10.0.0.7:5001',
      'Missing gossip key on elm',
    ],
    [
      'Decrypt packet failed: No installed keys could decrypt the message from=[fd00::7]:8301',
      'Gossip key mismatch with fd00::7',
    ],
    [
      'Failed to join 10.0.0.7:8301: No installed keys could decrypt the message',
      'Gossip key mismatch with 10.0.0.7',
    ],
    [
      'Push/Pull with fir failed: remote error: Encryption is configured but remote state is not encrypted',
      'Gossip key mismatch',
    ],
  ])('is blamed on the end that the line names: %s', async (error, title) => {
    const { incidents } = await summarize(repeat((second) => gossip(second, error)));
    expect(incidents).toMatchObject([{ causes: [{ kind: 'misconfiguration', certainty: 'logged', title }] }]);
  });

  it('explains why a server that never joined has no leader', async () => {
    const noLeader = (second: number): string =>
      hclog(second, 'agent: Coordinate update error: error="No cluster leader"');
    const { headline, incidents } = await summarize(
      repeat((second) => [gossip(5 * second, UNENCRYPTED), noLeader(5 * second + 1)]),
    );
    expect(incidents).toHaveLength(1);
    expect(headline).toMatch(/found no leader.*, probably because of a missing gossip key on 10\.0\.0\.7$/);
  });

  it('does not explain the failed elections of a server that knows its peers', async () => {
    const { headline } = await summarize(
      repeat((second) => [
        campaign(second, '10.0.0.1:4647'),
        refuse(second, '10.0.0.2:4647'),
        hclog(second + 1, `nomad: memberlist: ${UNENCRYPTED}`),
      ]),
    );
    expect(headline).toMatch(/found no leader.*, for an unknown reason$/);
  });

  it('keeps its cause, but not the host, in a redacted trace', async () => {
    const { out } = await folder.imported(
      folder.write('log', repeat((second) => gossip(second, UNENCRYPTED)).join('\n')),
    );
    const redacted = folder.exportedFile(out, 'ndjson', { redact: true });
    const [incident] = await loadIncidents((await folder.imported(redacted)).out);
    expect(incident?.causes[0]?.title).toMatch(/^Missing gossip key on #/);
    expect(folder.exported(out, 'ndjson', { redact: true })).not.toContain('10.0.0.7');
  });
});

describe('a peer at a loopback address', () => {
  const isAccused = async (
    self: string,
    listed: string,
    dialled = listed,
    before: string[] = [],
  ): Promise<boolean> => {
    const { incidents } = await summarize(
      before,
      repeat((second) => [campaign(second, self), refuse(second, listed, dialled)]),
    );
    expect(incidents).not.toEqual([]);
    return incidents.some(({ causes }) => causes.some(({ kind }) => kind === 'misconfiguration'));
  };

  it.each([
    ['10.0.0.1:4647', '127.0.0.1:4647', undefined],
    ['10.0.0.1:4647', '0.0.0.0:4647', undefined],
    ['[fd00::1]:4647', 'localhost:4647', '[::1]:4647'],
    ['10.0.0.1:4647', 'fir.test:4647', '127.0.1.1:4647'],
    ['elm.test:4647', '127.0.0.1:4647', undefined],
  ])('is a misconfiguration for a node at %s: %s', async (self, listed, dialled) => {
    expect(await isAccused(self, listed, dialled)).toBe(true);
  });

  it.each([
    ['127.0.0.1:4647', '127.0.0.2:4647', undefined],
    ['localhost:4647', '127.0.0.1:4657', undefined],
    ['elm.test:4647', 'fir.test:4647', '127.0.0.2:4647'],
    ['127.0.0.1:4647', '10.0.0.2:4647', undefined],
  ])('is none for a node at %s: %s', async (self, listed, dialled) => {
    expect(await isAccused(self, listed, dialled)).toBe(false);
  });

  it('is none if the peer has answered on another port of the same machine', async () => {
    const answered = `${stamp(1)} [INFO]  nomad.raft: pipelining replication: peer="{Voter fir 127.0.0.1:4657}"`;
    expect(await isAccused('10.0.0.1:4647', '127.0.0.1:4657', undefined, [answered])).toBe(false);
  });

  it('is found in an excerpt of etcd by the address of another peer, and is not taken for down', async () => {
    const probe = (second: number, peer: string, error: string): string =>
      zapLine(second, 'warn', 'prober detected unhealthy status', { 'remote-peer-id': peer, error });
    const { incidents } = await summarize(
      probe(1, 'c3', 'dial tcp 10.0.0.3:2380: connect: connection refused'),
      repeat((second) => probe(second, 'b2', 'dial tcp 127.0.0.1:2380: connect: connection refused'), 200),
    );
    expect(incidents.at(-1)).toMatchObject({
      faults: [],
      causes: [{ title: 'Wrong advertised address for b2', certainty: 'likely' }],
    });
  });
});

it.each<[string, (text: string) => string]>([
  ['a byte order mark and CRLF', (text) => `\uFEFF${text.replaceAll('\n', '\r\n')}`],
  ['trailing blanks', (text) => text.replaceAll('\n', ' \t\n')],
  ['no-break spaces', (text) => text.replaceAll(' ', '\u00A0')],
])('names the same causes in a log with %s', async (_name, save) => {
  for (const lines of [
    repeat(reject),
    repeat((second) => gossip(second, UNENCRYPTED)),
    repeat((second) => [campaign(second, '10.0.0.1:4647'), refuse(second, '127.0.0.1:4647')]),
  ])
    expect((await summarize(save(lines.join('\n')))).headline).toBe((await summarize(lines)).headline);
});
