/**
 * Runs golden transcripts: prose with commands (`> propose n1 x`), each followed by its indented output. The
 * `README.md` in this folder lists the commands.
 */
import { describeConfiguration } from '../../src-main/consensus/configuration.ts';
import type { MembershipChange, Message, NodeId, OperatorInput } from '../../src-main/consensus/replica.ts';
import { GoldenCluster, type ClusterSetup } from './cluster.ts';
import type { GoldenProtocol } from './golden-protocol.ts';
import { entryText } from './raft-lines.ts';

const COMMAND = '> ';
const OUTPUT = '  ';

/**
 * Returns the transcript with the same prose and commands, and with the output that the commands produce now.
 *
 * @throws Error with the line number of an invalid command
 */
export function runTranscript(protocol: GoldenProtocol, name: string, text: string): string {
  const runner = new Runner(protocol);
  const lines: string[] = [];
  let inOutput = false;
  text.split('\n').forEach((line, at) => {
    if (line.startsWith(COMMAND)) {
      lines.push(line, ...outputOf(runner, line.slice(COMMAND.length), `${name}:${at + 1}`));
      inOutput = true;
    } else if (!inOutput || !line.startsWith(OUTPUT)) {
      lines.push(line);
      inOutput = false;
    }
  });
  return lines.join('\n');
}

function outputOf(runner: Runner, command: string, where: string): string[] {
  try {
    return runner.run(command).map((line) => line.trimEnd());
  } catch (error) {
    throw new Error(`${where}: ${command}: ${error instanceof Error ? error.message : String(error)}`, {
      cause: error,
    });
  }
}

class Runner {
  readonly #protocol: GoldenProtocol;
  #cluster: GoldenCluster | undefined;

  constructor(protocol: GoldenProtocol) {
    this.#protocol = protocol;
  }

  run(command: string): string[] {
    const words = command.trim().split(/\s+/);
    if (words[0] === 'quietly') return this.#quietly(words.slice(1));
    this.#carryOut(words);
    return this.#take();
  }

  /** Runs a setup command, and prints only the number of delivered messages. */
  #quietly(words: readonly string[]): string[] {
    this.#carryOut(words);
    const { delivered } = this.#here;
    this.#take();
    return [`${OUTPUT}… ${delivered === 1 ? '1 message' : `${delivered} messages`} delivered`];
  }

  #take(): string[] {
    const lines = this.#here.takeLines();
    return lines.length === 0 ? [`${OUTPUT}nothing happens`] : lines;
  }

  get #here(): GoldenCluster {
    if (this.#cluster === undefined) throw new Error('a transcript must start with `cluster`');
    return this.#cluster;
  }

  #carryOut([verb = '', ...words]: readonly string[]): void {
    if (verb === 'cluster') {
      this.#begin(words);
      return;
    }
    const action = ACTIONS[verb];
    if (action === undefined)
      throw new Error(`unknown command; the commands are ${Object.keys(ACTIONS).join(', ')}`);
    action(this.#here, words);
  }

  #begin([size = '', ...words]: readonly string[]): void {
    const setup = setupOf(this.#protocol, Number(size), words);
    this.#cluster = new GoldenCluster(this.#protocol, setup);
    const { voters, learners } = setup;
    const listening = learners.length === 0 ? '' : `; learners ${learners.join(' ')}`;
    this.#here.say(`voters ${voters.join(' ')}${listening}; ${this.#protocol.beginning}`);
  }
}

type Action = (cluster: GoldenCluster, words: readonly string[]) => void;

function operator(cluster: GoldenCluster, id: NodeId, command: OperatorInput): void {
  cluster.step(id, { kind: 'operator', command });
}

function first(words: readonly string[]): NodeId {
  const [id] = words;
  if (id === undefined) throw new Error('the command needs a server');
  return id;
}

const ACTIONS: Readonly<Record<string, Action>> = {
  campaign: (cluster, words) => operator(cluster, first(words), { kind: 'campaign' }),
  propose: (cluster, [id = '', ...datas]) =>
    cluster.step(id, { kind: 'propose', proposals: datas.map((data) => ({ id: data, data })) }),
  read: (cluster, [id = '', mode, ...ids]) => {
    if (mode !== 'read-index' && mode !== 'lease') throw new Error('read SERVER read-index|lease NAME');
    cluster.step(id, { kind: 'read', reads: ids.map((each) => ({ id: each, mode })) });
  },
  deliver: (cluster, words) => {
    const which = words.at(-1);
    const some = which === 'first' || which === 'last';
    cluster.deliver(selector(some ? words.slice(0, -1) : words), some ? which : 'all');
  },
  stabilize: (cluster, words) => cluster.stabilize((id) => words.length === 0 || words.includes(id)),
  drop: (cluster, words) => {
    if (cluster.drop(selector(words)) === 0) throw new Error('No such message is in flight');
  },
  repeat: (cluster, words) => cluster.repeat(selector(words)),
  tick,
  wait: (cluster, [ms]) => {
    cluster.now += Number(ms);
    cluster.say(`time is now ${clock(cluster)}`);
  },
  partition: (cluster, words) => {
    const groups = words
      .join(' ')
      .split('|')
      .map((group) => group.trim().split(' '));
    cluster.say(`partitioned into ${groups.map((group) => group.join(' ')).join(' | ')}`);
    cluster.partition(groups);
  },
  heal: (cluster) => {
    cluster.heal();
    cluster.say('all links are healed');
  },
  change,
  'leave-joint': (cluster, words) => operator(cluster, first(words), { kind: 'leave-joint' }),
  transfer: (cluster, [id = '', to = '']) => operator(cluster, id, { kind: 'transfer-leadership', to }),
  'forget-leader': (cluster, words) => operator(cluster, first(words), { kind: 'forget-leader' }),
  snapshot: (cluster, words) => operator(cluster, first(words), { kind: 'snapshot' }),
  crash: (cluster, words) => {
    for (const id of words) cluster.server(id).crash();
    cluster.say(`${words.join(' ')} down`);
  },
  restart: (cluster, words) => {
    for (const id of words) {
      cluster.server(id).crash();
      cluster.server(id).start();
      sayStatus(cluster, id);
    }
  },
  wipe: (cluster, words) => {
    cluster.wipe(first(words));
    cluster.say(`${first(words)} down, its disk replaced by an empty one`);
  },
  join: (cluster, words) => {
    const server = cluster.servers.get(first(words)) ?? cluster.join(first(words));
    server.start();
    sayStatus(cluster, first(words));
  },
  history: (cluster, words) => {
    cluster.history(first(words), words.slice(1));
    sayStatus(cluster, first(words));
  },
  async: (cluster, words) => {
    for (const id of words) cluster.server(id).prompt = false;
    cluster.say(`writes on ${words.join(' ')} now wait for \`persist\``);
  },
  persist: (cluster, [id = '', count]) => {
    const server = cluster.server(id);
    if (server.writes.length === 0) throw new Error('No write is in progress');
    cluster.as(id, () => {
      server.finishWrites(count === undefined ? server.writes.length : Number(count));
      server.finishJobs(server.jobs.length);
    });
  },
  log: (cluster, words) => {
    for (const id of words) {
      const { log } = cluster.replica(id);
      const entries = Array.from({ length: log.lastIndex - log.start.index }, (_, at) => {
        const index = log.start.index + 1 + at;
        return log.termAt(index) === 0 ? `${index} —` : entryText(log.entryAt(index));
      });
      const start = log.start.index === 0 ? '' : `after ${log.start.index}@${log.start.term}: `;
      cluster.say(`${id}  ${start}${entries.length === 0 ? 'empty' : entries.join(', ')}`);
    }
  },
  state: (cluster, words) => {
    for (const id of words) {
      const { applied, commands } = cluster.server(id).machine;
      cluster.say(`${id}  after entry ${applied}: ${commands.length === 0 ? 'nothing' : commands.join(' ')}`);
    }
  },
  status: (cluster, words) => {
    const ids = words.length === 0 ? [...cluster.servers.keys()] : words;
    for (const id of ids) sayStatus(cluster, id, words.length > 0);
  },
  inflight: (cluster) => {
    for (const { message } of cluster.inFlight)
      cluster.say(`${message.from} → ${message.to}  ${cluster.protocol.messageText(message)}`);
    if (cluster.inFlight.length === 0) cluster.say('no messages in flight');
  },
};

function tick(cluster: GoldenCluster, [id = '', timer]: readonly string[]): void {
  const { deadline, status, timer: next } = cluster.replica(id);
  const running = next ?? (status.role === 'leader' ? 'heartbeat' : 'election');
  if (timer !== running || deadline === undefined)
    throw new Error(`${id} is ${status.role}, and its next timer is ${running}`);
  cluster.now = Math.max(cluster.now, deadline);
  cluster.say(`time is now ${clock(cluster)}`);
  cluster.step(id, { kind: 'timeout' });
}

function clock({ now }: GoldenCluster): string {
  return `${Math.round(now)} ms`;
}

/** Changes the membership: `+n4` adds a voter, `learner=n5` adds a learner, and `-n2` removes a node. */
function change(cluster: GoldenCluster, [id = '', ...words]: readonly string[]): void {
  const kinds = { auto: 'auto', simple: 'simple', joint: 'joint', explicit: 'joint-explicit' } as const;
  let transition: (typeof kinds)[keyof typeof kinds] = 'auto';
  const changes: MembershipChange[] = [];
  for (const word of words) {
    if (isKeyOf(kinds, word)) transition = kinds[word];
    else changes.push(changeOf(cluster, word));
  }
  operator(cluster, id, { kind: 'change-membership', changes, transition });
}

function changeOf(cluster: GoldenCluster, word: string): MembershipChange {
  const [, sign, node = ''] = /^(\+|-|learner=)(n\d+)$/.exec(word) ?? [];
  if (sign === '-') return { kind: 'remove', node };
  const storage = cluster.servers.get(node)?.storageId;
  const disk = storage === undefined ? undefined : { storage };
  if (sign === '+') return { kind: 'add-voter', node, ...disk };
  if (sign === 'learner=') return { kind: 'add-learner', node, ...disk };
  throw new Error(`${word} is not a membership change: use +n4, -n4 or learner=n4`);
}

/**
 * Parses a message filter: `n1->n2` for one link or `n2` for all messages to n2, optionally followed by
 * message types.
 */
function selector(words: readonly string[]): (message: Message) => boolean {
  const types = words.filter((word) => /^[A-Z]/.test(word));
  const links = words.filter((word) => !/^[A-Z]/.test(word)).map((word) => word.split('->'));
  if (links.length === 0)
    throw new Error('specify the messages: n1->n2 for one link, or n2 for all messages to n2');
  return ({ type, from, to }) =>
    (types.length === 0 || types.includes(type)) &&
    links.some((link) => (link.length === 1 ? link[0] === to : link[0] === from && link[1] === to));
}

function sayStatus(cluster: GoldenCluster, id: NodeId, full = false): void {
  const { replica } = cluster.server(id);
  if (replica === undefined) {
    cluster.say(`${id}  down`);
    return;
  }
  const { status } = replica;
  cluster.say(`${id}  ${cluster.protocol.statusText(status)}`);
  if (!full) return;
  const { configuration, index } = status.configuration;
  cluster.say(`    configuration in entry ${index}: ${describeConfiguration(configuration)}`);
  for (const text of cluster.protocol.moreTexts(status, cluster.settings)) cluster.say(`    ${text}`);
}

function setupOf(protocol: GoldenProtocol, size: number, words: readonly string[]): ClusterSetup {
  if (!Number.isInteger(size) || size < 1) throw new Error('cluster SIZE …');
  let options: object = {
    electionTimeoutMs: { min: 150, max: 300 },
    heartbeatMs: 50,
    snapshotEveryEntries: 0,
    snapshotKeepEntries: 0,
  };
  let learners: NodeId[] = [];
  let bug: string | undefined;
  for (const word of words) {
    const [name = '', value = ''] = word.split('=');
    const number = protocol.numbers[name];
    const said = protocol.switches[name] ?? protocol.optionOf(name, value);
    if (said !== undefined) options = { ...options, ...said };
    else if (number !== undefined) options = { ...options, [number]: Number(value) };
    else if (name === 'learners') learners = value.split(',');
    else if (name === 'bug') bug = value;
    else if (name !== 'disks') throw new Error(`unknown option ${word}`);
  }
  const voters = Array.from({ length: size }, (_, at) => `n${at + 1}`).filter((id) => !learners.includes(id));
  return { voters, learners, disks: words.includes('disks'), settings: { options, bug } };
}

function isKeyOf<T extends object>(record: T, key: string): key is keyof T & string {
  return Object.hasOwn(record, key);
}
