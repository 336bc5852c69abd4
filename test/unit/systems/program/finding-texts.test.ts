import { describe, expect, it } from 'vitest';
import { IncrementalRunChecker } from '../../../../src-main/checks/live/run-checks.ts';
import { orderFindings } from '../../../../src-main/checks/model/finding-order.ts';
import { combineRuleVerdicts, toRuleVerdict } from '../../../../src-main/checks/model/run-verdict.ts';
import { buildRuleStatusRows, listFindings } from '../../../../src-main/explain/findings/check-rows.ts';
import { groupFindings } from '../../../../src-main/explain/findings/finding-groups.ts';
import { RAFT_COVERAGE } from '../../../../src-main/systems/program/program-coverage.ts';
import { CAS_MISMATCH_ERROR, formatEventId } from '../../../../src-main/trace/model/events.ts';
import { accept, Conversation } from './conversation.ts';
import { PAPER } from './dialects.ts';

/** Returns the findings of the live checker, which skips the events that no rule asks for. */
function checkLive({ events }: Conversation) {
  const checker = new IncrementalRunChecker({ clientSessions: false, coverage: RAFT_COVERAGE });
  for (const event of events) if (checker.wants(event)) checker.feed(event);
  checker.finish();
  return checker.takeFindings();
}

function findText(run: Conversation, rule: string): string {
  return checkLive(run).find((finding) => finding.rule === rule)?.text ?? 'no finding';
}

function listCitedDeliveries(run: Conversation, rule: string): string[] {
  const cited = checkLive(run).find((finding) => finding.rule === rule)?.events ?? [];
  return run.events.flatMap((event) =>
    event.kind === 'deliver' && cited.includes(formatEventId(event)) ? [event.message] : [],
  );
}

/** n0 has asked for votes in term 3, and the vote of n1 for term 2 arrives only now. */
function receiveOldVote() {
  const run = new Conversation(PAPER);
  const vote = run.askVote('n0', 'n1', 2).deliver().answer(true);
  run.askVote('n0', 'n1', 3);
  return { run, vote: vote.deliver() };
}

describe('a leader without a majority of votes', () => {
  const RULE = 'elected-by-majority';
  /** Lets n0 act as leader, and returns the sentences between the count of its votes and the requirement. */
  function lead(run: Conversation, term: number): string[] {
    run.append('n0', 'n1', term, [0, 0], []);
    expect(findText(run, RULE)).toMatch(/^n0 leads term .* only after a majority .* \(Raft §5\.2\)\.$/);
    return findText(run, RULE).split('. ').slice(1, -1);
  }

  it('is shown the vote of an earlier term that arrived late', () => {
    const { run, vote } = receiveOldVote();
    expect(lead(run, 3)).toEqual(['During this election, it received a vote from n1 for term 2']);
    expect(listCitedDeliveries(run, RULE)).toEqual([vote.id]);
  });

  it('is shown a refusal', () => {
    const run = new Conversation(PAPER);
    const refusal = run.askVote('n0', 'n1', 1).deliver().answer(false).deliver();
    expect(lead(run, 1)).toEqual(['During this election, it received a refusal from n1']);
    expect(listCitedDeliveries(run, RULE)).toEqual([refusal.id]);
  });

  it('is shown the votes of its earlier election', () => {
    const run = new Conversation(PAPER, 5).elect('n0', 1, ['n1']).elect('n0', 2, ['n2']);
    expect(lead(run, 2)).toEqual(['In an earlier election, it had received a vote from n1 for term 1']);
  });

  it('is shown a pre-vote', () => {
    const run = new Conversation(PAPER);
    run.send('n0', 'n1', { type: 'pre_vote', term: 1, last_log_index: 0, last_log_term: 0 }).deliver();
    const preVote = run.send('n1', 'n0', { type: 'pre_vote_ok', term: 1, vote_granted: true }).deliver();
    run.askVote('n0', 'n1', 1).deliver().answer(true);
    expect(lead(run, 1)).toEqual(['It had received a pre-vote from n1, but a pre-vote is not a vote']);
    expect(listCitedDeliveries(run, RULE)).toEqual([preVote.id]);
  });

  it.each([
    ['that it did not step down', false, 2, /^It led term 1 before, .* must become a follower$/],
    ['that it restarted as leader', true, 1, /^It led term 1 before it restarted/],
  ])('is shown %s', (_name, isRestarted, term, clue) => {
    const run = new Conversation(PAPER).elect('n0', 1, ['n1']);
    run.append('n0', 'n1', 1, [0, 0], []);
    if (isRestarted) run.start('n0');
    expect(lead(run, term)).toEqual(['It did not ask for votes first', expect.stringMatching(clue)]);
  });

  it('is not shown replies that would not have given it a majority', () => {
    const run = new Conversation(PAPER, 5);
    run.askVote('n0', 'n1', 1).deliver().answer(false).deliver();
    expect(lead(run, 1)).toEqual([]);
  });

  it('is not shown votes that its previous process received', () => {
    const run = new Conversation(PAPER).elect('n0', 1, ['n1']);
    run.start('n0');
    run.askVote('n0', 'n1', 2);
    expect(lead(run, 2)).toEqual([]);
  });
});

describe('a commit without a majority', () => {
  const RULE = 'committed-by-majority';

  it('says how much each follower had confirmed', () => {
    const run = new Conversation(PAPER, 5).elect('n0', 1, ['n1', 'n2']);
    accept(run.append('n0', 'n1', 1, [0, 0], [1, 1]));
    accept(run.append('n0', 'n2', 1, [0, 0], [1]));
    run.append('n0', 'n1', 1, [2, 1], [], 2);
    expect(findText(run, RULE)).toBe(
      'n0 announces in term 1 that entry 2 is committed, but it knows of only 2 of the 3 nodes that must have that entry, itself included. Confirmed to it in this term: up to entry 2 by n1, up to entry 1 by n2, nothing by n3, nothing by n4. A leader may commit an entry only after a majority has confirmed it in the current term (Raft §5.3 and §5.4.2).',
    );
  });

  it('shows a confirmation of an earlier term', () => {
    const run = new Conversation(PAPER, 5).elect('n0', 1, ['n1', 'n2']);
    const old = run.append('n0', 'n1', 1, [0, 0], [1]).deliver().answer(true);
    run.elect('n0', 2, ['n2', 'n3'], 1, 1);
    const current = accept(run.append('n0', 'n2', 2, [0, 0], [1]));
    old.deliver();
    run.append('n0', 'n2', 2, [1, 1], [], 1);
    expect(findText(run, RULE)).toMatch(/entry 1 of term 1 .* earlier term 1, .*: up to entry 1 by n1\./);
    expect(listCitedDeliveries(run, RULE)).toEqual([current.id, old.id]);
  });

  it('shows a refusal only if it was the latest reply', () => {
    const commitAfter = (...replies: boolean[]): string => {
      const run = new Conversation(PAPER).elect('n0', 1, ['n1']);
      for (const isYes of replies) run.append('n0', 'n1', 1, [0, 0], []).deliver().answer(isYes).deliver();
      run.append('n0', 'n1', 1, [0, 0], [1], 1);
      return findText(run, RULE);
    };
    expect(commitAfter(true, false)).toContain('The latest reply from n1 was a refusal');
    expect(commitAfter(false, true)).toMatch(/nothing by n2\. A leader/);
  });
});

describe('a second vote', () => {
  function voteTwice(between: (run: Conversation) => unknown): string {
    const run = new Conversation(PAPER).elect('n0', 1, ['n1']);
    between(run);
    return findText(run.elect('n2', 1, ['n1']), 'vote-durability');
  }

  it('names the AppendEntries that came in between', () => {
    expect(voteTwice((run) => accept(run.append('n0', 'n1', 1, [0, 0], [])))).toMatch(
      /In between, it received an AppendEntries .* only when its term increases/,
    );
  });

  it('names the restart of the voter, and its empty folder only if it was empty', () => {
    expect(voteTwice((run) => run.start('n1'))).toMatch(
      /n1 restarted .* its term and vote .* \(Raft Figure 2\)\.$/,
    );
    expect(voteTwice((run) => run.start('n1', true))).toMatch(/n1 kept nothing in its data folder\.$/);
  });

  it('names neither the restart of another node nor one before the first vote', () => {
    const plain =
      'n1 votes for n2 in term 1, but had already voted for n0 in that term. A node has one vote per term (Raft §5.2).';
    expect(voteTwice((run) => run.start('n2', true))).toBe(plain);
    const run = new Conversation(PAPER);
    run.start('n1', true);
    expect(findText(run.elect('n0', 1, ['n1']).elect('n2', 1, ['n1']), 'vote-durability')).toBe(plain);
  });
});

describe('a history that is not linearizable', () => {
  function lead(run: Conversation, node: string, term: number): Conversation {
    accept(run.elect(node, term, ['n1']).append(node, 'n1', term, [0, 0], []));
    return run;
  }

  /** A client asks n1, and `by` writes the reply. */
  function call(run: Conversation, by: string, request: object, result: object = {}, code?: number): void {
    const operation = `c1/${run.events.length}`;
    run.record('load', { kind: 'invoke', operation, client: 'c1', key: 'x', ...request });
    run.record('n1', { kind: 'answer', operation, outcome: 'ok', by, ...(code && { code }) });
    run.record('load', { kind: 'complete', operation, outcome: 'ok', attempts: 1, node: 'n1', ...result });
  }

  /** n0 acknowledges a write as the leader of term 1, and `reader` later does not find the key. */
  function loseWrite(reader: string, between: (run: Conversation) => unknown = () => undefined): string {
    const run = lead(new Conversation(PAPER), 'n0', 1);
    call(run, 'n0', { call: 'put', value: '1' });
    between(run);
    call(run, reader, { call: 'get' }, { value: null }, 20);
    return findText(run, 'linearizability');
  }

  it('names a cas, error 22, and the leader that had been replaced', () => {
    const run = lead(new Conversation(PAPER), 'n0', 1);
    call(run, 'n0', { call: 'put', value: '1' });
    lead(run, 'n2', 2);
    call(run, 'n2', { call: 'cas', expected: '1', value: '2' });
    call(
      run,
      'n0',
      { call: 'cas', expected: '2', value: '3' },
      { outcome: 'fail', error: CAS_MISMATCH_ERROR },
      22,
    );
    expect(findText(run, 'linearizability')).toContain(
      'c1 cas 1 to 2, c1 cas 2 to 3, mismatch (Herlihy and Wing 1990). n2 answered “cas 1 to 2” as the leader of term 2. n0 answered “cas 2 to 3, mismatch” with error 22 (the key has another value) when it was no longer the leader: it led term 1, but n2 already led term 2. A leader may have been replaced',
    );
  });

  it('names error 20, and a node that was never the leader', () => {
    expect(loseWrite('n2')).toContain(
      'n2 answered “read nothing” with error 20 (the key does not exist) and had never been the leader.',
    );
  });

  it('does not blame the role of a current leader', () => {
    expect(loseWrite('n0')).toMatch(
      /as the leader of term 1\. A leader must apply each committed entry once/,
    );
    expect(loseWrite('n2', (run) => lead(run, 'n2', 2))).toMatch(
      /leader of term 2\. .* a new leader must apply/,
    );
  });

  it('names a restart only of the leader that answered', () => {
    const afterRestartOf = (node: string): string =>
      loseWrite('n2', (run) => {
        run.start(node, true);
        lead(run, 'n2', 2);
      });
    expect(afterRestartOf('n2')).toMatch(
      / n2 restarted in between, so it may not have saved its log before it answered, or not have applied the log again \(Raft Figure 2\)\. n2 kept nothing in its data folder\.$/,
    );
    expect(afterRestartOf('n0')).toMatch(/before it answers \(Raft §5\.3 and §8\)\.$/);
  });

  it('says nothing about leaders if no Raft was recognised', () => {
    const run = new Conversation(PAPER);
    call(run, 'n0', { call: 'put', value: '1' });
    call(run, 'n2', { call: 'get' }, { value: null });
    expect(findText(run, 'linearizability')).toMatch(/n0 answered “write 1”\. n2 answered “read nothing”\.$/);
  });
});

describe('the order of findings', () => {
  const listRules = (findings: readonly { rule: string }[]): string[] => findings.map(({ rule }) => rule);

  it('puts the cause before the symptom of the same message, wherever findings are listed', () => {
    const { run } = receiveOldVote();
    run.elect('n2', 3, ['n1']).append('n2', 'n1', 3, [0, 0], []);
    run.append('n0', 'n1', 3, [0, 0], []);
    const { findings, reports } = run.check();
    const rules = reports.map((report) =>
      toRuleVerdict(
        report,
        findings.filter(({ rule }) => rule === report.rule),
      ),
    );
    const verdict = combineRuleVerdicts(rules, { coverage: RAFT_COVERAGE, gaps: 0 });
    const expected = ['elected-by-majority', 'election-safety'];
    expect(listRules(findings)).toEqual(expected.toReversed());
    expect(listRules(verdict.findings)).toEqual(expected);
    expect(listRules(checkLive(run))).toEqual(expected);
    expect(listRules(listFindings(null, findings))).toEqual(expected);
    expect(groupFindings(findings).flatMap((group) => group.map(({ first }) => first.rule))).toEqual(
      expected,
    );
    expect(
      buildRuleStatusRows(null, null, verdict)
        .map(({ id }) => id)
        .slice(0, 2),
    ).toEqual(expected);
  });

  it('treats an unknown rule as a cause, but does not move it before an earlier, separate symptom', () => {
    const at = (rule: string, atNs: number) => ({ rule, atNs, events: [`n0/1/${atNs}`] });
    const findings = [
      at('linearizability', 2),
      at('election-safety', 1),
      at('new', 2),
      at('log-matching', 2),
    ];
    expect(listRules(orderFindings(findings))).toEqual([
      'election-safety',
      'new',
      'log-matching',
      'linearizability',
    ]);
  });
});
