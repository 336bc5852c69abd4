import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { Cluster } from '../cluster.ts';
import { etcd } from '../etcd.ts';
import { requestJson, type Member } from '../program.ts';
import { until } from '../waiting.ts';
import {
  createSettings,
  formatInitialCluster,
  getPeerUrl,
  writeCertificate,
  type EtcdSetup,
} from './etcd-setup.ts';
import { writeSettings, type Settings, type WrittenSettings } from './member-settings.ts';

export interface ListedMember {
  readonly ID: string;
  readonly peerURLs: readonly string[];
  readonly isLearner?: boolean;
}

const WRITE_EVERY_MS = 200;

/** A real etcd cluster under a load of distinct writes. Its third member is the one to break. */
export class EtcdFixture {
  readonly cluster: Cluster;
  readonly healthy: Member;
  readonly second: Member;
  readonly faulty: Member;
  /** The address of the faulty member's machine. */
  host: string;
  /** The keys of the acknowledged writes. Each value is `value-` and its key. */
  readonly acknowledged: string[] = [];
  readonly setup: EtcdSetup;
  /** The settings of each member's next start, by its name. */
  readonly #written: Map<string, WrittenSettings>;
  readonly #changes = new Map<Member, Settings>();
  #timer: NodeJS.Timeout | undefined;
  #count = 0;

  static async start(folder: string, setup: EtcdSetup): Promise<EtcdFixture> {
    mkdirSync(folder, { recursive: true });
    if (setup.hasTls) writeCertificate(folder);
    const written = new Map<string, WrittenSettings>();
    // A cluster starts all its members at once. They run `true` until `found` has written their settings.
    const args: typeof etcd.args = ({ name }) => written.get(name)?.command ?? ['true'];
    const cluster = await Cluster.start(
      { ...etcd, name: 'env', args },
      folder,
      true,
      setup.hasLearner ? 4 : 3,
    );
    return new EtcdFixture(cluster, setup, written);
  }

  private constructor(cluster: Cluster, setup: EtcdSetup, written: Map<string, WrittenSettings>) {
    this.cluster = cluster;
    this.setup = setup;
    this.#written = written;
    [this.healthy, this.second, this.faulty] = cluster.members as [Member, Member, Member];
    this.host = this.faulty.host;
  }

  get peerUrl(): string {
    return getPeerUrl({ ...this.faulty, host: this.host }, this.setup);
  }

  /** The settings of the faulty member. */
  get written(): WrittenSettings {
    return this.#written.get(this.faulty.name)!;
  }

  get voters(): Member[] {
    return [this.healthy, this.second, this.faulty];
  }

  /** Starts the members and the load. */
  async found(): Promise<void> {
    const { cluster, faulty, setup } = this;
    const order = [faulty, ...cluster.members.filter((member) => member !== faulty)];
    for (const [at, member] of order.entries()) {
      await cluster.exited(member);
      const joins = setup.isGrown && at > 0;
      if (joins) await this.addMember(member, faulty, true);
      this.configure(member, {
        ...(setup.isGrown && { 'initial-cluster': formatInitialCluster(order.slice(0, at + 1), setup) }),
        ...(joins && { 'initial-cluster-state': 'existing' }),
      });
      await cluster.startAgain(member);
      if (joins && this.voters.includes(member)) await this.promoteLearner();
    }
    for (const member of setup.isGrown ? order : []) await this.ask(member, 'maintenance/status');
    this.#timer = setInterval(() => void this.tryWrite(this.healthy), WRITE_EVERY_MS);
  }

  async addMember(member: Member, through: Member, isLearner: boolean): Promise<void> {
    const url = getPeerUrl(member, this.setup);
    await this.#changeMembers(through, 'add', { peerURLs: [url], isLearner }, (listed) =>
      listed.some(({ peerURLs }) => peerURLs.includes(url)),
    );
  }

  async promoteLearner(): Promise<void> {
    const learner = (await this.listMembers(this.faulty)).find(({ isLearner }) => isLearner);
    await this.#changeMembers(
      this.faulty,
      'promote',
      { ID: learner?.ID },
      (listed) => !listed.some(({ isLearner }) => isLearner),
    );
  }

  /** Changes settings for the member's next start. See `writeSettings` for `ignored`. */
  configure(member: Member, changes: Settings, ignored?: Settings): void {
    this.#changes.set(member, { ...this.#changes.get(member), ...changes });
    const settings = {
      ...createSettings(member, this.cluster.members, this.setup),
      ...this.#changes.get(member),
    };
    this.#written.set(member.name, writeSettings(member, this.setup.place ?? 'script', settings, ignored));
  }

  /** Resolves with the key of a write that the member has acknowledged. */
  write(member: Member): Promise<string> {
    return until(`${member.name} accepts a write`, () => this.tryWrite(member), 20_000);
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
    rmSync(path.join(this.faulty.folder, 'member'), { recursive: true });
  }

  /** Throws unless the three voters form one cluster, accept writes, and each has every acknowledged write. */
  async assertRepaired(): Promise<void> {
    const { members } = this.cluster;
    for (const member of this.voters) await this.write(member);
    const keys = [...this.acknowledged];
    for (const member of this.voters) {
      const urls = (await this.listMembers(member)).flatMap(({ peerURLs }) => peerURLs);
      if (urls.length !== members.length || !urls.includes(this.peerUrl))
        throw new Error(`${member.name} has a wrong member list`);
      const range = { key: btoa('k'), range_end: btoa('l') };
      const { kvs = [] } = await this.ask<{ kvs: { key: string; value: string }[] }>(
        member,
        'kv/range',
        range,
      );
      const stored = new Map(kvs.map(({ key, value }) => [atob(key), atob(value)]));
      const lost = keys.filter((key) => stored.get(key) !== `value-${key}`);
      if (lost.length > 0) throw new Error(`${member.name} lacks ${lost.length} of the acknowledged writes`);
    }
    // A database that is still almost full accepts small writes.
    const hasRoom = await etcd.write(this.healthy, 'large', 'x'.repeat(1_000_000));
    // A full learner raises its alarm only after the write was acknowledged.
    const enough = this.acknowledged.length + (this.setup.hasLearner ? 25 : 0);
    await until(
      'the load continues',
      async () => this.acknowledged.length >= enough || (await this.hasAlarm()) || undefined,
    );
    if (!hasRoom || (await this.hasAlarm())) throw new Error('The database is full, or an alarm is active');
  }

  async end(): Promise<void> {
    clearInterval(this.#timer);
    await this.cluster.end();
  }

  async tryWrite(member: Member): Promise<string | undefined> {
    const key = `k${String(this.#count++).padStart(6, '0')}`;
    if (!(await etcd.write(member, key, `value-${key}`))) return undefined;
    this.acknowledged.push(key);
    return key;
  }

  /** Reads the result from the member list, because a request that timed out may have taken effect. */
  async #changeMembers(
    through: Member,
    action: string,
    body: object,
    isDone: (listed: ListedMember[]) => boolean,
  ): Promise<void> {
    await until(`etcd accepts member ${action}`, async () => {
      await requestJson(through, `/v3/cluster/member/${action}`, { method: 'POST', body });
      return isDone(await this.listMembers(through)) || undefined;
    });
  }
}
