import { expect, it } from 'vitest';
import { maskCredentials } from '../../../src-main/text/mask-credentials.ts';
import { TEST_SEED } from '../../support/seed.ts';
import { Random } from '../../twins/random.ts';

const MASKED = [
  ['{"msg":"invalid auth token","token":"abc.47","n":1}', '{"msg":"invalid auth token","token":"***","n":1}'],
  [String.raw`{"password":"a\"b\\","next":"kept"}`, '{"password":"***","next":"kept"}'],
  ['{"password":",starts with a comma","next":"kept"}', '{"password":"***","next":"kept"}'],
  ['{"X-Consul-Token":["abc"],"next":"kept"}', '{"X-Consul-Token":["***"],"next":"kept"}'],
  ['found: token=abc error="no leader"', 'found: token=*** error="no leader"'],
  ['found: secret="two words" term=3', 'found: secret="***" term=3'],
  ['["failed"] [token=abc] [term=7]', '["failed"] [token=***] [term=7]'],
  ['{Token:abc SecretID:def AccessorID:kept}', '{Token:*** SecretID:*** AccessorID:kept}'],
  ['invalid auth token: abcdefghijklmnop.12', 'invalid auth token: ***'],
  ['password: hunter', 'password: ***'],
  ['deleting token abcdefghijklmnop.12 for user ada', 'deleting token *** for user ada'],
  ['authorized ada, token is abcdefghijklmnop.12', 'authorized ada, token is ***'],
  ['Authorization: Bearer abc', 'Authorization: Bearer ***'],
  ['Unseal Key 1: ab+c/D=', 'Unseal Key 1: ***'],
  ['consul agent -encrypt abc= -token def -server', 'consul agent -encrypt *** -token *** -server'],
  ['etcdctl --user root:abc get x', 'etcdctl --user root:*** get x'],
  [
    '{"args":["--discovery-password","abc","--name","a"]}',
    '{"args":["--discovery-password","***","--name","a"]}',
  ],
  [
    '{"variable-name":"ETCD_DISCOVERY_PASSWORD","variable-value":"abc"}',
    '{"variable-name":"ETCD_DISCOVERY_PASSWORD","variable-value":"***"}',
  ],
  ['{"environment-variable":"ETCD_ROOT_PASSWORD=a b"}', '{"environment-variable":"ETCD_ROOT_PASSWORD=***"}'],
  ['unrecognized environment variable ETCD_USER=root:a b', 'unrecognized environment variable ETCD_USER=***'],
  [
    'unrecognized environment variable ETCD_my.key-1=abc',
    'unrecognized environment variable ETCD_my.key-1=***',
  ],
  [
    '{"environment-variable":"ETCD_S3=a b","next":"kept"}',
    '{"environment-variable":"ETCD_S3=***","next":"kept"}',
  ],
  [
    '["unknown"] [environment-variable="PD_S3=a b"] [n=1]',
    '["unknown"] [environment-variable="PD_S3=***"] [n=1]',
  ],
  [
    '{"variable-name":"ETCD_DISCOVERY","variable-value":"abc","n":1}',
    '{"variable-name":"ETCD_DISCOVERY","variable-value":"***","n":1}',
  ],
  ['variable-value=abc variable-name=ETCD_X', 'variable-value=*** variable-name=ETCD_X'],
  ['Invalid environment assignment, ignoring: key=a b', 'Invalid environment assignment, ignoring: key=***'],
  ['+ export LICENCE=a b', '+ export LICENCE=***'],
  ['LICENCE=a b', 'LICENCE=***'],
  ['{"Env":["A_B=c d","VAULT_X=e"],"n":1}', '{"Env":["A_B=***","VAULT_X=***"],"n":1}'],
  ['10:00:00 env A_B=c C_D="e f" consul agent', '10:00:00 env A_B=*** C_D="***" consul agent'],
  ['ETCD_INITIAL_CLUSTER=a=https://ada:abc@a:2380', 'ETCD_INITIAL_CLUSTER=a=https://***@a:2380'],
  ['a=https://ada:p@ss@a:2380,b=https://b:2380', 'a=https://***@a:2380,b=https://b:2380'],
  ['postgres://ada:a/b,c@db:5432/x', 'postgres://***@db:5432/x'],
  ['dial ada:abc@tcp(db:3306)/x', 'dial ***@tcp(db:3306)/x'],
  ['lookup auth/token/hvs.CAESIabcdefghijklmnopqrstuv failed', 'lookup auth/token/*** failed'],
  ['bad eyJhbGciOiJIUzI1NiJ9.eyJhIjoxfQ.c2ln here', 'bad *** here'],
];

const KEPT = [
  'recognized and used environment variable ETCD_ELECTION_TIMEOUT=5000',
  '{"variable-name":"ETCD_DATA_DIR","variable-value":"/data"}',
  '{"environment-variable":"ETCD_EMPTY=","next":"kept"}',
  'conflicting environment variable "ETCD_NAME" is shadowed by corresponding command-line flag',
  'host=a CONTAINER_NAME=etcd-1 2026-05-01 10:00:00.000000 I | raft: a1 became leader at term 2',
  'certificate CN=etcd,O=lab is not trusted',
  'failed to persist token: leadership lost while committing log',
  'failed to resolve token: error="No cluster leader"',
  'failed to look up token: ACL not found',
  'simple token is not cryptographically signed',
  '{"initial-cluster-token":"","discovery-url":"","token-fingerprint":"ab12","token":null}',
  '{"msg":"no token: ","next":"kept"}',
  'joined: token= peer=vault-secret:8201 token_type=service bypass=true',
  'Get "https://10.0.0.1:2379/users/ada@example.org": EOF',
  'key:"/registry/secrets/default/default-token" range_end:"x"',
  'Started etcd@member.service, etcd --auth-token --name a',
];

/** The ways in which one log holds the line of another. */
const QUOTINGS = [
  (line) => line,
  (line) => JSON.stringify({ log: `${line}\n`, stream: 'stderr' }),
  (line) => JSON.stringify({ message: JSON.stringify({ log: line, n: 1 }), n: 2 }),
  (line) => `"${line.replaceAll('"', '""')}",ada`,
];

it.each(MASKED)('masks %s, however it is quoted', (line, masked) => {
  for (const quote of QUOTINGS) expect(maskCredentials(quote(line))).toBe(quote(masked));
  expect(maskCredentials(masked)).toBe(masked);
});

it.each(KEPT)('keeps %s, however it is quoted', (line) => {
  for (const quote of QUOTINGS) expect(maskCredentials(quote(line))).toBe(quote(line));
});

it('masks a value whose line was cut', () => {
  expect(maskCredentials('{"msg":"x","token":"abc de')).toBe('{"msg":"x","token":"***');
});

it.each(['token=', 'A_B='])('masks a value of 20 MB after %s', (label) => {
  expect(maskCredentials(`10:00:00 ${label}${'x'.repeat(2e7)} next`)).toBe(`10:00:00 ${label}*** next`);
});

it('masks a quoted password of any characters', () => {
  const random = new Random(TEST_SEED);
  for (let count = 0; count < 2_000; count++) {
    const password = Array.from({ length: random.integer(1, 12) }, () =>
      random.pick([...`ab1 ,:=@{}[]'"\\/é`]),
    ).join('');
    const write = (value) => JSON.stringify({ msg: 'failed', password: value, next: 'kept' });
    for (const quote of QUOTINGS)
      expect(maskCredentials(quote(write(password))), password).toBe(quote(write('***')));
  }
});

it('masks a variable of any characters', () => {
  const random = new Random(TEST_SEED);
  const forms = [
    (value) => `10:00:00 W | pkg/flags: unrecognized environment variable ETCD_X=${value}`,
    (value) => JSON.stringify({ 'environment-variable': `ETCD_X=${value}`, next: 'kept' }),
    (value) => JSON.stringify({ 'variable-name': 'ETCD_X', 'variable-value': value, next: 'kept' }),
  ];
  for (let count = 0; count < 1_000; count++) {
    const characters = Array.from({ length: random.integer(0, 12) }, () =>
      random.pick([...`ab1 ,:=@{}[]'"\\/é`]),
    );
    const value = `${characters.join('')}z`;
    for (const write of forms)
      for (const quote of QUOTINGS)
        expect(maskCredentials(quote(write(value))), value).toBe(quote(write('***')));
  }
});
