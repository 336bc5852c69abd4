import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createInvariantChecker } from '../../../src-main/checks/model/checks.ts';
import { RULE_IDS, describeRule, listRulesForProtocol } from '../../../src-main/checks/model/rule-book.ts';
import { EVENT_KINDS } from '../../../src-main/trace/model/events.ts';
import { History } from './history.ts';
import { listRaftOnlyWords } from '../trace/raft-terms.ts';

const facts = { clientSessions: true };

describe('the checks', () => {
  it('find no violations in a correct run and check every rule that it exercises', () => {
    const run = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2').invoke('c1/1', 'put');
    run.write('n1', ['n2', 'n3'], 'no-op', 'c1/1 put x a').answer('n1', 'c1/1', 2).complete('c1/1', 2);
    run.decide(2, 'n2', 'n3').stepDown('n1').elect('n2', 2, 'n3').write('n2', ['n1'], 'no-op');
    run.invoke('c1/2', 'get').complete('c1/2', 3, { read: 'lease', value: 'a' });
    const judged = run.judge();
    expect([judged.broken, judged.unknown]).toEqual([[], []]);
    const idle = judged.rules.filter((rule) => judged.of(rule).checked === 0);
    expect(idle).toEqual(['configuration', 'stale-reads']);
  });

  it('reach the same verdicts for events in causal order as in trace order', () => {
    const run = new History('n1', 'n2', 'n3')
      .elect('n1', 1, 'n2')
      .create('n1', 'no-op')
      .sync('n1')
      .copy('n1', 'n2');
    run.atOnce(() => run.sync('n2').commit('n1', 1).apply('n1', 1));
    const checks = createInvariantChecker({ facts });
    for (const event of run.events) checks.feed(event);
    checks.finish();
    expect(checks.reports.map(({ verdict }) => verdict)).toEqual(run.judge().rules.map(() => 'holds'));
  });

  it('check only the requested rules and ask only for the events that those need', () => {
    const checks = createInvariantChecker({ facts, rules: ['election-safety'] });
    for (const event of new History('n1', 'n2').lead('n1', 1).lead('n2', 1).truncate('n2', 1).events)
      checks.feed(event);
    checks.finish();
    expect(checks.reports).toEqual([
      { rule: 'election-safety', verdict: 'violated', checked: 2, violations: 1 },
    ]);
    expect(
      checks.wants({ kind: 'send', to: 'n1', type: 'RequestVoteReply', term: 1, bytes: 1, body: {} }),
    ).toBe(false);
  });

  it('do not ask for the most frequent kinds of event', () => {
    const { kinds } = createInvariantChecker({ facts });
    const frequent = [
      'arrive',
      'deliver',
      'drop',
      'timer-armed',
      'timer-fired',
      'progress',
      'tally',
      'link',
    ] as const;
    expect(EVENT_KINDS.filter((kind) => kinds.has(kind))).not.toEqual(expect.arrayContaining([...frequent]));
    expect(frequent.filter((kind) => kinds.has(kind))).toEqual([]);
  });

  it('reject a rule that the run’s options do not guarantee', () => {
    expect(() =>
      createInvariantChecker({ facts: { clientSessions: false }, rules: ['exactly-once'] }),
    ).toThrow('The exactly-once rule requires client sessions, which are disabled');
  });

  it('keep the first findings of a rule and count the rest', () => {
    const run = new History('n1', 'n2').elect('n1', 1, 'n2').create('n1', 'no-op', 'c1/1 put x a');
    for (let at = 0; at < 40; at++) run.truncate('n1', 2).create('n1', `c1/${at + 2} put x a`);
    const judged = run.judge();
    expect(judged.of('leader-append-only').violations).toBe(40);
    expect(judged.findings('leader-append-only')).toHaveLength(16);
  });

  it('report unknown for every rule that depends on a node with missing events', () => {
    const run = new History('n1', 'n2', 'n3').elect('n1', 1, 'n2').lose('n1').restart('n1');
    expect(run.judge().unknown).toEqual(run.judge().rules);
    expect(new History('n1').lose('lab').judge().unknown).toEqual([]);
  });

  it('trust a node again once a restart has recorded its state', () => {
    const run = new History('n1', 'n2', 'n3')
      .elect('n1', 1, 'n2')
      .create('n1', 'no-op')
      .lose('n1')
      .restart('n1');
    run.elect('n1', 2, 'n2').create('n1', 'no-op').truncate('n1', 1);
    expect(run.judge().verdict('leader-append-only')).toBe('violated');
  });
});

describe('the rule book', () => {
  it.each(['raft', 'paxos'] as const)('lists the rules that apply to %s', (protocol) => {
    const checks = createInvariantChecker({ facts: { protocol, clientSessions: true }, rules: RULE_IDS });
    const judged = new Set<string>(checks.reports.map(({ rule }) => rule));
    expect(listRulesForProtocol(protocol)).toEqual(RULE_IDS.filter((id) => judged.has(id)));
  });

  it('uses no Raft terms for Paxos', () => {
    const texts = listRulesForProtocol('paxos').flatMap(
      (id) => Object.values(describeRule(id, 'paxos')) as string[],
    );
    expect(texts.flatMap(listRaftOnlyWords)).toEqual([]);
  });
});

describe('the manual page on checks', () => {
  const page = readFileSync(resolve(import.meta.dirname, '../../../resources/docs/checks.md'), 'utf8');

  it.each(['raft', 'paxos', 'basic-paxos'] as const)(
    'lists each rule of %s with its description and source',
    (protocol) => {
      for (const id of listRulesForProtocol(protocol)) {
        const { name, says, source } = describeRule(id, protocol);
        const rows = page.split('\n').filter((line) => line.startsWith('| ') && line.includes(name));
        expect(
          rows.some((row) => row.includes(says) && row.includes(source)),
          id,
        ).toBe(true);
        expect(page).toContain(`\`${id}\``);
      }
    },
  );
});
