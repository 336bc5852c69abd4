/** Log lines with made-up credentials. Each credential is a marker that `findMarkers` finds. */

const HOUR = '2026-05-01T10:00';
const ERROR = 'Get "https://zqxjuser:zqxjurl@10.0.0.9:2379/health?token=zqxjquery": EOF';
const quote = JSON.stringify;
const hclog = (part) => [
  `${HOUR}:01.000Z [INFO]  ${part}.raft: entering follower state: follower="Node at 10.0.0.1:8300 [Follower]" leader=`,
  `${HOUR}:02.000Z [WARN]  ${part}: token cycle found: token=zqxjfield SecretID="zqxjtwo zqxjwords" error=${quote(ERROR)}`,
  `${HOUR}:03.000Z [ERROR] ${part}: failed to join: address="provider=aws secret_access_key=zqxjaws" jwt=zqxjjwt`,
  `${HOUR}:04.000Z [ERROR] ${part}.raft: failed to heartbeat to: peer=10.0.0.2:8300 error="dial: password=zqxjdial: connection refused"`,
];
const hclogJson = (part) => [
  quote({
    '@level': 'info',
    '@message': 'entering follower state',
    '@module': `${part}.raft`,
    '@timestamp': `${HOUR}:01.000Z`,
    follower: {},
    leader: '',
  }),
  quote({
    '@level': 'warn',
    '@message': 'request failed',
    '@module': part,
    '@timestamp': `${HOUR}:02.000Z`,
    token: 'zqxj"field',
    error: ERROR,
  }),
];
const zap = (second, level, msg, fields = {}) =>
  quote({ level, ts: `${HOUR}:0${second}.000Z`, caller: 'etcdserver/server.go:1', msg, ...fields });
const FOLLOWS = 'a1 became follower at term 2';

/** The lines of one server, for each system. */
export const PLANTED_LOGS = {
  etcd: [
    zap(0, 'info', 'Running: ', {
      args: ['etcd', '--discovery-password', 'zqxjflag', '--discovery-token=zqxjjoined'],
    }),
    zap(1, 'info', FOLLOWS),
    zap(2, 'warn', 'invalid auth token', { token: 'zqxjsimple.47' }),
    zap(3, 'warn', 'unrecognized environment variable', {
      'environment-variable': 'ETCD_ROOT_PASSWORD=zqxjenv zqxjspace',
    }),
    zap(4, 'warn', 'failed to log in', {
      password: 'zqxjtwo zqxjwords',
      request: 'auth_user_add:<name:"root" password:"zqxjproto" >',
    }),
    zap(5, 'warn', 'prober detected unhealthy status', { 'remote-peer-id': 'b2', error: ERROR }),
    zap(6, 'fatal', 'discovery failed', {
      error: ERROR,
      'discovery-url': 'https://discovery.etcd.io/zqxjdiscovery',
    }),
  ],
  'etcd 3.3': [
    `2026-05-01 10:00:01.000000 I | raft: ${FOLLOWS}`,
    '2026-05-01 10:00:02.000000 W | auth: invalid auth token: zqxjabcdefghijkl.47',
    '2026-05-01 10:00:03.000000 W | pkg/flags: unrecognized environment variable ETCD_ROOT_PASSWORD=zqxjenv',
    '2026-05-01 10:00:04.000000 C | auth: token zqxjabcdefghijkl.48 is already used',
  ],
  Consul: hclog('agent.server'),
  'Consul JSON': hclogJson('agent.server'),
  Nomad: hclog('nomad'),
  'Nomad JSON': hclogJson('nomad'),
  Vault: ['Unseal Key: zqxj/unseal+key=', 'Root Token: hvs.zqxjrootrootrootrootroot', ...hclog('storage')],
  'Vault JSON': hclogJson('storage'),
  k3s: [
    `May 01 10:00:01 ada k3s[7]: ${zap(1, 'info', FOLLOWS)}`,
    `May 01 10:00:02 ada k3s[7]: time="${HOUR}:02Z" level=fatal msg="starting kubernetes: K10${'0a'.repeat(32)}::server:zqxjnode is not valid for mysql://zqxjuser:zqxjsql@tcp(db:3306)/k3s"`,
  ],
  TiKV: [
    '[2026/05/01 10:00:01.000 +00:00] [INFO] [raft.rs:1] ["became follower at term 2"] [term=2] [raft_id=41] [region_id=40]',
    `[2026/05/01 10:00:02.000 +00:00] [WARN] [x.rs:1] ["backup failed"] [secret_access_key=zqxjaws] [err=${quote(ERROR)}]`,
  ],
  PD: [
    `[2026/05/01 10:00:01.000 +00:00] [INFO] [raft.go:706] ["${FOLLOWS}"]`,
    '[2026/05/01 10:00:02.000 +00:00] [WARN] [store.go:1] ["invalid auth token"] [token=zqxjsimple.47]',
  ],
  CockroachDB: [
    'I260501 10:00:01.000000 412 raft/raft.go:1 ⋮ [n1,s1,r7/1:‹/Table/1›] 60  1 became follower at term 2',
    'W260501 10:00:02.000000 412 jobs/registry.go:1 ⋮ [n1] 61  backup to ‹s3://b?AWS_SECRET_ACCESS_KEY=zqxjaws› failed for ‹postgres://zqxjuser:zqxjsql@db/x›',
  ],
  Dgraph: [
    'I0501 10:00:01.000000      19 log.go:34] 1 became follower at term 2',
    'W0501 10:00:02.000000      19 access.go:34] Unable to parse token: zqxj4711',
  ],
  Fabric: [
    '2026-05-01 10:00:01.000 UTC [orderer.consensus.etcdraft] becomeFollower -> INFO 02e 1 became follower at term 2 channel=a node=1',
    `2026-05-01 10:00:02.000 UTC [orderer.consensus.etcdraft] run -> ERRO 02f ${ERROR} channel=a node=1`,
  ],
  'Docker Swarm': [
    `time="${HOUR}:01Z" level=info msg="${FOLLOWS}" module=raft`,
    `time="${HOUR}:02Z" level=error msg="cannot join" join-token=zqxjswarm error=${quote(ERROR)} module=raft`,
  ],
  'rqlite and InfluxDB': [
    '[raft] 2026/05/01 10:00:01 [INFO] raft: Node at 10.0.0.1:4002 [Follower] entering Follower state (Leader: "")',
    `[raft] 2026/05/01 10:00:02 [ERR] raft: failed to join: ${ERROR}`,
  ],
  'raft-rs': [
    `${HOUR}:01.000Z INFO raft::raft: became follower at term 2, term: 2, raft_id: 1`,
    `${HOUR}:02.000Z WARN raft::raft: rejected, api_key: zqxj4711, raft_id: 1`,
  ],
};

/** The variables that etcd echoes, in both of its formats. Two of the values have line breaks. */
export const PLANTED_VARIABLES = [
  '2026-05-01 10:00:00.000100 I | pkg/flags: recognized and used environment variable ETCD_NAME=ada',
  '2026-05-01 10:00:00.000200 W | pkg/flags: unrecognized environment variable ETCD_USER=root:zqxjuser',
  String.raw`2026-05-01 10:00:00.000300 W | pkg/flags: unrecognized environment variable ETCD_S3_BACKUP=zqxjone "zqxjtwo" \zqxjthree`,
  '2026-05-01 10:00:00.000400 W | pkg/flags: unrecognized environment variable ETCD_SIGNER=zqxjfirst',
  'zqxjsecond',
  'zqxjthird',
  quote({
    level: 'warn',
    ts: `${HOUR}:00.001Z`,
    caller: 'flags/flag.go:93',
    msg: 'unrecognized environment variable',
    'environment-variable': 'ETCD_ENCRYPTION_KEY=zqxjkey "zqxjquoted"\nzqxjline',
  }),
  `2026-05-01 10:00:01.000000 I | raft: ${FOLLOWS}`,
  '2026-05-01 10:00:02.000000 W | wal: sync duration of 1.5s, expected less than 1s',
];
