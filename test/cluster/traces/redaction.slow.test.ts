/** Plants markers in the texts that a user supplies and in the credentials of logs, and searches every output for them. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { listExportableTables } from '../../../src-main/exchange/csv/csv-format.ts';
import { EXPORT_FORMATS } from '../../../src-main/formats/model/exchange-formats.ts';
import { REPORT_FORMATS } from '../../../src-main/formats/model/report-formats.ts';
import { applyBookmarkChange } from '../../../src-main/trace/bookmarks.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { missingTools, skipIfMissing } from '../../runner/missing.ts';
import { callCli } from '../../support/call-cli.ts';
import { freePort } from '../../unit/node/free-port.ts';
import { ExchangeFolder, FRESH_ID } from '../../unit/exchange/exchange-helpers.ts';
import { findMarkers } from '../../unit/exchange/redaction-markers.ts';
import { PLANTED_LOGS } from '../../unit/server-logs/planted-credentials.ts';
import { HOSTS, STORIES } from '../../unit/server-logs/story-logs.ts';
import { report } from '../../unit/report/report-helpers.ts';
import { ScenarioFolder } from '../harness/scenario-folder.ts';

const scenarios = new ScenarioFolder();
const folder = new ExchangeFolder();
afterAll(() => [scenarios, folder].forEach((one) => one.remove()));

/** Returns the text of a file, with embedded images and the compressed parts of a replay page decoded. */
function decode(text: string): string {
  return text.replaceAll(/(?<=base64,|id="replay-(\w+)">)[\w+/=]+/g, (data, part) => {
    const bytes = Buffer.from(data, 'base64');
    if (part === undefined) return bytes.toString('latin1');
    return part === 'trace' || part === 'contents' ? gunzipSync(bytes).toString('latin1') : '';
  });
}

/** Returns the markers in each output that has any. */
async function findLeaks(trace: string, redact = true): Promise<Record<string, string[]>> {
  const outputs = new Map([['qlab', readFileSync(await folder.copied(trace, { redact }), 'latin1')]]);
  for (const format of EXPORT_FORMATS)
    if (format !== 'qlab' && format !== 'csv')
      outputs.set(format, folder.exported(trace, format, { redact }));
  for (const table of listExportableTables())
    outputs.set(`csv of ${table}`, folder.exported(trace, 'csv', { redact, table }));
  for (const format of REPORT_FORMATS) {
    const title = redact ? 'zqxjrenamed' : 'Renamed';
    const { text, ...summary } = await report(folder, trace, { format, redact, title });
    outputs.set(format, decode(text) + JSON.stringify(summary));
  }
  const found = [...outputs].map(([name, text]) => [name, findMarkers(text)] as const);
  return Object.fromEntries(found.filter(([, markers]) => markers.length > 0));
}

/** @param planted The texts that the trace must contain, without the marker's prefix. */
async function expectNoLeak(trace: string, planted: string): Promise<void> {
  const database = openDatabase(trace);
  const place = { id: FRESH_ID, atNs: 5, event: null, fromNs: null, toNs: null };
  const texts = { title: 'The log of zqxjbookmark', note: 'zqxjnote', createdAt: '2026-01-02T03:04:05.000Z' };
  applyBookmarkChange(database, { kind: 'add', bookmark: { ...place, ...texts } });
  database.exec(`UPDATE run SET profile = 'zqxjprofile'`);
  database.close();
  const stored = findMarkers(folder.exported(trace, 'ndjson')).map((marker) => marker.slice(4));
  expect(stored).toEqual(expect.arrayContaining(`bookmark note profile ${planted}`.split(' ')));
  expect(await findLeaks(trace)).toEqual({});
}

async function importFolder(files: Record<string, string>): Promise<string> {
  const root = folder.file('zqxjfolder');
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(root, name)), { recursive: true });
    writeFileSync(path.join(root, name), text);
  }
  return (await folder.imported(root)).out;
}

const HEAD =
  'format: quorum-lab/scenario\nversion: 1\ntitle: zqxjtitle\ndescription: zqxjdescription # zqxjcomment\n';

const HISTORY = [
  ['0 :invoke :write', '["zqxjkey" "zqxjvalue"]'],
  ['0 :ok :write', '["zqxjkey" "zqxjvalue"]'],
  ['1 :invoke :read', '["zqxjkey" nil]'],
  ['1 :ok :read', '["zqxjkey" "zqxjread"]'],
  ['1 :invoke :zqxjcall', '["zqxjkey" {:zqxjfield [:zqxjkeyword]}]'],
  ['1 :info :zqxjcall', 'nil, :error [:zqxjerror "zqxjdetail"], :node "zqxjada"'],
  [':nemesis :info :kill-zqxjservice', '["zqxjada"]'],
  [':nemesis :info :start-partition', '[:isolated {"zqxjbob" #{"zqxjstranger"}}]'],
  [
    ':nemesis :info :start-zqxjfault',
    'nil, :fault "zqxjid", :parameters {:zqxjfield 1, :reason "zqxjreason", :mode "zqxjmode"}',
  ],
  [':nemesis :info :stop-zqxjfault', 'nil, :fault "zqxjid"'],
  [':nemesis :info :start-clock', 'nil, :parameters {:inferred true, :zqxjfield 1, :reason "zqxjreason"}'],
  [':zqxjnemesis :invoke :zqxjaction', '"zqxjtarget"'],
]
  .map(([head, value], at) => {
    const [process, type, f] = head.split(' ');
    const time = BigInt(Date.UTC(2026, 4, 1, 10, 0, 30 + at)) * 1_000_000n;
    return `{:process ${process}, :type ${type}, :f ${f}, :value ${value}, :time ${time}}\n`;
  })
  .join('');

/** Returns the logs of two of three servers, with marked names, versions and errors. */
function writeLogs({ lines }, name = (host) => `zqxj${host}`): Record<string, string> {
  const mark = (text: string): string =>
    text
      .replaceAll(/\b(?:ada|bob|eve)\b/g, name)
      .replaceAll('3.5.9', 'zqxjversion')
      .replaceAll('EOF', 'zqxjerror');
  const logs = HOSTS.slice(0, 2).map((host) => [
    `zqxjfile${host}.log`,
    lines(host, 0)
      .map(({ text }) => mark(text))
      .join('\n'),
  ]);
  return { ...Object.fromEntries(logs), 'zqxjskipped.log': 'zqxjline\n' };
}

describe('no redacted output has a text that the user supplied', () => {
  it('in a scenario', async () => {
    const text = `${HEAD}bug: stale-read
cluster: { nodes: 3, profile: raft-paper, awaitLeader: false, options: { electionTimeoutMs: { min: 600000, max: 600000 } } }
steps:
  - campaign: n1
  - { when: n1 is leader, put: { key: zqxjkey, value: zqxjvalue } }
  - say: zqxjcaption
  - { partition: { isolate: n1 }, as: zqxjfault }
  - campaign: n2
  - { when: n2 is leader, cas: { key: zqxjkey, from: zqxjvalue, to: zqxjnew, node: n2 } }
  - get: { key: zqxjkey, read: read-index, node: n1 }
  - heal: zqxjfault
  - get: { key: zqxjkey, node: n2, value: zqxjexpected }
  - end: run`;
    await scenarios.run(scenarios.write('zqxjscenario.yaml', text), ['--engine', 'simulation'], 'scenario');
    await expectNoLeak(scenarios.trace('scenario'), 'title description key value new caption fault expected');
  });

  it('in a program', async () => {
    const program = path.join(scenarios.path, 'zqxjprogram.mts');
    copyFileSync(path.join(import.meta.dirname, '../harness/marked-program.ts'), program);
    const fields = 'format: quorum-lab/fields\nversion: 1\nfields: { term: zqxjepoch, success: zqxjflag }';
    const text = `${HEAD}cluster: { nodes: 2, profile: workshop, awaitLeader: false }
steps:
  - put: { key: zqxjkey, value: zqxjvalue, node: n1 }
  - get: { key: zqxjkey, node: n2 }
  - end: run`;
    const flags = ['--fields', scenarios.write('fields.yaml', fields), '--bin', process.execPath, program];
    await scenarios.run(scenarios.write('program.yaml', text), [...flags, 'zqxj', 'zqxjepoch'], 'program');
    await expectNoLeak(
      scenarios.trace('program'),
      'program stderr output receiver type body entryn error read flag',
    );
  });

  it('in a history with the logs of etcd', async () => {
    const trace = await importFolder({ 'history.edn': HISTORY, ...writeLogs(STORIES[0]) });
    await expectNoLeak(
      trace,
      'key value read call error service fault id reason nemesis action ada eve version fileada',
    );
  });

  it('in the logs of Consul', async () => {
    const logs = writeLogs(STORIES[1], (host) => `zqxj${host}.zqxjdomain.test`);
    await expectNoLeak(await importFolder(logs), 'ada eve fileada skipped folder');
  });

  it('in a trace of CCF', async () => {
    const state = {
      node_id: 'zqxjnode',
      current_view: 2,
      last_idx: 0,
      commit_idx: 0,
      leadership_state: 'Leader',
    };
    const text = JSON.stringify({ h_ts: '1', tag: 'raft_trace', msg: { function: 'become_leader', state } });
    await expectNoLeak((await folder.imported(folder.write('zqxjfile', text))).out, 'file');
  });
});

it.each(Object.entries(PLANTED_LOGS))('no output has a credential from a log of %s', async (_, lines) => {
  const { out } = await folder.imported(folder.write('log', `${lines.join('\n')}\n`));
  expect(folder.exported(out, 'ndjson')).toContain('***');
  expect(await findLeaks(out, false)).toEqual({});
});

const SECRET_VARIABLES = {
  ETCD_USER: 'root:zqxjuser',
  ETCD_ENCRYPTION_KEY: 'zqxjkey==',
  ETCD_LICENCE: 'zqxjone zqxjtwo',
  ETCD_BACKUP: '{"id": "zqxjid", "path": "c:\\zqxjpath"}',
  ETCD_SIGNER: '-----BEGIN KEY-----\nzqxjbody\n# zqxjcomment\nerror zqxjfailed\n-----END KEY-----',
  ETCD_DSN: 'host=zqxjhost sslkey=zqxjssl',
  ETCD_PIN: "'zqxjquoted'",
  'ETCD_s3.access': 'zqxjlower',
  ETCD_ROOT_PASSWORD: '"zqxjopen',
  ETCD_INITIAL_CLUSTER_TOKEN: 'zqxjtoken',
};

it.for(['capnslog', 'zap'])(
  'no output has a variable of a real etcd that logs with %s',
  async (logger, context) => {
    skipIfMissing(context, missingTools({ etcd: 'etcd-server' }));
    const [client, peer] = [await freePort(), await freePort()].map((port) => `http://127.0.0.1:${port}`);
    const flags = `--logger=${logger} --listen-client-urls=${client} --advertise-client-urls=${client} --listen-peer-urls=${peer}`;
    const etcd = spawn('etcd', [...flags.split(' '), '--data-dir', folder.file('data')], {
      env: { PATH: process.env['PATH'], ...SECRET_VARIABLES },
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    onTestFinished(() => void etcd.kill('SIGKILL'));
    let log = '';
    etcd.stderr.on('data', (chunk) => (log += chunk).includes('elected leader') && etcd.kill('SIGKILL'));
    await once(etcd, 'close');
    expect(findMarkers(log)).toEqual(findMarkers(Object.values(SECRET_VARIABLES).join(' ')));

    const file = folder.write('log', log);
    for (const flags of [[], ['--json']]) {
      const { stdout, stderr } = await callCli('diagnose', file, ...flags);
      expect(stdout, stderr).toContain('environment variable');
      expect(findMarkers(stdout + stderr)).toEqual([]);
    }
    const { out } = await folder.imported(file);
    expect(findMarkers(readFileSync(out, 'latin1'))).toEqual([]);
    expect(await findLeaks(out, false)).toEqual({});
  },
);
