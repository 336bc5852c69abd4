/**
 * Runs a cluster of a real server program, and continuously polls the members for the leader.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { closeSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { ClusterPorts } from '../../src-main/processes/ports.ts';
import { ChildProcessReaper } from '../../src-main/processes/reaper.ts';
import { Links } from './links.ts';
import { WORK_MS_MAX, type Member, type Program } from './program.ts';
import { until } from './waiting.ts';

const NAMES = ['alpha', 'beta', 'gamma', 'delta', 'epsilon'];
/** Each member needs four ports, and a block has 19. */
const MEMBERS_PER_BLOCK = 4;
const ASKED_EVERY_MS = 50;

/** A member's own report that it is the leader in a term. */
export interface ReportedLeader {
  readonly leader: string;
  readonly term: number;
}

/** The first and the last report of one leadership, in milliseconds since the epoch. */
export interface PolledLeader extends ReportedLeader {
  readonly fromMs: number;
  toMs: number;
}

/** One process of a member. Times are milliseconds since the epoch. */
export interface Lifetime {
  readonly member: string;
  readonly startedMs: number;
  /** Null while the process runs. */
  exitedMs: number | null;
}

export class Cluster {
  readonly members: readonly Member[];
  /** The leaders, in the order in which they were first reported. */
  readonly reported: PolledLeader[] = [];
  readonly lifetimes: Lifetime[] = [];
  readonly #startedMs = performance.now();
  /** The time from the cluster's start to its end. */
  lastedMs = 0;
  readonly #program: Program;
  readonly #ports: readonly ClusterPorts[];
  readonly #processes = new Map<Member, ChildProcess>();
  /** Kills the servers if this process dies, because none of these programs exits when its parent does. */
  readonly #reaper = new ChildProcessReaper();
  /**
   * The latest reply of each responding member: the term in which it is the leader, or null if it is not the
   * leader.
   */
  readonly #said = new Map<Member, number | null>();
  readonly #watching: Promise<void>[];
  readonly #links: Links;
  #isOver = false;

  /** @param logsJson Whether all members log in JSON. By default, one of them does. */
  static async start(program: Program, folder: string, logsJson?: boolean, size = 3): Promise<Cluster> {
    const blocks: ClusterPorts[] = [];
    while (blocks.length * MEMBERS_PER_BLOCK < size) blocks.push(await ClusterPorts.claim());
    const cluster = new Cluster(program, folder, blocks, logsJson, size);
    try {
      for (const member of cluster.members) await cluster.#spawn(member);
      await program.found?.(cluster.members);
      return cluster;
    } catch (error) {
      await cluster.end();
      throw error;
    }
  }

  private constructor(
    program: Program,
    folder: string,
    blocks: readonly ClusterPorts[],
    logsJson: boolean | undefined,
    size: number,
  ) {
    this.#program = program;
    this.#ports = blocks;
    const taken: number[] = [];
    const port = (at: number): number => {
      const next = blocks[Math.floor(at / MEMBERS_PER_BLOCK)]!.next(taken);
      taken.push(next);
      return next;
    };
    this.members = NAMES.slice(0, size).map((name, at) => {
      const own = path.join(folder, name);
      mkdirSync(own, { recursive: true });
      const ports = { peerPort: port(at), apiPort: port(at), gossipPort: port(at), unusedPort: port(at) };
      return { name, host: `127.0.1.${at + 1}`, ...ports, folder: own, logsJson: logsJson ?? at === 1 };
    });
    this.#links = new Links((member) => this.pidOf(member));
    this.#watching = this.members.map((member) => this.#watch(member));
  }

  /** Returns the path of the member's log file, which is appended to across restarts. */
  static logOf({ folder }: Member): string {
    return `${folder}.log`;
  }

  /** Returns the id of the member's process, or undefined if it is not running. */
  pidOf(member: Member): number | undefined {
    const child = this.#processes.get(member);
    return child?.exitCode === null && child.signalCode === null ? child.pid : undefined;
  }

  /** Resolves with a member that is the leader in a term after `term` and is not `other`. */
  leader(term = 0, other?: Member): Promise<Member> {
    return until(`${this.#program.name} has a leader after term ${term}`, () => {
      const found = [...this.#said].find(
        ([member, said]) => member !== other && said !== null && said > term,
      );
      return found?.[0];
    });
  }

  /** The highest term that a leader has reported. */
  get term(): number {
    return Math.max(0, ...this.reported.map(({ term }) => term));
  }

  /** Resolves with the leader once all members respond and exactly one of them is the leader. */
  agreed(): Promise<Member> {
    return until(`the nodes of ${this.#program.name} agree on a leader`, () => {
      const [first, ...more] = [...this.#said].filter(([, said]) => said !== null);
      return this.#said.size === this.members.length && more.length === 0 ? first?.[0] : undefined;
    });
  }

  /** Resolves once the member reports that it is not the leader. */
  async stoodDown(member: Member): Promise<void> {
    await until(`${member.name} of ${this.#program.name} steps down`, () =>
      this.#said.get(member) === null ? true : undefined,
    );
  }

  async crash(member: Member): Promise<void> {
    await this.#end(member, 'SIGKILL');
  }

  async stop(member: Member): Promise<void> {
    await this.#end(member, 'SIGTERM');
  }

  async startAgain(member: Member): Promise<void> {
    await this.#spawn(member);
    await this.#program.reopen?.(member);
  }

  /** Starts a member that is expected to fail, and resolves once its process has ended. */
  async startInVain(member: Member): Promise<void> {
    await this.#spawn(member);
    await this.exited(member);
  }

  async exited(member: Member): Promise<void> {
    await until(`${member.name} exits`, () => this.pidOf(member) === undefined || undefined);
  }

  /** Starts a member at another address. Its former address refuses connections. */
  async startAt(member: Member, host: string): Promise<void> {
    await this.#spawn(member, { ...member, host });
  }

  cutOff(member: Member): void {
    this.#links.cutOff(member);
  }

  heal(): void {
    this.#links.heal();
  }

  /** Sends SIGHUP, and resolves once the member has logged the reload. */
  async reload(member: Member): Promise<void> {
    const log = Cluster.logOf(member);
    const { length } = readFileSync(log, 'utf8');
    this.#processes.get(member)?.kill('SIGHUP');
    await until(`${member.name} of ${this.#program.name} reloads`, () =>
      /reload|hangup/i.test(readFileSync(log, 'utf8').slice(length)) ? true : undefined,
    );
  }

  freeze(member: Member): void {
    this.#processes.get(member)?.kill('SIGSTOP');
  }

  wake(member: Member): void {
    this.#processes.get(member)?.kill('SIGCONT');
  }

  /** Kills all members and releases the cluster's resources. Safe to call in any state. */
  async end(): Promise<void> {
    this.#isOver = true;
    this.lastedMs = Math.ceil(performance.now() - this.#startedMs);
    await Promise.all(this.#watching);
    await Promise.all([...this.#processes.keys()].map((member) => this.#end(member, 'SIGKILL')));
    this.#reaper.close();
    this.#links.close();
    for (const block of this.#ports) block.release();
  }

  async #spawn(member: Member, configured: Member = member): Promise<void> {
    await this.#links.listen(configured);
    const log = openSync(Cluster.logOf(member), 'a');
    const args = this.#program.args(configured, this.members);
    const { PATH, HOME } = process.env;
    const lifetime: Lifetime = { member: member.name, startedMs: Date.now(), exitedMs: null };
    this.lifetimes.push(lifetime);
    const child = spawn(this.#program.name, args, {
      cwd: member.folder,
      stdio: ['ignore', log, log],
      // Do not inherit the user's settings for their own clusters, and disable update checks.
      env: { PATH, HOME, CHECKPOINT_DISABLE: '1', TZ: 'UTC' },
    });
    closeSync(log);
    this.#processes.set(member, child);
    const { pid } = child;
    if (pid === undefined) return;
    this.#reaper.watch(pid);
    child.once('exit', () => {
      lifetime.exitedMs = Date.now();
      this.#links.refuse(configured);
      this.#reaper.forget(pid);
    });
  }

  async #end(member: Member, signal: NodeJS.Signals): Promise<void> {
    const child = this.#processes.get(member);
    this.#processes.delete(member);
    this.#said.delete(member);
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    const ended = new Promise((resolve) => child.once('exit', resolve));
    child.kill(signal);
    const tooLong = setTimeout(() => child.kill('SIGKILL'), WORK_MS_MAX);
    await ended;
    clearTimeout(tooLong);
  }

  async #watch(member: Member): Promise<void> {
    while (!this.#isOver) {
      const asked = this.#processes.get(member);
      const askedMs = Date.now();
      const said = await this.#program.leadsIn(member);
      // A reply from a process that is being ended says nothing about its successor.
      const isStale = asked === undefined || asked !== this.#processes.get(member);
      if (said === undefined || isStale) this.#said.delete(member);
      else this.#said.set(member, said);
      if (typeof said === 'number') this.#report({ leader: member.name, term: said }, askedMs);
      await wait(ASKED_EVERY_MS);
    }
  }

  #report({ leader, term }: ReportedLeader, askedMs: number): void {
    const known = this.reported.find((one) => one.leader === leader && one.term === term);
    if (known === undefined) this.reported.push({ leader, term, fromMs: Date.now(), toMs: Date.now() });
    else known.toMs = Math.max(known.toMs, askedMs);
  }
}
