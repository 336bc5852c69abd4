/** Reads from the logs how a cluster was set up: Vault's timers, and the distribution that runs etcd. */
import { describe, expect, it } from 'vitest';
import { redactImportDescription } from '../../../src-main/exchange/redaction/redact-annotations.ts';
import type { Redactor } from '../../../src-main/formats/events/field-schema.ts';
import { isEtcdManaged, readEtcdDistribution } from '../../../src-main/formats/model/import-summary.ts';
import { diagnose } from '../../servers/causes/diagnose.ts';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';
import { follower, importLogs, stamp, vault } from './short-logs.ts';

describe('the settings of Vault', () => {
  const config = (rest: string): string =>
    `&raft.Config{ElectionTimeout:6000000000, MaxAppendEntries:64, TrailingLogs:0x2800, SnapshotThreshold:0x2000, LeaderLeaseTimeout:1000000000, LocalID:"ada"${rest}}`;
  const text = (rest: string): string =>
    vault([0, `creating Raft: config=${JSON.stringify(config(rest))}`], [1, follower(1)]);
  const json = (rest: string): string =>
    `${JSON.stringify({ '@level': 'info', '@message': 'creating Raft', '@module': 'storage.raft', '@timestamp': stamp(0), config: config(rest) })}\n`;

  it.for([
    ['text', text(', PreVoteDisabled:false'), true],
    ['JSON', json(', PreVoteDisabled:true'), false],
    ['a version that does not state PreVote', text(''), undefined],
  ] as const)('follow from the lease, in %s', async ([, ada, preVote], { onTestFinished }) => {
    const folder = new ExchangeFolder();
    onTestFinished(() => folder.remove());
    const { events } = withTrace((await importLogs(folder, { ada })).out, (trace) =>
      trace.query('events', { fromNs: 0, toNs: 1e9, limit: 1, filter: { kinds: ['run-started'] } }),
    );
    expect(events[0]?.event).toHaveProperty('logs.0.settings', [
      {
        atNs: 0,
        electionTimeoutMs: 2_000,
        heartbeatMs: 200,
        preVote,
        maxEntriesPerMessage: 64,
        snapshotEveryEntries: 8_192,
        snapshotKeepEntries: 10_240,
      },
    ]);
  });
});

describe('the distribution that runs etcd', () => {
  const zap = (level: string, msg: string, fields = {}): string =>
    `${JSON.stringify({ level, ts: stamp(0), caller: 'embed/etcd.go:1', msg, ...fields })}\n`;
  const fails = zap('fatal', 'failed to read WAL', { error: 'walpb: crc mismatch' });
  const withCertificate = (folder: string): string =>
    zap('info', 'starting with peer TLS', { 'tls-info': `cert = ${folder}/peer.crt` }) + fails;

  it.each([
    ['k3s', 'k3s', `May 01 10:00:00 ada k3s[7]: ${fails}`],
    ['rke2', 'RKE2', withCertificate('/var/lib/rancher/rke2/server/tls/etcd')],
    [
      'k0s',
      'k0s',
      `May 01 10:00:00 ada k0s[7]: time="2026-05-01 10:00:00" level=info msg=${JSON.stringify(fails.trim())} component=etcd\n`,
    ],
    ['talos', 'Talos', withCertificate('/system/secrets/etcd')],
    ['kubeadm', undefined, withCertificate('/etc/kubernetes/pki/etcd')],
    [undefined, undefined, withCertificate('/home/talos/k0s')],
  ])('is %s', async (distribution, vendor, ada) => {
    const { info, summary } = (await diagnose({ ada }))!;
    const { check, remedy } = summary.incidents[0]!.causes[0]!;
    expect(readEtcdDistribution(info.options)).toBe(distribution);
    expect(isEtcdManaged(info.options)).toBe(vendor !== undefined);
    expect(remedy ?? check).toContain(vendor ?? 'etcd-damaged-data');
  });

  it('is kept by redaction, unless it is an unknown name', () => {
    const imported = { isEtcdManaged: true, etcdDistribution: 'k0s' };
    expect(redactImportDescription(imported, {} as Redactor)).toEqual(imported);
    expect(redactImportDescription({ etcdDistribution: 'secret' }, {} as Redactor)).toEqual({});
  });
});
