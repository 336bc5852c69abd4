import { readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { Cluster } from '../cluster.ts';
import { etcd } from '../etcd.ts';
import { requestJson, type Member } from '../program.ts';
import { until } from '../waiting.ts';

export interface EtcdSetup {
  readonly flags?: readonly string[];
  readonly hasTwoPeerUrls?: true;
}

interface ListedMember {
  readonly ID: string;
  readonly name?: string;
}

/** A real etcd cluster. Its third member is the one to break. */
export class EtcdFixture {
  readonly cluster: Cluster;
  readonly healthy: Member;
  readonly second: Member;
  readonly faulty: Member;
  /** The address of the faulty member's machine. */
  host: string;
  /** The keys of the acknowledged writes. Each value is `value-` and its key. */
  readonly acknowledged: string[] = [];
  /** Further flags for the next start of the faulty member. A later flag overrides an earlier one. */
  readonly faultyFlags: string[];
  readonly #setup: EtcdSetup;
  #count = 0;

  static async start(folder: string, setup: EtcdSetup): Promise<EtcdFixture> {
    const faultyFlags: string[] = [];
    const args: typeof etcd.args = (member, all) => [
      ...etcd.args(member, all),
      `--listen-peer-urls=${listPeerUrls({ ...member, host: '127.0.0.1' }, setup)}`,
      `--initial-advertise-peer-urls=${listPeerUrls(member, setup)}`,
      `--initial-cluster=${all.flatMap((one) => listPeerUrls(one, setup).map((url) => `${one.name}=${url}`))}`,
      ...(setup.flags ?? []),
      ...(member.name === all[2]?.name ? faultyFlags : []),
    ];
    return new EtcdFixture(await Cluster.start({ ...etcd, args }, folder, true), setup, faultyFlags);
  }

  private constructor(cluster: Cluster, setup: EtcdSetup, faultyFlags: string[]) {
    this.cluster = cluster;
    this.#setup = setup;
    this.faultyFlags = faultyFlags;
    [this.healthy, this.second, this.faulty] = cluster.members as [Member, Member, Member];
    this.host = this.faulty.host;
  }

  get peerUrls(): string[] {
    return listPeerUrls({ ...this.faulty, host: this.host }, this.#setup);
  }

  /** Resolves with the key of a write that the member has acknowledged. */
  write(member: Member): Promise<string> {
    return until(`${member.name} accepts a write`, () => this.#tryWrite(member), 20_000);
  }

  async ask<Answer>(member: Member, route: string, body: object = {}): Promise<Partial<Answer>> {
    return until(
      `${member.name} answers ${route}`,
      async () => (await requestJson(member, `/v3/${route}`, { method: 'POST', body })) as Answer | undefined,
    );
  }

  async listMembers(member: Member = this.healthy): Promise<ListedMember[]> {
    return (await this.ask<{ members: ListedMember[] }>(member, 'cluster/member/list')).members ?? [];
  }

  readLog(member: Member): string {
    return readFileSync(Cluster.logOf(member), 'utf8');
  }

  async hasAlarm(): Promise<boolean> {
    return 'alarms' in (await this.ask(this.healthy, 'maintenance/alarm'));
  }

  /** Stops the faulty member, and deletes its data. */
  async wipe(): Promise<void> {
    await this.cluster.stop(this.faulty);
    rmSync(path.join(this.faulty.folder, 'member'), { recursive: true, force: true });
  }

  /** Throws unless every member accepts writes and has every acknowledged write. */
  async assertRepaired(): Promise<void> {
    for (const member of this.cluster.members) await this.write(member);
    for (const member of this.cluster.members) {
      const stored = await this.readKeys(member);
      const lost = this.acknowledged.filter((key) => stored.get(key) !== `value-${key}`);
      if (lost.length > 0) throw new Error(`${member.name} lacks ${lost.length} of the acknowledged writes`);
    }
  }

  async readKeys(member: Member, options: object = {}): Promise<Map<string, string>> {
    const range = { key: btoa('\0'), range_end: btoa('\0'), ...options };
    const { kvs = [] } = await this.ask<{ kvs: { key: string; value: string }[] }>(member, 'kv/range', range);
    return new Map(kvs.map(({ key, value }) => [atob(key), atob(value)]));
  }

  async #tryWrite(member: Member): Promise<string | undefined> {
    const key = `k${String(this.#count++).padStart(6, '0')}`;
    if (!(await etcd.write(member, key, `value-${key}`))) return undefined;
    this.acknowledged.push(key);
    return key;
  }
}

export function getClientUrl({ apiPort }: Member): string {
  return `http://127.0.0.1:${apiPort}`;
}

function listPeerUrls({ host, peerPort, gossipPort }: Member, { hasTwoPeerUrls }: EtcdSetup): string[] {
  return [`http://${host}:${peerPort}`, ...(hasTwoPeerUrls ? [`http://127.0.0.1:${gossipPort}`] : [])];
}
