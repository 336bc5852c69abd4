/** Runs the safety checks of the remedies in bash, on small files and with a fake etcdctl and systemctl. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { ETCD_REMEDIES } from '../../../src-main/explain/remedies/etcd-remedies.ts';
import type { RemedyId } from '../../../src-main/formats/model/diagnosis.ts';
import { FAKE_SYSTEMCTL } from '../../servers/remedies/member-settings.ts';

/** The first file starts etcd. `@` stands for the folder of the files. */
type Files = Readonly<Record<string, string>>;

const MEMBERS = ['a', 'b', 'c'].map(
  (name) => `${name}1, started, ${name}, http://${name}:2, http://${name}:1, false`,
);
const CLUSTER = 'c=http://c:2,a=http://a:2,b=http://b:2';
/** Each of these lacks only the cluster state. */
const FLAGS = `--name=c --data-dir=@/data --initial-advertise-peer-urls=http://c:2 --initial-cluster=${CLUSTER}`;
const YAML = `name: c\ndata-dir: @/data\ninitial-advertise-peer-urls: http://c:2\ninitial-cluster: ${CLUSTER}\n`;
const ENV = `ETCD_NAME=c\nETCD_DATA_DIR=@/data\nETCD_INITIAL_ADVERTISE_PEER_URLS=http://c:2\nETCD_INITIAL_CLUSTER="${CLUSTER}"\n`;
const FLAG = '--initial-cluster-state=existing';
const KEY = 'initial-cluster-state: existing';
const VARIABLE = 'ETCD_INITIAL_CLUSTER_STATE=existing';

const script = (rest: string): Files => ({ 'start.sh': `set -eu\nexec etcd ${FLAGS} ${rest}` });
const unit = (rest: string): Files => ({
  'etcd.service': `[Service]\nExecStart=/usr/bin/etcd ${FLAGS} ${rest}`,
});
const config = (rest: string): Files => ({
  'start.sh': 'etcd --config-file @/conf',
  conf: `---\n${YAML}${rest}`,
});
const environment = (rest: string): Files => ({
  'etcd.service':
    '[Service]\nEnvironment=ARGS= ETCD_NAME=%H\nEnvironmentFile=-@/%p\nEnvironmentFile=-@/none\nExecStart=/usr/bin/etcd $ARGS',
  etcd: ENV + rest,
  conf: YAML,
});
const pod = (rest: string, volume = '@/data'): string =>
  `spec:\n  containers:\n  - command:\n    - etcd\n${FLAGS.replace(/ ?(\S+)/g, '    - $1\n')}    ${rest}\n    name: etcd\n  volumes:\n  - hostPath:\n      path: ${volume}`;
const without = (tool: string): string => `command() { [ "$2" != ${tool} ]; }`;

/** Returns the output of the command, which ends with `OK` if it succeeds. */
function run(command: string, files: Files = {}, id: RemedyId = 'etcd-damaged-data'): string {
  const cwd = mkdtempSync(path.join(tmpdir(), 'guards-'));
  try {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true });
      writeFileSync(path.join(cwd, name), `${text.replaceAll('@', cwd)}\n`);
    }
    const [first = ''] = Object.keys(files);
    const input = [
      'exec 2>&1',
      ...ETCD_REMEDIES[id].steps.slice(0, 2).map((step) => step.command),
      FAKE_SYSTEMCTL,
      `members='${MEMBERS.join('\n')}'; etcdctl() { echo "$members"; }`,
      `ENDPOINT=a OWN_URL=c NAME=c PEER_URL=http://c:2 DATA_DIR='${cwd}/data/'`,
      `STARTED_BY=${first.endsWith('.service') ? '' : './'}${first}`,
      `${command} && echo OK`,
    ].join('\n');
    const { stdout } = spawnSync('bash', {
      cwd,
      input,
      encoding: 'utf8',
      env: { PATH: process.env['PATH'] },
    });
    return stdout.replaceAll(cwd, '@').trim();
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

/** Expects exactly one refusal, which says what to do next. */
function expectStop(output: string, reason: string): void {
  expect(output).toContain(reason);
  expect(output.slice(output.indexOf('STOP'))).toMatch(/^STOP: .+\nNext: \w.+$/);
}

describe.skipIf(process.platform === 'win32')('the check before a start', () => {
  it.each<[string, Files]>([
    ['a quoted flag', script(`\\\n  -initial-cluster-state 'existing' >>log 2>&1 & # note (old)`)],
    ['the last of two flags', script(`--initial-cluster-state new ${FLAG} --force-new-cluster=false`)],
    ['an exported variable', { 'start.sh': `export ${VARIABLE}\netcd ${FLAGS}` }],
    ['a unit with a comment and CRLF', unit(`\\\r\n# --force-new-cluster \\\r\n ${FLAG}\r`)],
    ['an environment file', environment(`${VARIABLE}\r\n#ETCD_CONFIG_FILE=@/conf`)],
    ['a configuration file', config(`initial-cluster-state: 'existing' # new\r\nwal-dir:\ndiscovery: ""`)],
    ['a manifest', { 'etcd.yaml': pod(`- "${FLAG}" # note`) }],
  ])('accepts %s', (_, files) => {
    expect(run('can_start', files)).toBe('OK');
  });

  it.each<[string, Files, string]>([
    ['a flag in a comment', script(`# ${FLAG}`), `lacks ${FLAG}`],
    ['an overridden flag', script(`${FLAG} --initial-cluster-state new`), `lacks ${FLAG}`],
    ['a list of one member', script(`${FLAG} --initial-cluster c=http://c:2`), 'lacks --initial-cluster=a='],
    ['a forced cluster', script(`--force-new-cluster ${FLAG}`), 'lacks --force-new-cluster=false'],
    ['a missing backslash', unit(`\n ${FLAG}`), `lacks ${FLAG}`],
    ['a drop-in', unit(`${FLAG}\n[Service]\nExecStart=\nExecStart=etcd ${FLAGS}`), `lacks ${FLAG}`],
    ['the wrong section', unit(`\n[Install]\nEnvironment=${VARIABLE}`), `lacks ${FLAG}`],
    [
      'lines that systemd ignores',
      environment(`#${VARIABLE}\nexport ${VARIABLE}`),
      `@/etcd lacks ${VARIABLE}`,
    ],
    [
      'a variable beside a file',
      environment(`${VARIABLE}\nARGS="--config-file @/conf"`),
      `@/conf lacks ${KEY}`,
    ],
    [
      'a file that a variable names',
      environment(`${VARIABLE}\nETCD_CONFIG_FILE=@/conf`),
      `@/conf lacks ${KEY}`,
    ],
    ['an overridden key', config(`${KEY}\n"initial-cluster-state": new`), `lacks ${KEY}`],
    ['keys that etcd ignores', config(`# ${KEY}\nother:\n  ${KEY}\n---\n${KEY}`), `lacks ${KEY}`],
    ['the first node of kubeadm', { 'etcd.yaml': pod(`# - ${FLAG}`) }, `lacks ${FLAG}`],
    ['an active manifest', { 'manifests/etcd.yaml': pod(`- ${FLAG}`) }, 'the kubelet can still start'],
    ['another data folder', script(`${FLAG} --data-dir @/other`), "data-dir is '@/other'"],
    ['an unnamed WAL folder', config(`${KEY}\nwal-dir: @/wal`), "wal-dir is '@/wal'"],
  ])('refuses %s', (_, files, reason) => {
    expectStop(run('can_start', files), reason);
  });

  it.each<[string, Files]>([
    ['an environment file alone', { env: ENV + VARIABLE }],
    ['a configuration file alone', { 'conf.yml': YAML + KEY }],
    ['a missing configuration file', script(`${FLAG} --config-file @/none`)],
    ['a container', { 'start.sh': `docker run etcd ${FLAGS} ${FLAG}` }],
    ['a comment that ends the command', script(`\\\n# --debug \\\n ${FLAG}`)],
    ['a script with CRLF', script(`\\\r\n ${FLAG}`)],
    ['a second command', script(`; echo ${FLAG}`)],
    ['unknown arguments', script(`${FLAG} $MORE`)],
    ['a flag that is also a variable', environment(`${VARIABLE}\nARGS=${FLAG}`)],
    ['discovery', script(`${FLAG} --discovery-srv example.test`)],
    ['a volume at another path', { 'etcd.yaml': pod(`- ${FLAG}`, '@/restored') }],
  ])('names the page of the vendor for %s', (_, files) => {
    expect(run('can_start', files)).toMatch(/^STOP: could not check .*\nNext: .*Runtime reconfiguration.*$/);
  });

  it('refuses a unit that systemd has not reloaded', () => {
    expectStop(run(`${FAKE_SYSTEMCTL.replace('=no', '=yes')}; can_start`, unit(FLAG)), 'daemon-reload');
  });

  it('asks for the new address wherever the old one appears', () => {
    const files = script('--listen-client-urls http://c:1,http://cc:1 --listen-peer-urls http://0.0.0.0:2');
    expect(run('PEER_URL=http://d:2; show_changes', files, 'etcd-changed-address').split('\n')).toEqual([
      'Set in ./start.sh (flags):',
      '--listen-client-urls=http://d:1,http://cc:1',
      '--initial-advertise-peer-urls=http://d:2',
      'OK',
    ]);
  });
});

describe.skipIf(process.platform === 'win32')('the other checks', () => {
  it.each<[string, string, RemedyId?]>([
    ['could not check without etcdctl', `${without('etcdctl')}; is_full`, 'etcd-full-database'],
    ['could not check the alarm list', 'etcdctl() { false; }; is_full', 'etcd-full-database'],
    ['could not check the alarm list', 'etcdctl() { false; }; has_space'],
    ['could not check the member list', 'etcdctl() { false; }; is_broken'],
    ['could not check without flock', `${without('flock')}; is_stopped`],
    ['could not check that etcd is stopped', 'flock() { return 66; }; is_stopped'],
    ['could not check without etcdutl', `${without('etcdutl')}; no_own_writes`],
    ['could not check the database file', 'etcdutl() { false; }; no_own_writes'],
    ['still active', 'etcdctl() { echo alarm:NOSPACE; }; no_alarm', 'etcd-full-database'],
    ['one faulty voter', 'members=${members%false}true; others_agree'],
    ['two or more other voters', 'members=${members/false/true}; others_agree'],
    ['stop it at once', 'etcdctl() { grep "^${2/a/}" <<<"$members"; }; has_joined'],
  ])('say "%s" for: %s', (reason, command, id = 'etcd-damaged-data') => {
    expectStop(run(command, { 'data/member/snap/db': '' }, id), reason);
  });

  it('accept a missing data folder', () => {
    expect(run('is_stopped && no_own_writes && is_empty')).toBe('OK');
  });
});
