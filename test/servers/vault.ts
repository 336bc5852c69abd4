import { configFile } from './config-file.ts';
import { requestJson, sendCommand, sendWrite, WORK_MS_MAX, type Member, type Program } from './program.ts';
import { until } from './waiting.ts';

interface Opened {
  readonly keys: readonly string[];
  readonly root_token: string;
}

/** The unseal keys and root token for each member. */
const opened = new Map<Member, Opened>();

async function unseal(member: Member): Promise<void> {
  const key = opened.get(member)?.keys[0];
  // Submit the key only once. A joining server that gets it twice runs two standby loops, and then ignores
  // step-down requests and the loss of its leadership.
  await until(`${member.name} accepts its key`, () =>
    requestJson(member, '/v1/sys/unseal', { method: 'PUT', body: { key }, msMax: WORK_MS_MAX }),
  );
  await until(`${member.name} is unsealed`, async () => {
    const status = (await requestJson(member, '/v1/sys/seal-status')) as { sealed: boolean } | undefined;
    return status?.sealed === false || undefined;
  });
}

interface Autopilot {
  readonly voters: readonly string[];
  readonly servers: Readonly<Record<string, { readonly last_term: number }>>;
}

function tokenHeaders(member: Member): Record<string, string> {
  return { 'X-Vault-Token': opened.get(member)?.root_token ?? '' };
}

async function autopilot(member: Member): Promise<Autopilot | undefined> {
  const headers = tokenHeaders(member);
  const answer = await requestJson(member, '/v1/sys/storage/raft/autopilot/state', { headers });
  return (answer as { data: Autopilot } | undefined)?.data;
}

export const vault: Program = createVault(1);

export function createVault(multiplier: number): Program {
  return {
    name: 'vault',
    versionArgs: ['version'],
    tells: { names: true, terms: false },
    // An isolated or frozen Vault server may report itself as the active node for minutes after it has lost
    // Raft leadership.
    noticesLoss: false,
    reloads: true,
    raftLogFile: 'raft/raft.db',
    args: (member, all) => {
      const { name, host, peerPort, apiPort, folder, logsJson } = member;
      const others = all.filter((one) => one !== member);
      const config = {
        storage: {
          raft: {
            path: folder,
            node_id: name,
            performance_multiplier: String(multiplier),
            retry_join: others.map((one) => ({ leader_api_addr: `http://127.0.0.1:${one.apiPort}` })),
          },
        },
        listener: {
          tcp: {
            address: `127.0.0.1:${apiPort}`,
            cluster_address: `127.0.0.1:${peerPort}`,
            tls_disable: true,
          },
        },
        api_addr: `http://127.0.0.1:${apiPort}`,
        cluster_addr: `https://${host}:${peerPort}`,
        disable_mlock: true,
        log_format: logsJson ? 'json' : 'standard',
      };
      return ['server', '-config', configFile(member, config)];
    },
    async found(all) {
      const [first] = all;
      if (first === undefined) return;
      const keys = await until('Vault is initialized', async () => {
        const body = { secret_shares: 1, secret_threshold: 1 };
        return (await requestJson(first, '/v1/sys/init', { method: 'PUT', body, msMax: WORK_MS_MAX })) as
          | Opened
          | undefined;
      });
      for (const member of all) opened.set(member, keys);
      for (const member of all) await unseal(member);
      // A new member becomes a voter only after it has been healthy for some time.
      await until('all Vault members are voters', async () => {
        const voters = (await autopilot(first))?.voters;
        return voters?.length === all.length || undefined;
      });
    },
    reopen: unseal,
    transfer: (leader) =>
      sendCommand(leader, '/v1/sys/step-down', { method: 'PUT', headers: tokenHeaders(leader) }),
    seal: (leader) => sendCommand(leader, '/v1/sys/seal', { method: 'PUT', headers: tokenHeaders(leader) }),
    async leadsIn(member) {
      const leader = (await requestJson(member, '/v1/sys/leader')) as { is_self?: boolean } | undefined;
      if (leader === undefined) return undefined;
      if (leader.is_self !== true) return null;
      return (await autopilot(member))?.servers[member.name]?.last_term;
    },
    write: (member, key, value) =>
      sendWrite(member, `/v1/cubbyhole/${key}`, { body: { value }, headers: tokenHeaders(member) }),
    readId: ({ name }) => name,
  };
}
