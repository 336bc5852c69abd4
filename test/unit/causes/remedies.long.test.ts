/** Tests the rules that every remedy keeps, and which logs get one. The campaign `remedies` follows them. */
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { formatRemedies } from '../../../src-main/cli/traces/format-remedies.ts';
import { getNextCheck, SPECIFIC_CHECKS } from '../../../src-main/explain/causes/next-checks.ts';
import { ETCD_REMEDIES } from '../../../src-main/explain/remedies/etcd-remedies.ts';
import { listRemedies } from '../../../src-main/explain/remedies/list-remedies.ts';
import { CAUSE_KINDS } from '../../../src-main/formats/model/diagnosis.ts';
import { diagnose } from '../../servers/causes/diagnose.ts';
import { KEPT_RUNS, readRuns, type Logs } from '../../servers/causes/stored-runs.ts';
import { CASES } from '../../servers/remedies/cases.ts';
import { etcd, stamp, start } from '../server-logs/short-logs.ts';

describe.each(Object.entries(ETCD_REMEDIES))('the remedy %s', (id, remedy) => {
  const printed = formatRemedies([remedy]);
  const lines = printed.split('\n').map((line) => line.trim());

  it('has a campaign case', () => {
    expect(Object.values(CASES).map((one) => one.remedy)).toContain(id);
  });

  it('is printed in at most 30 lines, with each command and address on a line of its own', () => {
    expect(lines.length).toBeLessThanOrEqual(30);
    expect(printed).toContain('https://etcd.io/docs/');
    for (const { command, links = [] } of remedy.steps)
      for (const line of [...(command?.split('\n') ?? []), ...links.map(({ url }) => url)])
        expect(lines).toContain(line);
  });

  it('gives its warnings before the link to the procedure', () => {
    const [text] = lines.join(' ').split('https:');
    expect(text).toMatch(/right cluster.*Save a snapshot/);
    if (id === 'etcd-full-database') return expect(text).toContain('Compaction discards history');
    expect(text).toMatch(
      /revision is higher.*lack your keys.*member’s machine.*configuration file overrides/,
    );
    if (id !== 'etcd-changed-address')
      expect(text).toMatch(/never delete.*initial-cluster-state to existing/);
  });
});

it('asks for no change in what to check', () => {
  const families = ['etcd', 'hashicorp', 'cockroachdb', 'other'] as const;
  const checks = CAUSE_KINDS.flatMap((kind) => families.map((family) => getNextCheck(kind, family)));
  for (const check of [...checks, ...Object.values(SPECIFIC_CHECKS)]) {
    expect(check).not.toMatch(
      /(?:^|[.,] |then )(?:add|compact|defragment|delete|free|raise|reduce|remove|replace|restart)\b/i,
    );
  }
});

describe('the choice of a remedy', () => {
  const zap = (second: number, level: string, msg: string, fields = {}): string =>
    `${JSON.stringify({ level, ts: stamp(second), caller: 'etcdserver/server.go:1', msg, ...fields })}\n`;
  const begins = (second: number, folder = '/data'): string =>
    zap(second, 'info', 'starting an etcd server', {
      name: 'ada',
      'etcd-version': '3.5.16',
      'data-dir': folder,
    });
  const fails = (second: number): string =>
    zap(second, 'fatal', 'discovery failed', { error: 'walpb: crc mismatch' });
  const leads = (voters: string): string =>
    begins(0) +
    etcd(
      [0, start('a1', 1, 1)],
      [0, `a1 switched to configuration voters=(${voters})`],
      [1, 'a1 became candidate at term 2'],
      [1, 'a1 became leader at term 2'],
    ) +
    zap(100, 'info', 'received signal; shutting down');

  async function advise(logs: Logs): Promise<{ ids: string[]; checks: string }> {
    const { incidents } = (await diagnose(logs))!.summary;
    return {
      ids: listRemedies(incidents).map(({ id }) => id),
      checks: incidents.flatMap(({ causes }) => causes.map(({ check }) => check)).join(' '),
    };
  }

  it.each([
    ['etcd-3.4-json-quota', ['etcd-full-database']],
    ['etcd-3.4-text-changed-address', ['etcd-changed-address']],
    ['etcd-3.4-text-damaged-wal', ['etcd-damaged-data']],
    ['etcd-3.4-text-remove-leader', ['etcd-removed-member']],
    ['etcd-3.5-json-wrong-token', ['etcd-wrong-cluster']],
    ['etcd-3.4-text-kill-leader', []],
    ['consul-1.7-text-full-disk', []],
  ])('for %s is %j', async (run, ids) => {
    expect((await advise(readRuns(path.join(KEPT_RUNS, run))[0]!.logs)).ids).toEqual(ids);
  });

  it('saves the keys of a damaged member that then started a cluster of its own', async () => {
    const founds =
      zap(200, 'info', 'starting local member', { 'local-member-id': 'a1', 'cluster-id': 'c1' }) +
      etcd(
        [200, start('a1', 0, 0)],
        [200, 'a1 switched to configuration voters=(161)'],
        [201, 'a1 became leader at term 2'],
      ) +
      zap(202, 'warn', 'rejected Raft message to mismatch member');
    const ada = leads('161 178 195') + begins(110) + fails(111) + begins(200) + founds;
    expect((await advise({ ada })).ids).toEqual(['etcd-wrong-cluster']);
  });

  it('covers a former leader that fails to start after its successor was elected', async () => {
    const yields = etcd(
      [100.1, 'a1 became follower at term 3'],
      [100.2, 'raft.node: a1 elected leader b2 at term 3'],
    );
    const ada = leads('161 178 195') + yields + begins(100.4) + fails(100.5);
    expect((await advise({ ada })).ids).toEqual(['etcd-damaged-data']);
  });

  it.each([
    ['the only node', leads('161') + begins(200) + fails(201), 'Disaster recovery'],
    ['the data folder of RKE2', begins(0, '/var/lib/rancher/rke2/server/db/etcd') + fails(1), 'RKE2'],
    ['the journal of k3s', `May 01 10:00:01 ada k3s[7]: ${fails(1)}`, 'k3s'],
    [
      'a line of k3s',
      `time="${stamp(0)}" level=info msg="Starting k3s v1.30"\n${begins(0)}${fails(1)}`,
      'k3s',
    ],
    [
      'TiKV',
      '[2026/05/01 10:00:00.000 +00:00] [FATAL] [server.rs:1] ["Corruption: checksum mismatch"]\n',
      'TiDB',
    ],
  ])('is only the page of the vendor for %s', async (_, ada, page) => {
    expect(await advise({ ada })).toEqual({ ids: [], checks: expect.stringContaining(page) });
  });
});
