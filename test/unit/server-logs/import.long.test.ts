import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, it } from 'vitest';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { importTrace } from '../../../src-main/exchange/import.ts';
import type { ImportOptions, ImportOutcome } from '../../../src-main/exchange/exchange-messages.ts';
import { getLogIndexIfRecorded } from '../../../src-main/trace/model/state/state.ts';
import { ExchangeFolder, FRESH_ID, withTrace } from '../exchange/exchange-helpers.ts';
import { etcdLog, type LogWriter } from './written-logs.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

function imported(...texts: string[]): Promise<ImportOutcome & { out: string }> {
  const [file = '', ...more] = texts.map((text) => folder.write('log', text));
  return importedFiles(file, ...more);
}

async function importedFiles(file: string, ...more: string[]): Promise<ImportOutcome & { out: string }> {
  const out = folder.file('qlab');
  const asked: ImportOptions = {
    file,
    more: more.map((other) => ({ file: other })),
    format: 'auto',
    out,
    part: `${out}.part`,
    force: false,
    freshId: FRESH_ID,
    labVersion: '0.0.0',
    now: '2026-05-02T00:00:00.000Z',
  };
  return { ...(await importTrace(asked, () => undefined)), out };
}

const leadersIn = (file: string): string[] =>
  withTrace(file, (trace) => trace.query('elections', {}).elections).map(
    ({ leader, term }) => `${leader} ${term}`,
  );

const sentencesIn = (file: string, ...kinds: string[]): string[] =>
  withTrace(file, (trace) =>
    trace.query('events', {
      fromNs: 0,
      toNs: Number.MAX_SAFE_INTEGER,
      limit: 1_000,
      filter: { kinds: kinds as never[] },
    }),
  ).events.map(({ text }) => text);

const LED = ['ada 2', 'bob 3', 'eve 4'];
const ada: LogWriter = { name: 'ada' };
const bob: LogWriter = { name: 'bob', zone: '-0500', aheadMs: 3_000 };
const eve: LogWriter = { name: 'eve', zone: '+0530' };

describe('the logs of etcd members', () => {
  it('are merged into one run, across three time zones and with one clock 3 s ahead', async () => {
    const { out, notes } = await imported(...[ada, bob, eve].map(etcdLog));
    expect(leadersIn(out)).toEqual(LED);
    expect(notes).toEqual([expect.stringMatching(/^The clock of bob was 3\.0 s ahead \(± \d ms\)\.$/)]);
  });

  it.each([
    ['ada', [bob, eve]],
    ['bob', [ada, eve]],
    ['eve', [ada, bob]],
  ])(
    'give all leaders in order without the log of %s, and note that it is missing',
    async (missing, writers) => {
      const { out, notes } = await imported(...writers.map(etcdLog));
      expect(leadersIn(out)).toEqual(LED);
      expect(notes?.[0]).toBe(
        `No log was provided for ${missing}. Its state was inferred from the other logs.`,
      );
    },
  );

  it('show when a leader crashed, why elections started, and whose disk was slow', async () => {
    const { out } = await imported(...[ada, bob, eve].map(etcdLog));
    expect(sentencesIn(out, 'process-exited')).toEqual([
      'ada probably crashed: its log stops with no shutdown message (inferred)',
    ]);
    expect(sentencesIn(out, 'complaint')).toEqual(['bob reports 2 slow disk writes, at worst 2.25 s']);
    expect(sentencesIn(out, 'role')).toContain(
      'bob becomes candidate in term 3: it did not hear from a leader in time',
    );
  });

  it('show pre-votes before an election, each after its request', async () => {
    const line = (at: string, msg: string): string =>
      `${JSON.stringify({ ts: `2026-05-01T10:01:${at}Z`, msg })}\n`;
    const asks = [
      line('40.000', 'e3 became pre-candidate at term 3'),
      line('40.000', 'e3 received MsgPreVoteResp from e3 at term 3'),
      line('40.000', 'e3 [logterm: 3, index: 9] sent MsgPreVote request to b2 at term 3'),
      line('40.000', 'e3 received MsgPreVoteResp from b2 at term 3'),
    ];
    // By the voter's clock, its line comes after the candidate received the reply.
    const promise = line(
      '40.001',
      'b2 [logterm: 3, index: 9, vote: b2] cast MsgPreVote for e3 [logterm: 3, index: 9] at term 3',
    );
    const { out } = await imported(asks.join(''), promise);
    expect(sentencesIn(out, 'deliver', 'tally')).toEqual([
      expect.stringMatching(/ counts its own pre-vote in term 4: 1 of 2 needed$/),
      expect.stringMatching(/ receives PreVote \(term 4\) from \w+$/),
      expect.stringMatching(/ receives PreVoteReply \(term 4\) from \w+$/),
      expect.stringMatching(/ counts \w+'s pre-vote in term 4: 2 of 2 needed$/),
    ]);
  });

  it('may be rotated or given twice', async () => {
    const lines = etcdLog(ada).split(/(?<=\n)/);
    const parts = [lines.slice(20).join(''), lines.slice(0, 20).join('')];
    const whole = await imported(...[ada, bob, eve].map(etcdLog));
    const again = await imported(...parts, etcdLog(bob), etcdLog(bob), etcdLog(eve));
    expect(again.events).toBe(whole.events);
    expect(leadersIn(again.out)).toEqual(LED);
  });

  it('may all use etcd’s default member name', async () => {
    const { out } = await imported(
      ...[ada, bob, eve].map((writer) =>
        etcdLog(writer)
          .replaceAll(/"(?:ada|bob|eve)"/g, '"default"')
          .replaceAll(/(?:ada|bob|eve)=/g, 'default='),
      ),
    );
    expect(withTrace(out, (trace) => trace.query('info', {})).nodes).toHaveLength(3);
    expect(new Set(leadersIn(out).map((one) => one.split(' ')[0])).size).toBe(3);
  });

  it('may be compressed', async () => {
    const packed = folder.file('log.gz');
    writeFileSync(packed, gzipSync(etcdLog(ada)));
    const whole = await imported(...[ada, bob].map(etcdLog));
    const { events, out } = await importedFiles(packed, folder.write('log', etcdLog(bob)));
    expect(events).toBe(whole.events);
    expect(readdirSync(folder.path).filter((name) => name.startsWith(`${basename(out)}.part`))).toEqual([]);
  });

  it('reveal a gap in one log, because other servers replied to that server', async () => {
    const lines = etcdLog(bob).split(/(?<=\n)/);
    const { out, notes, gaps } = await imported(
      etcdLog(ada),
      lines.filter((line) => !line.includes('for a1')).join(''),
      etcdLog(eve),
    );
    expect(notes?.join()).toContain('The log of bob is missing lines between 2026-05-01 10:00:');
    expect(gaps).toBe(1);
    expect(leadersIn(out)).toEqual(LED);
  });

  it('violate no rule, and leave unknown what they do not record', async () => {
    const { out } = await imported(...[ada, bob, eve].map(etcdLog));
    const { rules, linearizability } = await checkTrace(out);
    const verdicts = Object.fromEntries(rules.map(({ id, verdict }) => [id, verdict]));
    expect(verdicts).toMatchObject({ 'election-safety': 'holds', 'log-matching': 'unknown' });
    expect(Object.values(verdicts)).not.toContain('violated');
    expect(linearizability.verdict).toBe('unknown');
    const { nodes } = withTrace(out, (trace) => trace.query('stateAt', { atNs: 50e9 }));
    expect(nodes.map((node) => getLogIndexIfRecorded(node, 'commit'))).toEqual([null, null, null]);
  });

  it('do not reveal server names in a redacted export', async () => {
    const { out } = await imported(...[ada, bob].map(etcdLog));
    const texts = [
      folder.exported(out, 'ndjson', { redact: true }),
      folder.exported(out, 'perfetto', { redact: true }),
      ...['event', 'message', 'election', 'run', 'bookmark'].map((table) =>
        folder.exported(out, 'csv', { redact: true, table }),
      ),
    ];
    for (const text of texts) expect(text).not.toMatch(/\b(?:ada|bob|eve)\b/);
    const again = await folder.imported(folder.write('ndjson', texts[0] ?? ''));
    expect(leadersIn(again.out)).toEqual(['n1 2', 'n2 3', 'n3 4']);
  });

  it('are preferred to the log of another system that has fewer elections', async () => {
    const consul =
      '2026-05-01T10:00:03.250Z [INFO]  agent.server.raft: entering follower state: follower="Node at 10.0.0.4:8300 [Follower]" leader=\n';
    const { out, notes } = await imported(consul, etcdLog(ada));
    expect(leadersIn(out)).toEqual(LED);
    expect(notes?.[0]).toMatch(/^The run shows etcd .* It leaves out Consul /);
  });
});

describe('the logs of servers that use hashicorp/raft', () => {
  const line = (atMs: number, message: string, fields: object = {}): string =>
    `${JSON.stringify({ '@level': 'info', '@message': message, '@module': 'nomad.raft', '@timestamp': new Date(Date.UTC(2026, 4, 1) + atMs).toISOString(), ...fields })}\n`;
  const servers = ['x1', 'x2', 'x3']
    .map((id, at) => `{Suffrage:Voter ID:${id} Address:10.0.0.${at + 1}:4647}`)
    .join(' ');
  const begins = line(0, 'initial configuration', { index: 1, servers: `[${servers}]` });

  it('are attributed to their servers, in JSON, from the peers that they mention', async () => {
    const leader = [
      begins,
      line(1_000, 'heartbeat timeout reached, starting election', { 'last-leader-id': '' }),
      line(1_000, 'entering candidate state', { node: {}, term: 2 }),
      line(1_004, 'election won', { term: 2, tally: 2 }),
      line(1_004, 'entering leader state', { leader: {} }),
      line(1_005, 'added peer, starting replication', { peer: 'x1' }),
      line(1_005, 'added peer, starting replication', { peer: 'x3' }),
    ];
    const next = [
      begins,
      line(9_000, 'heartbeat timeout reached, starting election', { 'last-leader-id': 'x2' }),
      line(9_000, 'entering candidate state', { node: {}, term: 3 }),
      line(9_004, 'election won', { term: 3, tally: 2 }),
      line(9_004, 'entering leader state', { leader: {} }),
      line(9_005, 'added peer, starting replication', { peer: 'x1' }),
      line(9_005, 'added peer, starting replication', { peer: 'x2' }),
    ];
    const { out } = await imported(leader.join(''), next.join(''), begins);
    expect(withTrace(out, (trace) => trace.query('info', {})).nodes).toHaveLength(3);
    expect(leadersIn(out).map((one) => one.split(' ')[1])).toEqual(['2', '3']);
    // A leader name that a server only heard about does not add a server.
    const heard = line(1_010, 'New leader elected', { payload: 'alpha' });
    const named = await imported(leader.join(''), next.join(''), begins + heard);
    expect(withTrace(named.out, (trace) => trace.query('info', {})).nodes).toHaveLength(3);
    // A leader can be inferred without its own log.
    const without = await imported(next.join(''), begins);
    expect(leadersIn(without.out)).toEqual(['x2 2', expect.stringMatching(/ 3$/)]);
  });

  /** Returns the lines in which members join. A server logs its own join first. */
  const joins = (name: string, atMs = 20): string => {
    const names = ['ada', 'bob', 'eve'];
    const others = names.filter((one) => one !== name);
    return [name, ...others]
      .map((one) => {
        const addr = { IP: `10.0.0.${names.indexOf(one) + 1}`, Port: 4647 };
        return (
          line(atMs, `serf: EventMemberJoin: ${one}.global ${addr.IP}`) +
          line(atMs + 1, 'adding server', { '@module': 'nomad', name: `${one}.global`, addr })
        );
      })
      .join('');
  };

  it('may start with unrelated lines, and name their own server as the first to join', async () => {
    const leads = [
      line(1_000, 'entering candidate state', { node: {}, term: 2 }),
      line(1_004, 'entering leader state', { leader: {} }),
      line(9_000, 'entering follower state', { follower: {}, 'leader-id': '' }),
    ].join('');
    const { out, notes } = await imported(
      line(-40, 'setting up raft bolt store') + begins + joins('ada') + leads,
      line(-30, 'setting up raft bolt store') + begins + joins('bob'),
    );
    expect(leadersIn(out)).toEqual(['ada 2']);
    expect(notes?.filter((note) => !note.includes('clock'))).toEqual([
      expect.stringMatching(/^No log was provided for eve/),
    ]);
    expect(sentencesIn(out, 'process-exited')).toEqual([]);
  });

  it('use the start time from a server’s own log, even if others mentioned the server earlier', async () => {
    const { out } = await imported(
      begins +
        joins('ada') +
        line(1_000, 'entering candidate state', { node: {}, term: 2 }) +
        line(1_004, 'entering leader state', { leader: {} }) +
        line(1_005, 'added peer, starting replication', { peer: 'x2' }) +
        line(1_010, 'pipelining replication', { peer: { Suffrage: 0, ID: 'x2', Address: '10.0.0.2:4647' } }),
      line(20_000, 'initial configuration', { index: 1, servers: `[${servers}]` }) + joins('bob', 20_020),
    );
    const started = withTrace(out, (trace) =>
      trace.query('events', { fromNs: 15e9, toNs: 30e9, limit: 100, filter: { kinds: ['node-started'] } }),
    );
    expect(started.events.map(({ event }) => event.source)).toEqual(['bob']);
  });

  it('infer no clock offset from an isolated candidate or a second-hand report about a later term', async () => {
    const elected = (atMs: number, term: number): string =>
      line(atMs, 'entering candidate state', { node: {}, term }) +
      line(atMs + 4, 'entering leader state', { leader: {} });
    const follows = (atMs: number, leader: string): string =>
      line(atMs, 'entering follower state', { follower: {}, 'leader-id': leader });
    const { out, notes } = await imported(
      // The log of the later winner is read first.
      begins + joins('ada') + elected(20_000, 4),
      begins + joins('bob') + elected(9_000, 3) + follows(20_010, ''),
      begins +
        joins('eve') +
        elected(1_000, 2) +
        follows(9_500, '') +
        line(9_600, 'New leader elected', { payload: 'bob' }) +
        line(10_000, 'entering candidate state', { node: {}, term: 3 }) +
        follows(10_500, ''),
    );
    expect(leadersIn(out)).toEqual(['eve 2', 'bob 3', 'ada 4']);
    expect(notes?.filter((note) => /was changed|ahead|behind/.test(note))).toEqual([]);
  });

  describe('explain why a leader was replaced:', () => {
    const elected = (atMs: number, term: number): string =>
      line(atMs, 'entering candidate state', { node: {}, term }) +
      line(atMs + 4, 'entering leader state', { leader: {} });
    const withLastWords = async (...said: string[]) => {
      const { out } = await imported(
        begins + joins('ada') + elected(1_000, 2) + said.join(''),
        begins + joins('bob') + elected(9_000, 3),
        begins + joins('eve'),
      );
      const { nodes } = withTrace(out, (trace) => trace.query('stateAt', { atNs: 30e9 }));
      expect(nodes.filter(({ role }) => role === 'leader').map(({ id }) => id)).toEqual(['bob']);
      return sentencesIn(out, 'role').filter((text) => text.startsWith('ada becomes follower'));
    };
    const follows = line(60_000, 'entering follower state', { follower: {} });

    it('it stalled: its log is silent, and it did not notice losing the others', async () => {
      expect(await withLastWords(follows)).toEqual([
        'ada becomes follower in term 2: it stalled and logged nothing until 2026-05-01 00:01:00 UTC (inferred)',
      ]);
    });

    it('it was partitioned: it kept running, and lost contact with the others', async () => {
      const alone = line(10_500, 'failed to contact quorum of nodes, stepping down');
      expect(await withLastWords(alone, line(10_501, 'entering follower state', { follower: {} }))).toEqual([
        'ada becomes follower in term 2: it did not hear from a quorum before its lease expired',
      ]);
    });

    it('the reason is unknown: its log ends', async () => {
      expect(await withLastWords()).toEqual([
        'ada becomes follower in term 2: another leader was elected while its log was silent (inferred)',
      ]);
    });
  });

  it('keep a crashed server down until its own log shows the restart', async () => {
    const elected = (atMs: number, term: number): string =>
      line(atMs, 'entering candidate state', { node: {}, term }) +
      line(atMs + 4, 'entering leader state', { leader: {} });
    const { out } = await imported(
      begins +
        joins('ada') +
        elected(1_000, 2) +
        line(30_000, 'initial configuration', { servers: `[${servers}]` }),
      begins +
        joins('bob') +
        line(8_999, 'heartbeat timeout reached, starting election', { 'last-leader-id': 'x1' }) +
        elected(9_000, 3) +
        line(9_010, 'pipelining replication', { peer: { ID: 'x1', Address: '10.0.0.1:4647' } }),
    );
    expect(sentencesIn(out, 'node-started').filter((text) => text.startsWith('ada'))).toHaveLength(2);
  });

  it('show no crash before a log that begins with a slow start', async () => {
    const follows = line(-9_000, 'heartbeat timeout reached, starting election', { 'last-leader-id': 'x1' });
    const { out } = await imported(
      line(-900, 'expecting 3 servers') + line(-400, 'setting up') + begins + joins('ada'),
      follows + line(-8_999, 'entering candidate state', { node: {}, term: 3 }) + joins('bob'),
    );
    expect(sentencesIn(out, 'process-exited')).toEqual([]);
  });

  it.each(['received signal "interrupt"', 'Got signal to exit: signal=terminated', 'requesting shutdown'])(
    'show a stop, not a crash, after "%s", even if no line marks the next start',
    async (shutdown) => {
      const run = (day: number): string =>
        ['raft: Node at 10.0.0.1:4647 [Follower] entering Follower state', shutdown]
          .map((text, second) => `2026/05/0${day} 10:00:0${second} [INFO] ${text}\n`)
          .join('');
      const { out } = await imported(run(1) + run(2));
      expect(sentencesIn(out, 'process-exited')).toEqual(
        Array(2).fill(expect.stringContaining('has stopped')),
      );
    },
  );

  it('are matched to members by domain name if they hold only warnings', async () => {
    const warn = (text: string): string => `2026-05-01T10:00:00.000Z [WARN]  storage.raft: ${text}\n`;
    const logs = folder.file('logs');
    mkdirSync(logs);
    const lost = ['db2a', 'db3a'].map((host) =>
      warn(`failed to contact: server-id=${host}.example.test time=3s`),
    );
    writeFileSync(
      join(logs, 'db1.log'),
      lost.join('') + warn('failed to contact quorum of nodes, stepping down'),
    );
    writeFileSync(
      join(logs, 'db2.log'),
      warn('heartbeat timeout reached, starting election: last-leader=db1a.example.test:8201'),
    );
    const { out } = await importedFiles(logs);
    expect(withTrace(out, (trace) => trace.query('info', {})).nodes).toEqual(['db1', 'db2', 'db3a']);
  });

  it('let you step through crashes and restarts as through faults', async () => {
    const { out } = await imported(
      begins + joins('ada') + line(30_000, 'initial configuration', { index: 1, servers: `[${servers}]` }),
      begins + joins('bob'),
    );
    const met = withTrace(out, (trace) => {
      const next = (atNs: number) => trace.query('step', { atNs, direction: 'next', kind: 'fault' });
      const crash = next(0);
      return [crash, crash !== null && 'atNs' in crash ? next(crash.atNs) : null];
    });
    expect(met.map((step) => (step !== null && 'text' in step ? step.text : null))).toEqual([
      'Fault s1 starts: crash of ada (inferred)',
      expect.stringMatching(/^ada /),
    ]);
  });

  it('show no crash when Vault recreates its Raft instance', async () => {
    const vault = line(-9_000, 'proxy environment') + line(-8_000, 'attempting to join') + begins;
    const again = line(30_000, 'initial configuration', { index: 1, servers: `[${servers}]` });
    const restarted =
      line(60_000, 'proxy environment') + line(69_000, 'initial configuration', { servers: '[]' });
    const sealed = line(50_000, 'vault is sealed');
    const { out } = await imported(
      vault + joins('ada') + line(20_000, 'vault is sealed') + again + restarted,
      vault + joins('bob') + again + sealed + restarted,
      vault + joins('eve') + again,
    );
    expect(sentencesIn(out, 'process-exited').toSorted()).toEqual([
      expect.stringMatching(/^ada probably crashed/),
      expect.stringMatching(/^bob has stopped/),
    ]);
    expect(sentencesIn(out, 'node-started')).toHaveLength(5);
  });

  it('correct a clock from the leader that a server followed before it started an election', async () => {
    const elected = (atMs: number, term: number): string =>
      line(atMs, 'entering candidate state', { node: {}, term }) +
      line(atMs + 4, 'entering leader state', { leader: {} });
    // The clock of bob is 3 s ahead, and there is no log for ada.
    const { out } = await imported(
      begins + joins('bob') + elected(12_000, 4),
      begins +
        joins('eve') +
        line(10_500, 'heartbeat timeout reached, starting election', { 'last-leader-id': 'x2' }) +
        elected(10_501, 5),
    );
    expect(leadersIn(out)).toEqual(['bob 4', 'eve 5']);
  });
});
