/** Runs a real system under a workload while its own command-line client changes keys. */
import { execFile } from 'node:child_process';
import path from 'node:path';
import { promisify } from 'node:util';
import { expect } from 'vitest';
import { toRunVerdict } from '../../../src-main/checks/model/run-verdict.ts';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { Cluster } from '../../../src-main/cluster/cluster.ts';
import { resolveClusterSetup } from '../../../src-main/scenarios/cluster-setup.ts';
import { createRunHeader } from '../../../src-main/scenarios/header.ts';
import { loadBuiltInScenario } from '../../../src-main/scenarios/scenario.ts';
import { findRunSystem } from '../../../src-main/scenarios/system-setup.ts';
import { withTrace } from '../../unit/exchange/exchange-helpers.ts';

const UNTIL = { timeout: 100_000, interval: 100 };
const KEYS = Array.from({ length: 12 }, (_, at) => `k${at}`);

/** Returns a function that runs the system's client against one member, and resolves with its output. */
export function openClient(system: string, port: number) {
  const url = `http://127.0.0.1:${port}`;
  const env = {
    PATH: process.env['PATH'],
    ETCDCTL_ENDPOINTS: url,
    ETCDCTL_DIAL_TIMEOUT: '60s',
    ETCDCTL_COMMAND_TIMEOUT: '60s',
    CONSUL_HTTP_ADDR: url,
    NOMAD_ADDR: url,
    CHECKPOINT_DISABLE: '1',
  };
  const program =
    system === 'etcd' ? 'etcdctl' : (process.env[`QUORUM_LAB_${system.toUpperCase()}`] ?? system);
  return async (line: string, input?: string | Buffer): Promise<string> => {
    const running = promisify(execFile)(program, line.split(' '), { env });
    running.child.stdin.end(input);
    return (await running).stdout.trim();
  };
}

/**
 * Lets `act` use the cluster, and then reads every key of the workload. Asserts that the run passes, and that the
 * live checks agree with a check of the trace.
 *
 * @returns The verdict on linearizability, and the description of each outside request.
 */
export async function runWithOutsideClient(id: string, folder: string, seed: number, act) {
  const { system, profile, options } = resolveClusterSetup(
    loadBuiltInScenario('wiped-disk-returns').scenario,
    { system: id },
  );
  const header = createRunHeader({
    title: 'Outside client',
    system: await findRunSystem(system),
    profile,
    options,
    nodes: 3,
    seed,
  });
  const traceFile = path.join(folder, 'run.qlab');
  const cluster = await Cluster.start(
    {
      header,
      options,
      folder: path.join(folder, 'run'),
      traceFile,
      operationTimeoutMs: 10_000,
      checked: true,
    },
    {},
  );
  /** Repeats a call of the lab's client until it succeeds, and resolves with its value. */
  const call = async (request) => {
    let result;
    const cause = cluster.recordOperator({ kind: 'get', key: request.key }, 'scenario');
    await expect.poll(async () => (result = await cluster.call(request, cause)).outcome, UNTIL).toBe('ok');
    return result.value;
  };
  try {
    for (const key of KEYS) await call({ call: 'put', key, value: 'first' });
    cluster.setWorkload({
      ...cluster.workload,
      clients: 3,
      perSecond: 100,
      keys: KEYS.length,
      readRatio: 0.8,
    });
    const { port } = cluster.addresses[seed % 3];
    await act({ client: openClient(id, port), call, port, folder });
    for (const key of KEYS) await call({ call: 'get', key });
    const { verdict: live } = await cluster.stop('the keys were read');
    const saved = toRunVerdict(await checkTrace(traceFile));
    expect(saved).toMatchObject({ findings: [], doubts: [], ok: true });
    const summarize = ({ id, rule = id, verdict, reason = null }) => [rule, verdict, reason];
    expect(live.rules.map(summarize)).toEqual(saved.rules.map(summarize));
    const all = { fromNs: 0, toNs: 1e15, limit: 100, filter: { kinds: ['outside-request'] } };
    const { events } = withTrace(traceFile, (trace) => trace.query('events', all));
    return {
      ...saved.rules.at(-1),
      requests: events.map(({ text }) => text.replace(/^Entry \d+: outside /, '')),
    };
  } finally {
    await cluster.stop('the test ended');
  }
}

/** For each system, a client that changes keys in many ways, the number of workload keys among them, and its entries. */
const OUTSIDE_WRITERS = {
  etcd: {
    changed: 9,
    async act({ client, call }) {
      await client('put k0 hello');
      await call({ call: 'get', key: 'k0' });
      await client('del --prefix k1');
      await client('del k2');
      await client('txn', 'value("k9") = "never"\n\nput k3 yes\n\nput k4 no\n\n');
      await client('put k5 c1/1....');
      const [, lease] = (await client('lease grant 600')).split(' ');
      await client(`put --lease=${lease} k6 leased`);
      await client(`lease revoke ${lease}`);
      await client('put big', Buffer.alloc(200_000, 0x9b));
    },
    requests: [
      /^put k0 hello$/,
      /^range delete from k1 up to k2$/,
      /^delete k2$/,
      /^txn put k3 yes; put k4 no$/,
      /^lease grant \w{16} for 600 s$/,
      /^put k6 leased with lease \w{16}$/,
      /^lease revoke or expiry \w{16}$/,
      /^put big "(\\x9b){40}…"$/,
    ],
  },
  consul: {
    changed: 7,
    async act({ client, call, port }) {
      const put = async (route, body) =>
        (
          await fetch(`http://127.0.0.1:${port}/v1/${route}`, { method: 'PUT', body: JSON.stringify(body) })
        ).json();
      await client('kv put k0 hello');
      await call({ call: 'get', key: 'k0' });
      await call({ call: 'get', key: 'k0', stale: true });
      await client('kv delete -recurse k1');
      await client('kv delete k2');
      await put('txn', [
        { KV: { Verb: 'get', Key: 'k9' } },
        { KV: { Verb: 'set', Key: 'k3', Value: btoa('yes') } },
      ]);
      await expect.poll(() => client('catalog nodes'), UNTIL).toContain('n1');
      const { ID } = await put('session/create', { Node: 'n1', Behavior: 'delete' });
      await client(`kv put -acquire -session=${ID} k4 locked`);
      await put(`session/destroy/${ID}`, {});
      await call({ call: 'put', key: ' ../a%2f_é ', value: 'odd' });
      await client('kv delete -recurse k_');
      expect(await call({ call: 'get', key: ' ../a%2f_é ' })).toBe('odd');
    },
    requests: [
      /^put k0 hello$/,
      /^recursive delete k1$/,
      /^delete k2$/,
      /^txn put k3 yes$/,
      /^session create [\w-]{36}$/,
      /^lock k4 locked with session [\w-]{36}$/,
      /^session destroy or expiry [\w-]{36}$/,
      /^recursive delete k_$/,
    ],
  },
  nomad: {
    changed: 3,
    async act({ client, call }) {
      await client('var put -force k0 value=hello');
      await call({ call: 'get', key: 'k0' });
      await client('var purge k1');
      await client('var put -force k2 other=item');
      await client('namespace apply other');
      await client('var put -namespace=other k3 value=hello');
      await call({ call: 'put', key: 'a b', value: '1' });
      await call({ call: 'cas', key: 'a b', expected: '1', value: '2' });
      await call({ call: 'delete', key: 'a b' });
    },
    requests: [/^put k0$/, /^delete k1$/, /^put k2$/, /^cas k3 in namespace other$/],
  },
};

/** Asserts that exactly the keys that the system's outside writer changes become unknown. */
export async function expectChangedKeysUnknown(id: string, folder: string, seed: number): Promise<void> {
  const { act, changed, requests } = OUTSIDE_WRITERS[id];
  expect(await runWithOutsideClient(id, folder, seed, act)).toMatchObject({
    verdict: 'unknown',
    reason: expect.stringMatching(`the key "k0" \\(put in entry \\d+\\) and ${changed - 1} other keys`),
    requests: requests.map((pattern) => expect.stringMatching(pattern)),
  });
}
