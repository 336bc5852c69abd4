import { afterAll, describe, expect, it } from 'vitest';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { ExchangeFolder, withTrace } from './exchange-helpers.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

interface Seen {
  view: number;
  last: number;
  commit: number;
  role: string;
}

/**
 * Builds a trace in the log format of CCF (Confidential Consortium Framework). It tracks the state that each
 * node prints in its log lines, and the caller updates that state between lines.
 */
class Story {
  readonly lines: string[] = [];
  readonly #nodes = new Map<string, Seen>();

  at(id: string): Seen {
    const known = this.#nodes.get(id) ?? { view: 0, last: 0, commit: 0, role: 'Follower' };
    this.#nodes.set(id, known);
    return known;
  }

  say(id: string, what: string, more: object = {}): this {
    const { view, last, commit, role } = this.at(id);
    const state = {
      node_id: id,
      current_view: view,
      last_idx: last,
      commit_idx: commit,
      leadership_state: role,
      membership_state: 'Active',
      committable_indices: [],
    };
    const msg = { function: what, state, ...more };
    this.lines.push(JSON.stringify({ h_ts: String(this.lines.length), tag: 'raft_trace', msg }));
    return this;
  }

  write(leader: string, ...more: object[]): void {
    const node = this.at(leader);
    this.say(leader, 'replicate', { view: node.view, seqno: node.last + 1, globally_committable: true });
    // The format of this line differs between CCF versions.
    for (const configuration of more)
      this.say(leader, 'add_configuration', node.last === 0 ? { args: { configuration } } : configuration);
    node.last++;
  }

  /** Sends the follower all entries that it lacks, and records its reply. */
  bring(leader: string, follower: string, prevTerm: number, from = this.at(follower).last): void {
    const [sender, receiver] = [this.at(leader), this.at(follower)];
    const packet = {
      msg: 'raft_append_entries',
      idx: sender.last,
      prev_idx: from,
      term: sender.view,
      prev_term: prevTerm,
      leader_commit_idx: sender.commit,
      term_of_idx: sender.view,
    };
    this.say(leader, 'send_append_entries', { packet, to_node_id: follower, match_idx: 0, sent_idx: from });
    this.say(follower, 'recv_append_entries', { packet, from_node_id: leader });
    if (receiver.view < sender.view) {
      Object.assign(receiver, { view: sender.view, role: 'Follower' });
      this.say(follower, 'become_follower', { configurations: [] });
    }
    receiver.last = from;
    while (receiver.last < sender.last) {
      this.say(follower, 'execute_append_entries_sync', { from_node_id: leader });
      receiver.last++;
      const isNews = receiver.last > receiver.commit && receiver.last <= sender.commit;
      if (isNews) this.commit(follower, receiver.last, []);
    }
    const response = {
      msg: 'raft_append_entries_response',
      term: receiver.view,
      last_log_idx: receiver.last,
      success: 'OK',
    };
    this.say(follower, 'send_append_entries_response', { packet: response, to_node_id: leader });
    this.say(leader, 'recv_append_entries_response', { packet: response, from_node_id: follower });
  }

  commit(id: string, idx: number, configurations: readonly object[]): void {
    this.say(id, 'commit', { args: { idx }, configurations });
    this.at(id).commit = idx;
  }
}

const nodes = (...ids: readonly string[]) =>
  Object.fromEntries(ids.map((id) => [id, { address: `${id}:4` }]));
const ALONE = { idx: 1, nodes: nodes('0'), rid: 1 };
const THREE = { idx: 3, nodes: nodes('0', '1', '2'), rid: 3 };

/**
 * Node 0 starts a service and adds two nodes. While partitioned, it appends an entry that is not replicated.
 * Node 1 is elected and overwrites that entry.
 */
function story(): Story {
  const told = new Story();
  Object.assign(told.at('0'), { view: 2, role: 'Leader' });
  told.say('0', 'become_leader', { configurations: [] });
  told.write('0', ALONE);
  told.write('0');
  told.commit('0', 2, [ALONE]);
  told.write('0', THREE);
  told.bring('0', '1', 0);
  told.bring('0', '2', 0);
  told.commit('0', 3, [ALONE, THREE]);
  told.write('0');
  Object.assign(told.at('1'), { view: 3, role: 'Candidate' });
  told.say('1', 'become_candidate', { configurations: [THREE] });
  const asked = {
    msg: 'raft_request_vote',
    term: 3,
    last_committable_idx: 3,
    term_of_last_committable_idx: 2,
  };
  told.say('1', 'send_request_vote', { packet: asked, to_node_id: '2' });
  told.say('2', 'recv_request_vote', { packet: asked, from_node_id: '1' });
  Object.assign(told.at('2'), { view: 3 });
  told.say('2', 'become_follower', { configurations: [THREE] });
  const response = { msg: 'raft_request_vote_response', term: 3, vote_granted: true };
  told.say('2', 'send_request_vote_response', { packet: response, to_node_id: '1' });

  told.say('1', 'recv_request_vote_response', { packet: response, from_node_id: '2' });
  Object.assign(told.at('1'), { role: 'Leader' });
  told.say('1', 'become_leader', { configurations: [THREE] });
  told.write('1');
  told.bring('1', '2', 2);
  told.commit('1', 4, [THREE]);
  told.bring('1', '0', 2, 3);
  return told;
}

describe('a CCF consensus trace', () => {
  it('is imported with its nodes, roles, terms, logs, members, messages and elections', async () => {
    const { out, format } = await folder.imported(folder.write('ndjson', story().lines.join('\n')));
    expect(format).toBe('ccf-ndjson');
    withTrace(out, (trace) => {
      const { nodes: names, durationNs, protocol } = trace.query('info', {});
      expect([names, protocol]).toEqual([['n0', 'n1', 'n2'], 'raft']);
      const { nodes: states } = trace.query('stateAt', { atNs: durationNs });
      const log = [
        { first: 1, last: 3, term: 2 },
        { first: 4, last: 4, term: 3 },
      ];
      expect(states).toMatchObject([
        { role: 'follower', term: 3, log, commit: 4 },
        { role: 'leader', term: 3, log, commit: 4 },
        { role: 'follower', term: 3, log, leader: 'n1' },
      ]);
      expect(states[1]?.configuration?.configuration.voters).toEqual(['n0', 'n1', 'n2']);
      expect(trace.query('elections', {}).elections.at(-1)).toMatchObject({
        term: 3,
        leader: 'n1',
        voters: ['n1', 'n2'],
      });
      const { rows } = trace.query('messages', { fromNs: 0, toNs: 1e12, limit: 50, heartbeats: true });
      expect(rows.filter(({ type }) => type === 'AppendEntries')).toHaveLength(4);
    });
  });

  it('treats a node as running once others mention it, so that no leader appears lost', async () => {
    const told = story();
    const { out } = await folder.imported(folder.write('ndjson', told.lines.join('\n')));
    withTrace(out, (trace) => {
      const lost = trace.query('leaderless', {}).leaderless.filter(({ leader }) => leader === 'n0');
      // The partitioned leader counts as lost only when node 1 is elected.
      expect(lost.map(({ election }) => election)).toEqual([2]);
    });
  });

  it('violates no rule, although CCF has its own membership change protocol', async () => {
    const { out } = await folder.imported(folder.write('ndjson', story().lines.join('\n')));
    const { rules } = await checkTrace(out);
    expect(rules.flatMap(({ findings }) => findings.map(({ text }) => text))).toEqual([]);
    const compared = rules.filter(({ checked }) => checked > 0).map(({ id }) => id);
    expect(compared).toEqual(
      expect.arrayContaining(['election-safety', 'log-matching', 'committed-is-durable']),
    );
  });

  it('gives the verdict unknown for anything that it does not record', async () => {
    const { out } = await folder.imported(folder.write('ndjson', story().lines[0] ?? ''));
    const { rules, linearizability } = await checkTrace(out);
    expect(rules.filter(({ checked, verdict }) => checked === 0 && verdict !== 'unknown')).toEqual([]);
    expect(linearizability).toMatchObject({
      verdict: 'unknown',
      reason: 'the trace does not record client operations',
    });
  });

  it('that violates a rule gets the verdict violated', async () => {
    const told = story();
    Object.assign(told.at('2'), { role: 'Leader' });
    told.say('2', 'become_leader', { configurations: [THREE] });
    const { out } = await folder.imported(folder.write('ndjson', told.lines.join('\n')));
    const broken = (await checkTrace(out)).rules.filter(({ verdict }) => verdict === 'violated');
    expect(broken.map(({ id }) => id)).toContain('election-safety');
  });

  it('may lack the log envelope, start mid-run, and use hashes as node ids', async () => {
    const [one, other] = ['9f86d081884c7d65', '9f86d081aa11bb22'].map((id) => id.repeat(4));
    const line = (node_id: string | undefined, leadership_state: string, last_idx: number) =>
      JSON.stringify({
        function: 'replicate',
        seqno: last_idx + 1,
        state: { node_id, current_view: 7, last_idx, commit_idx: 4, leadership_state },
      });
    const text = [line(one, 'Leader', 8), line(other, 'Follower', 6)].join('\n');
    const { out } = await folder.imported(folder.write('ndjson', text));
    withTrace(out, (trace) => {
      const { nodes: states } = trace.query('stateAt', { atNs: 1e12 });
      expect(states).toMatchObject([
        { id: 'n9f86d081', role: 'leader', term: 7, lastIndex: 9, commit: 4 },
        { id: 'n9f86d081a', role: 'follower', term: 7 },
      ]);
      expect(JSON.stringify(trace.query('info', {}).options)).toMatch(/"workedOut":\["entry terms/);
    });
  });

  it('is rejected with the name of an invalid field', async () => {
    const file = folder.write(
      'ndjson',
      story().lines.join('\n').replace('"current_view":3', '"current_view":"3"'),
    );
    await expect(folder.imported(file)).rejects.toThrow(
      /line \d+: state\.current_view is not valid in a CCF consensus trace/,
    );
  });
});
