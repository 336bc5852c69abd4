import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { formatDiagnosis } from '../../../src-main/cli/traces/format-diagnosis.ts';
import { readDisplayNames, toDisplayNames } from '../../../src-main/trace/model/display-names.ts';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';
import { report } from '../report/report-helpers.ts';
import { candidate, etcd, follower, hclog, importLogs, leader, vault } from './short-logs.ts';
import { etcdLog, IDS } from './written-logs.ts';
import { fitName } from '../../../src-main/explain/wording/member-names.ts';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const LONG = 'production-eu-west-1-kubernetes.control-plane-3';
const NAMES: Record<string, string> = { ada: '東京', bob: LONG, eve: 'zürich' };
const NODES: Record<string, string> = { ada: 'n', bob: 'production-eu-west-1-kubernetes-', eve: 'z-rich' };
const NODE_ID = /(?<![\w\\])(?:n|z-rich|kubernetes-)(?![\w/%])/;

const rename = (text: string, names: Record<string, string>): string =>
  text.replace(/\b(?:ada|bob|eve)\b/g, (name) => names[name] ?? name);
async function importStory(names: Record<string, string>): Promise<string> {
  const logs = Object.keys(IDS).map((name, at) => [`file-${at}`, rename(etcdLog({ name }), names)]);
  return (await importLogs(folder, Object.fromEntries(logs))).out;
}
const readInfo = (file: string) => withTrace(file, (trace) => trace.query('info', {}));

describe('members whose names are not valid node ids', () => {
  let file: string;
  beforeAll(async () => {
    file = await importStory(NAMES);
  });

  it('get the same diagnosis as others, with names in sentences and ids in fields', async () => {
    const plain = await report(folder, await importStory({}), { sections: [] });
    const named = await report(folder, file, { sections: [] });
    const expected = JSON.stringify(plain.incidents, (field, value: unknown) => {
      if (field === 'sourceLines') return undefined;
      return typeof value === 'string' ? rename(value, value.includes(' ') ? NAMES : NODES) : value;
    });
    expect(named.incidents[0]?.lostLeader).toBe('n');
    expect(named.incidents).toMatchObject(JSON.parse(expected));
    expect(named.displayNames).toEqual({
      n: '東京',
      'production-eu-west-1-kubernetes-': LONG,
      'z-rich': 'zürich',
    });
    const screen = formatDiagnosis(named, readInfo(file), []);
    expect(new Set(screen.match(/prod[\w.-]*\w/g))).toEqual(new Set([LONG]));
    expect(screen).not.toMatch(NODE_ID);
  });

  it('have no node id in the results that views show', () => {
    const { options, durationNs } = readInfo(file);
    const whole = { fromNs: 0, toNs: durationNs + 1 };
    const results = withTrace(file, (trace) => [
      trace.query('events', { ...whole, limit: 1_000 }),
      trace.query('messages', { ...whole, limit: 1_000, heartbeats: true }),
      trace.query('stateAt', { atNs: durationNs }),
      trace.query('lanes', whole),
      ...(['elections', 'leaderless', 'outages', 'faults', 'keyMoments', 'bookmarks'] as const).map((name) =>
        trace.query(name, {}),
      ),
    ]);
    expect(JSON.stringify(results)).toMatch(NODE_ID);
    const lines = JSON.stringify(toDisplayNames(results, readDisplayNames(options)), null, 1).split('\n');
    expect(lines.filter((line) => NODE_ID.test(line))).toEqual([]);
  });

  it.each(['html', 'markdown'] as const)(
    'are named in a report in %s, unless it is redacted',
    async (format) => {
      const { text, images } = await report(folder, file, { format });
      expect(text).toContain('東京');
      expect(text + images.join()).not.toMatch(/z-rich(?![/%])/);
      expect(JSON.stringify(await report(folder, file, { format, redact: true }))).not.toMatch(
        /東京|rich\b|kubernetes/,
      );
    },
  );
});

describe('the display name of a member', () => {
  const leads = (id: string): string => etcd([0, `${id} became leader at term 2`]);
  const follows = (id: string): string => etcd([0, `${id} became follower at term 2`]);
  const called = (name: string): string =>
    `{"level":"info","ts":"2026-05-01T09:59:59Z","msg":"starting an etcd server","name":"${name}"}\n`;
  const anonymous = hclog('agent.server.raft', [0, 'failed to contact quorum of nodes, stepping down']);

  it.each<[string, Record<string, string>, Record<string, string>]>([
    ['is its id if there is one file', { crash: leads('8e9e05c5') }, { crash: '8e9e05c5' }],
    [
      'is that of its file if files tell members apart',
      { elm: leads('8e9e05c5'), etcd: follows('91bc3c39') },
      { elm: 'elm', etcd: '91bc3c39' },
    ],
    ['is not made up', { stdin: anonymous }, { stdin: '(unnamed)' }],
    ['is that of a numbered file as a last resort', { 'db-2': anonymous }, { 'db-2': 'db-2' }],
    [
      'is not the node id of another node',
      { a: called('db.1') + leads('8e9e05c5'), b: called('db-1') + follows('91bc3c39') },
      { 'db-1': 'db.1', 'db-1-2': 'db-1 (b)' },
    ],
    [
      'is the tag of a CockroachDB node',
      {
        cockroach:
          'F260501 10:00:00.000000 1 storage/pebble.go:1 ⋮ [n24] 1  disk stall detected: unable to sync\n',
      },
      { cockroach: 'n24' },
    ],
    [
      'is the name and id that its file contains',
      {
        'consul-server-1':
          hclog('agent.server.raft', [0, `${follower(1)} leader-id=server-2`]) +
          hclog('agent.server', [3, 'New leader elected: payload=server-2']),
        'consul-server-2': hclog('agent.server.raft', [1, candidate(2, 7)], [2, leader(2)]),
      },
      { 'consul-server-1': 'consul-server-1', 'consul-server-2': 'server-2' },
    ],
    [
      'is not a name in gossip that only resembles its file',
      {
        'consul-server-1':
          hclog('agent.server.raft', [0, follower(1)]) +
          hclog('agent.server', [3, 'New leader elected: payload=server-2']),
        'consul-server-21': hclog('agent.server.raft', [1, follower(21)]),
      },
      { 'consul-server-1': 'consul-server-1', 'consul-server-21': 'consul-server-21' },
    ],
  ])('%s', async (_, logs, displayNames) => {
    const { options } = readInfo((await importLogs(folder, logs)).out);
    expect(options).toHaveProperty('imported.displayNames', displayNames);
  });

  it.each([
    ['control-plane-node-#', 'cont…ode-1'],
    ['10.0.0.#:8201', '10.0.0.1:…'],
    ['ip-192-168-0-#.compute.internal', '…-0-1.com…'],
  ])('stays distinct when a picture shortens %s', (pattern, expected) => {
    const [name, other] = [pattern.replace('#', '1'), pattern.replace('#', '2')];
    expect(fitName(name, [name, other], (text) => text.length <= 10)).toBe(expected);
  });

  it('appears in a finding, whose events keep their ids', async () => {
    const logs = {
      köln: vault([0, candidate(1, 7)], [1, leader(1)]),
      zürich: vault([2, candidate(2, 7)], [3, leader(2)]),
    };
    const { rules } = await checkTrace((await importLogs(folder, logs)).out);
    const [finding] = rules.flatMap(({ findings }) => findings);
    expect(finding?.text).toMatch(/köln.*zürich|zürich.*köln/);
    expect(finding?.evidence.map(({ id }) => id.split('/')[0])).toEqual(['k-ln', 'z-rich']);
  });

  it('does not replace a role or log text that equals its node id', () => {
    const event = { kind: 'role', source: 'leader', to: 'leader', error: 'leader' };
    expect(toDisplayNames(event, new Map([['leader', 'a1']]))).toEqual({ ...event, source: 'a1' });
  });

  it('is ignored in a trace if it is unprintable or means another node', () => {
    const displayNames = { a: 'x\ny', b: 'a', c: 7, d: 'lab', e: 'é', f: 'é' };
    expect([...readDisplayNames({ imported: { displayNames } })]).toEqual([['e', 'é']]);
  });
});
