/** Diagnoses members that cannot start, join or serve, and healthy logs that resemble them. */
import { describe, expect, it } from 'vitest';
import { diagnose } from '../../servers/causes/diagnose.ts';
import { etcd, follower, hclog, stamp, start, vault } from '../server-logs/short-logs.ts';

const zap = (second: number, level: string, msg: string, fields = {}): string =>
  `${JSON.stringify({ level, ts: stamp(second), caller: 'etcdserver/server.go:1', msg, ...fields })}\n`;
const k3s = (second: number, message: string, level = 'info'): string =>
  `time="${stamp(second)}" level=${level} msg="${message}"\n`;
const tikv = (second: number, level: string, message: string): string =>
  `[2026/05/01 10:00:0${second}.000 +00:00] [${level}] [server.rs:1] ["${message}"]\n`;

function boot(
  second: number,
  { cluster = 'c1', voters = '161 178 195', host = '10.0.0.1', term = 2 } = {},
): string {
  return (
    zap(second, 'info', 'starting an etcd server', {
      name: 'ada',
      'etcd-version': '3.6.1',
      'initial-advertise-peer-urls': [`http://${host}:2380`],
    }) +
    zap(second, 'info', 'restarting local member', { 'local-member-id': 'a1', 'cluster-id': cluster }) +
    etcd([second, start('a1', term, term)], [second, `a1 switched to configuration voters=(${voters})`]) +
    zap(second, 'info', 'added member', {
      'added-peer-id': 'a1',
      'added-peer-peer-urls': ['http://10.0.0.1:2380'],
    })
  );
}
const follows = (second: number): string => etcd([second, 'raft.node: a1 elected leader b2 at term 2']);
const leads = (second: number): string =>
  etcd([second, 'a1 became candidate at term 2'], [second, 'a1 became leader at term 2']);
const RUNNING = boot(0) + follows(1);
const STOPPED = RUNNING + zap(100, 'info', 'received signal; shutting down', { signal: 'terminated' });
const FAILED = STOPPED + boot(110) + zap(110.1, 'fatal', 'an error that no table lists');
const ALONE = boot(0, { voters: '161' }) + leads(1);
const DAMAGED = `${zap(200, 'info', 'configuring peer listeners')}panic: page 7 already freed\n`;
const REMOVED = { error: 'the member has been permanently removed from the cluster' };
const NOT_LISTED =
  'Failed to test etcd connection: this server is a not a member of the etcd cluster. Found [ada-1=https://10.0.0.1:2380], expect: ';

const founds = (second: number): string => boot(second, { voters: '161', term: 0 }) + leads(second + 1);
const lacksVote = (second: number, more = ''): string =>
  vault(
    [0, `initial configuration: index=1 servers="[{Suffrage:Voter ID:bob Address:10.0.0.2:8201}${more}]"`],
    [0, follower(1)],
    [second, 'heartbeat timeout reached, not part of a stable configuration or a non-voter'],
  );

const unseals = (second: number): string =>
  vault(
    [
      second,
      'initial configuration: index=1 servers="[{Suffrage:Voter ID:ada Address:10.0.0.1:8201} {Suffrage:Voter ID:bob Address:10.0.0.2:8201}]"',
    ],
    [second, follower(1)],
  );
const begins = (second: number): string => hclog('core', [second, 'proxy environment']);
const VAULT = begins(0) + unseals(1);
const SEAL = hclog('core', [100, 'marked as sealed'], [101, 'vault is sealed']);
const SHUTDOWN = `==> Vault shutdown triggered\n${SEAL}`;

/** A log, the first cause of each incident with whether the run recovered, and a part of the headline. */
const CASES: Readonly<Record<string, readonly [log: string, answer: string, headline?: string]>> = {
  'any fatal error during a start': [FAILED, 'failed-start logged: no', 'ada failed to start'],
  'a second start that works': [FAILED + boot(120) + follows(121), 'failed-start logged: yes'],
  'a fatal error after the start': [RUNNING + zap(2, 'fatal', 'an error'), 'restart logged: unknown'],
  'a panic at an unknown time after the start': [`${RUNNING}panic: an error\n`, 'restart logged: unknown'],
  'a full disk during a start': [
    boot(0) + zap(0.1, 'fatal', 'write: no space left on device'),
    'out-of-space logged: no',
  ],
  'a port in use': [
    hclog('agent.server', [0, 'shutting down server']) +
      hclog('agent', [0, 'Error starting agent: error="bind: address already in use"']),
    'failed-start logged: no',
    'found its port in use',
  ],
  'an address that the machine lacks': [
    zap(0, 'fatal', 'discovery failed', { error: 'bind: cannot assign requested address' }),
    'address-changed logged: no',
  ],
  'one fatal line of TiKV': [
    tikv(0, 'FATAL', 'failed to create kv engine: Corruption: bad block'),
    'damaged-data logged: no',
  ],
  'one full store of TiKV': [
    tikv(0, 'WARN', 'disk usage Normal->AlmostFull'),
    'out-of-space logged: unknown',
    'almost full disk',
  ],
  'a SIGHUP that stops TiKV': [
    tikv(0, 'INFO', 'Welcome to TiKV') + tikv(9, 'INFO', 'receive signal 1, stopping server...'),
    'restart logged: unknown',
  ],
  'a corruption alarm': [
    RUNNING + zap(50, 'warn', 'alarm raised', { alarm: 'CORRUPT', from: '0' }),
    'damaged-data logged: unknown',
    'refused writes',
  ],
  'a removal': [
    RUNNING + zap(50, 'warn', 'server error', REMOVED),
    'removed-member logged: no',
    'ada was removed',
  ],
  'a start after a removal': [
    boot(0) + zap(0.2, 'warn', 'server error', REMOVED),
    'removed-member logged: no',
    'failed to start',
  ],
  'the removal of another follower': [
    RUNNING + zap(50, 'info', 'removed member', { 'removed-remote-peer-id': 'c3' }),
    ': null',
  ],
  'a new address': [boot(0, { host: '10.0.0.9' }) + follows(1), 'address-changed likely: unknown'],
  'a host name instead of the address': [boot(0, { host: 'localhost' }) + follows(1), ': null'],
  'a new address that the member list has too': [
    boot(0, { host: '10.0.0.9' }) +
      zap(0, 'info', 'updated member', {
        'updated-remote-peer-id': 'a1',
        'updated-remote-peer-urls': ['http://10.0.0.9:2380'],
      }),
    ': null',
  ],
  'a cluster of its own': [
    STOPPED + boot(110, { cluster: 'c2', voters: '161', term: 0 }) + leads(111),
    'restart logged, misconfiguration logged: no',
    'ada started a cluster of its own',
  ],
  'a cluster that always had one member': [boot(0, { voters: '161', term: 0 }) + leads(1), ': null'],
  'a cluster of its own with the same ID': [
    STOPPED + founds(110),
    'restart logged, misconfiguration logged: no',
    'of its own',
  ],
  'a new cluster that gets messages for another member': [
    founds(0) + zap(2, 'warn', 'rejected Raft message to mismatch member'),
    'misconfiguration logged: no',
    'of its own',
  ],
  'a cluster of its own that was left again': [
    STOPPED + founds(110) + zap(200, 'info', 'received signal; shutting down') + boot(210, { term: 0 }),
    'restart logged, misconfiguration logged, restart logged: unknown',
  ],
  'a cluster that grows from one member': [
    founds(0) + etcd([5, 'a1 switched to configuration voters=(161 178)']),
    ': null',
  ],
  'an empty data folder': [
    zap(0, 'fatal', 'discovery failed', { error: 'member a1 has already been bootstrapped' }),
    'damaged-data logged: no',
    'empty data folder',
  ],
  'a panic of BoltDB in an unknown program': [
    'panic: page 7 already freed\n',
    'damaged-data logged: unknown',
    'damaged data',
  ],
  'another panic in an unknown program': ['panic: the image is corrupt\n', ': null'],
  'a server that its configuration lacks': [
    lacksVote(2),
    'misconfiguration likely: unknown',
    'not in its own Raft configuration',
  ],
  'a listed non-voter': [lacksVote(2, ' {Suffrage:Nonvoter ID:ada Address:10.0.0.1:8201}'), ': null'],
  'a server that may have become a non-voter since its start': [lacksVote(600), ': null'],
  'a hash that differs from that of the quorum': [
    RUNNING +
      zap(50, 'error', 'Detected compaction hash mismatch', { 'peer-ids': 'c3', 'quorum-exist': true }),
    'damaged-data likely: unknown',
    'c3 had damaged data',
  ],
  'a new address in k3s': [
    k3s(0, `${NOT_LISTED}ada-1=10.0.0.9`),
    'address-changed logged: unknown',
    'node ada-1 ',
  ],
  'another name in k3s': [
    [0, 10, 20, 30].map((second) => k3s(second, `${NOT_LISTED}eve-1=10.0.0.1`)).join(''),
    'misconfiguration likely: unknown',
  ],
  'a failed join in k3s': [
    k3s(0, 'etcd cluster join failed: duplicate node name found', 'fatal'),
    'failed-start logged: no',
  ],
  'a short wait in k3s': [k3s(0, 'Waiting for etcd server to become available'), ': null'],
  'damaged data after the stop of the only node': [
    ALONE + zap(100, 'info', 'received signal; shutting down') + DAMAGED,
    'restart logged: no',
    'damaged data on ada',
  ],
  'damaged data after a power loss': [
    ALONE + DAMAGED,
    'restart likely, damaged-data logged: no',
    'failed to start, because it had damaged data',
  ],
  'one line of Nomad': [
    hclog('agent', [0, 'error starting agent: error="server setup failed: no folder"']),
    'failed-start logged: no',
  ],
  'one line of Vault': [hclog('core', [0, 'vault is sealed']), 'sealed logged: no'],
  'a seal': [VAULT + SEAL, 'sealed logged: no', 'ada was sealed'],
  'a seal and an unseal': [VAULT + SEAL + unseals(110), 'sealed logged: yes'],
  'the seal of a shutdown': [VAULT + SHUTDOWN, 'restart logged: unknown'],
  'a restart without the shutdown message': [
    VAULT + SEAL + begins(105) + unseals(106),
    'restart logged: yes',
  ],
  'a restart without an unseal': [
    VAULT + SHUTDOWN + begins(105) + hclog('core', [300, 'idle']),
    'restart logged, sealed likely: unknown',
  ],
  'a late unseal': [VAULT + SHUTDOWN + begins(105) + unseals(300), 'restart logged, sealed likely: yes'],
};

describe('the diagnosis of one member', () => {
  it.each(Object.entries(CASES))('is right for %s', async (_, [log, answer, headline = '']) => {
    const { summary } = (await diagnose({ ada: log }))!;
    const causes = summary.incidents.map(({ causes: [cause] }) => `${cause.kind} ${cause.certainty}`);
    expect(`${causes.join(', ')}: ${summary.recovered}`).toBe(answer);
    expect(summary.headline).toContain(headline);
  });

  it('says that etcd 3.6 may not log an alarm', async () => {
    expect((await diagnose({ ada: RUNNING }))?.summary.caveats.join()).toContain('etcdctl alarm list');
  });
});
