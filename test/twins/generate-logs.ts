/** Generates the logs of an etcd cluster from a seed: long server names, and leaders that crash or are deposed. */
import { Random } from './random.ts';

const START_MS = Date.UTC(2026, 2, 9, 7);

/** Returns the text of each server's log by the server's name. */
export function generateLogs(seed: number, failovers?: number): Map<string, string> {
  const random = new Random(seed);
  const domain = '.control-plane'.repeat(random.integer(1, 8));
  const names = Array.from({ length: random.pick([3, 5, 19]) }, (_, at) => `etcd-${at + 1}${domain}`);
  const logs = new Map(names.map((name) => [name, '']));
  const id = (name: string): string => (0xa1 + names.indexOf(name)).toString(16);
  let [nowMs, term] = [0, 1];
  const log = (name: string, msg: string, fields: object = {}): void => {
    const ts = new Date(START_MS + ++nowMs).toISOString();
    logs.set(
      name,
      `${logs.get(name)}${JSON.stringify({ level: 'info', ts, caller: 'x.go:1', msg, ...fields })}\n`,
    );
  };
  const start = (name: string): void => {
    const cluster = names.map((one) => `${one}=http://${one}:2380`).join(',');
    log(name, 'starting an etcd server', { name, 'etcd-version': '3.5.9', 'initial-cluster': cluster });
    log(name, 'starting local member', { 'local-member-id': id(name) });
    log(name, `${id(name)} became follower at term ${term}`);
    const position = `commit: 9, applied: 0, lastindex: 9, lastterm: ${term}`;
    log(name, `newRaft ${id(name)} [peers: [${names.map(id).join(',')}], term: ${term}, ${position}]`);
  };
  const follow = (name: string, leader: string): void =>
    log(name, `raft.node: ${id(name)} elected leader ${id(leader)} at term ${term}`);
  const elect = (leader: string, running: readonly string[]): void => {
    log(leader, `${id(leader)} is starting a new election at term ${term++}`);
    log(leader, `${id(leader)} became candidate at term ${term}`);
    const position = `logterm: ${term - 1}, index: 9`;
    for (const name of running) {
      if (name !== leader) {
        log(name, `${id(name)} became follower at term ${term}`);
        const vote = `cast MsgVote for ${id(leader)} [${position}] at term ${term}`;
        log(name, `${id(name)} [${position}, vote: 0] ${vote}`);
      }
      log(leader, `${id(leader)} received MsgVoteResp from ${id(name)} at term ${term}`);
    }
    log(leader, `${id(leader)} became leader at term ${term}`);
    for (const name of running) follow(name, leader);
  };

  names.forEach(start);
  let leader = random.pick(names);
  nowMs += random.integer(1_000, 2_000);
  elect(leader, names);
  for (let left = failovers ?? random.integer(2, 6); left > 0; left--) {
    const lost = leader;
    const others = names.filter((name) => name !== lost);
    const hasCrashed = left === 1 || random.pick([true, false]);
    nowMs += random.integer(5_000, 200_000);
    if (hasCrashed) {
      const fields = { 'peer-id': id(lost), error: 'EOF' };
      for (const name of others) log(name, 'peer became inactive (message send to peer failed)', fields);
      nowMs += random.integer(1_000, 2_000);
    }
    leader = random.pick(others);
    elect(leader, hasCrashed ? others : names);
    if (!hasCrashed) continue;
    nowMs += random.integer(2_000, 30_000);
    start(lost);
    follow(lost, leader);
  }
  return logs;
}
