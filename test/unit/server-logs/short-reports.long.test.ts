/** The few lines of a bug report must give at least what grep shows. */
import { describe, expect, it } from 'vitest';
import { formatDiagnosis } from '../../../src-main/cli/traces/format-diagnosis.ts';
import { diagnose } from '../../servers/causes/diagnose.ts';
import { KEPT_RUNS, readRuns } from '../../servers/causes/stored-runs.ts';
import { zapLine } from './zap-lines.ts';

const hclog = (second, text) => `2026-05-01T10:00:${second}.000Z ${text}`;

async function read(...lines) {
  const { summary, info } = await diagnose({ elm: lines.flat().join('\n') });
  const causes = summary.incidents.flatMap((incident) => incident.causes.map(({ kind }) => kind));
  return { ...summary, causes, screen: formatDiagnosis(summary, info, []).replace(/\s+/g, ' ') };
}

it('shows the values and fields that a pattern lacks', async () => {
  const { screen } = await read(
    zapLine(0, 'error', 'widget 7 is loose', { path: '/srv/widgets' }),
    [1, 2].map((n) => zapLine(n, 'warn', `lease ${n} is late`, { by: '4s' })),
  );
  expect(screen).toContain('1× widget 7 is loose path=/srv/widgets');
  expect(screen).toMatch(/2× lease ‹n› is late .* Example: lease 1 is late by=4s/);
});

it.each(['" retry=2s', '"', ''])('keeps an error with unescaped quotes that ends in %j', async (end) => {
  const error = 'Get "https://oak.test": name not in certificate';
  const { otherWarnings } = await read(hclog(10, `[WARN]  storage.raft: no luck: error="${error}${end}`));
  expect(otherWarnings[0].message).toBe(`no luck: ${error}`);
});

it('does not take a field of the message for the host of the server', async () => {
  const { unreadLines, otherWarnings } = await read(
    hclog(10, '[INFO]  storage.raft: compacting logs'),
    hclog(11, '[WARN]  audit: slow sink: host=oak.test'),
  );
  expect(unreadLines).toEqual([]);
  expect(otherWarnings[0].members).toHaveLength(1);
});

it.each([
  ['go.etcd.io/etcd/server/v3/etcdserver.openBackend()', /^etcd node/, ['damaged-data']],
  ['github.com/hashicorp/consul/agent/consul.NewServer()', /^Consul node/, ['damaged-data']],
  ['go.etcd.io/etcd/client/v3.New()', /^elm crashed/, ['damaged-data']],
])('finds the program of a lone panic from the frame %s', async (frame, headline, causes) => {
  const found = await read(
    'panic: page 7 already freed',
    '',
    'goroutine 1 [running]:',
    'go.etcd.io/bbolt.Open()',
    frame,
  );
  expect(found.headline).toMatch(headline);
  expect(found.causes).toEqual(causes);
});

it.each([
  ['continues', [], []],
  ['starts again', [zapLine(40, 'info', 'starting an etcd server', { name: 'elm' })], ['restart']],
])('attributes a panic by whether the server %s', async (_, later, causes) => {
  const found = await read(
    zapLine(0, 'info', 'starting an etcd server', { name: 'elm' }),
    zapLine(0, 'info', 'newRaft a1 [peers: [a1], term: 3, commit: 9, applied: 9, lastindex: 9, lastterm: 3]'),
    zapLine(1, 'info', 'a1 became leader at term 4'),
    zapLine(30, 'info', 'compacted'),
    'panic: the basket is empty',
    later,
    zapLine(60, 'info', 'compacted'),
  );
  expect(found.causes).toEqual(causes);
  expect(found.screen).toContain('the basket is empty');
});

describe('in a journal', () => {
  const journal = (second, text, tag = 'vault[812]') => `May  1 10:00:${second} elm ${tag}: ${text}`;
  const own = (second, text, tag) => journal(second, hclog(second, text), tag);
  const LEADS = '[INFO]  storage.raft: entering leader state: leader="Node at 192.0.2.1:8201 [Leader]"';
  const seal = ['marked as sealed', 'vault is sealed'].map((text) => own(30, `[INFO]  core: ${text}`));

  it.each([
    ['vault[812]', false],
    ['vault[901]', true],
  ])('a failed start before a line of %s is a cause: %s', async (tag, isCause) => {
    const { causes, screen } = await read(
      own(10, LEADS),
      journal(20, 'Error initializing listener of type tcp: bind: address already in use', 'vault[900]'),
      own(40, '[INFO]  audit: rotated', tag),
    );
    expect(causes).toEqual(isCause ? ['failed-start'] : []);
    expect(screen).toContain('address already in use');
  });

  it('a core dump is a crash, and does not repeat the warning before it', async () => {
    const { causes, lineCounts } = await read(
      own(10, LEADS),
      own(11, '[WARN]  audit: slow sink'),
      journal(20, 'vault.service: Main process exited, code=dumped, status=11/SEGV', 'systemd[1]'),
    );
    expect([causes, lineCounts.other]).toEqual([['restart'], 1]);
  });

  it.each([
    ['vault', 'restart'],
    ['cron', 'sealed'],
  ])('a seal after the stop of %s has the cause %s', async (unit, kind) => {
    const { causes } = await read(
      own(10, LEADS),
      journal(30, `Stopping ${unit}.service - A service...`, 'systemd[1]'),
      seal,
    );
    expect(causes).toEqual([kind]);
  });

  it('a seal that the excerpt cuts short is no shutdown', async () => {
    expect((await read(own(10, LEADS), seal[0])).causes).toEqual(['sealed']);
  });

  it('an unseal ends the seal, also without the lines of Raft', async () => {
    const { incidents } = await read(seal, own(45, '[INFO]  core: vault is unsealed'));
    expect(incidents).toMatchObject([{ recovered: 'yes' }]);
  });

  it('buffered lines after a banner are those of one server', async () => {
    const lines = [
      '==> Vault server configuration:',
      '   Storage: raft',
      hclog(10, '[WARN]  storage.raft: no luck'),
      '  | try again',
      hclog(11, '[WARN]  storage.raft: no luck'),
      hclog(12, LEADS),
    ];
    const { nodes } = await diagnose({ elm: lines.map((text) => journal(20, text)).join('\n') });
    expect(nodes).toHaveLength(1);
  });
});

it('lists a failure in a line that has no format', async () => {
  const { headline, screen } = await read(zapLine(0, 'info', 'compacted'), ' * error in hook: denied');
  expect(headline).toMatch(/but 1 line mentions a failure$/);
  expect(screen).toContain('error in hook: denied');
});

it.each([
  ['listen tcp [::1]:8300: bind: cannot assign requested address', 'failed-start'],
  ['listen tcp 192.0.2.1:8300: bind: cannot assign requested address', 'address-changed'],
  ['failed to load any existing snapshots', 'failed-start'],
])('names only the cause that "%s" states', async (error, kind) => {
  const { causes } = await read(
    hclog(10, `[ERROR] agent: Error starting agent: error="Failed to start Consul server: ${error}"`),
  );
  expect(causes).toEqual([kind]);
});

describe('filtered logs of Consul', () => {
  const enters = (second, role, fields = 'node=') =>
    hclog(second, `[INFO]  agent.server.raft: entering ${role} state: ${fields}`);

  it('do not count a candidacy as failed if the next one came much later than a retry', async () => {
    const { incidents } = await read(
      [10, 19, 21, 23, 25, 27].map((second) => enters(second, 'candidate', `term=${second}`)),
    );
    const failed = incidents[0].claims.find(({ type }) => type === 'failed-elections');
    expect(failed.fromNs).toBeGreaterThanOrEqual(9e9);
  });

  it('show a successor that only gossip names', async () => {
    const announce = (second, name) =>
      hclog(second, `[INFO]  agent.server: New leader elected: payload=${name}`);
    const { outcome } = await read(
      enters(10, 'leader'),
      announce(10, 'elm'),
      enters(20, 'follower'),
      announce(23, 'oak'),
    );
    expect(outcome).toContain('oak is the last leader');
  });
});

describe('real logs', () => {
  const runs = readRuns(KEPT_RUNS);
  const grep = (ending, pattern, members = ['alpha', 'beta', 'gamma']) => {
    const { logs } = runs.find(({ name }) => name.endsWith(ending));
    return members.flatMap((member) => logs[member].split('\n').filter((line) => pattern.test(line)));
  };

  it('that were merged by time do not give one member the warnings of the others', async () => {
    const { otherWarnings } = await read(grep('changed-address', /^\d/).sort());
    expect(otherWarnings.find(({ message }) => message.includes('refused')).members).toEqual([]);
  });

  it('have the count of all peers in a headline that names none', async () => {
    const lines = grep('wrong-token', /"msg":"request .*cluster ID mismatch/, ['alpha']);
    expect((await read(lines)).headline.replace(',', '')).toContain(`${lines.length} cluster ID mismatches`);
  });

  it('date a step-down by the higher term, if a filter removed its own line', async () => {
    const { incidents } = await read(grep('seal-leader', /term|vote/i, ['alpha']));
    expect(incidents[0].row.when).toBe('04:22:23');
  });

  it('do not let a leader replace itself under the address by which an isolated follower knows it', async () => {
    const cut = (member) =>
      grep('consul-1.7-json-disruptive-member', /T10:36:(1[6-9]|2[0-6])/, [member]).join('\n');
    const { summary } = await diagnose({ alpha: cut('alpha'), beta: cut('beta') });
    expect(summary.incidents.map(({ kind }) => kind)).not.toContain('leader-lost');
  });

  it('show the stop before a failed start', async () => {
    const { summary } = await diagnose(runs.find(({ name }) => name.endsWith('damaged-wal')).logs);
    expect(summary.incidents[0].row.what).toMatch(/^\w+ was stopped\. Later, \w+ failed to start/);
  });
});
