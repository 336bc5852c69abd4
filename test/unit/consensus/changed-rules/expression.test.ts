import { describe, expect, it } from 'vitest';
import {
  CHANGEABLE_RULES,
  CHANGEABLE_RULE_NAMES,
} from '../../../../src-main/consensus/changed-rules/catalog.ts';
import {
  compileRules,
  findRuleMistake,
  readChangedRules,
} from '../../../../src-main/consensus/changed-rules/changed-rules.ts';
import {
  compileExpression,
  ExpressionError,
} from '../../../../src-main/consensus/changed-rules/expression.ts';
import { PROTOCOLS } from '../../../../src-main/consensus/protocols.ts';
import { getQuorumSize, readQuorums } from '../../../../src-main/trace/model/quorums.ts';
import fc from '../../../support/fast-check.ts';

describe('the language of rules', () => {
  it.each([
    ['1 + 2 * a - b / 4', 5.75],
    ['(1 + 2) * a % 4', 1],
    ['2 ** a ** 2', 512],
    ['(-2) ** 2 + -(2 ** 2) + 2 ** -1', 0.5],
    ['min(a, b, 4) + max(a, b)', 8],
    ['floor(b / 2) + ceil(b / 2) + abs(a - b)', 7],
    ['a < b && !(a == b) ? 1 : 2', 1],
    ['a > b || a != 3 ? 1 : b >= 5 && a <= 3 ? 2 : 3', 2],
    ['true || false && false ? 1 : 0', 1],
  ])('evaluates %s', (text, value) => {
    expect(compileExpression(text, ['a', 'b'], 'number')([3, 5])).toBe(value);
  });

  it.each([
    ['commit', 'entry.term = leader.term', 11, 'write =='],
    ['commit', 'copies > 1 and nodes > 1', 11, 'write &&'],
    ['commit', 'copies ≥ 2', 7, 'write >='],
    ['commit', 'copies > 1 && copy > 1', 14, 'unknown variable "copy". This rule can use entry.term'],
    ['commit', 'copies > 1 && copies', 14, 'expected a condition'],
    ['commit', '1 < copies < 3', 11, 'Join two comparisons'],
    ['commit', 'copies > 1 nodes > 2', 11, 'expected an operator'],
    ['commit', '(copies > 1', 11, 'unclosed ('],
    ['commit', 'entry["term"] == 1', 5, 'expected a dot'],
    ['commit', 'copies == "3"', 10, 'expected a number'],
    ['commit', ' ', 0, 'the rule is empty'],
    ['commit', `${'('.repeat(400)}true`, 300, 'at most 300 characters'],
    ['timeout', 'minMs * 2 ^ attempt', 10, 'write **'],
    ['timeout', 'minMs + -2 ** attempt', 8, 'add parentheses'],
    ['timeout', 'minMs + random()', 8, 'without ()'],
    ['timeout', 'minMs + sqrt(node)', 8, 'unknown function "sqrt"'],
    ['timeout', 'min(minMs)', 0, 'two or more numbers'],
    ['timeout', 'minMs.constructor.constructor(1)', 0, 'unknown function'],
    ['timeout', 'minMs + __proto__', 8, 'unknown variable'],
    ['votesNeeded', 'nodes / 2 + 1', 0, 'gives 2.5 for 3 nodes. Use floor() or ceil()'],
    ['votesNeeded', 'nodes > 2', 0, 'expected a number'],
  ] as const)('points at the mistake in %s=%s', (name, text, offset, hint) => {
    expect(findRuleMistake(name, text)).toEqual({ offset, hint: expect.stringContaining(hint) });
  });

  it('accepts every standard rule', () => {
    for (const name of CHANGEABLE_RULE_NAMES)
      expect(findRuleMistake(name, CHANGEABLE_RULES[name].standard)).toBeUndefined();
  });

  it('gives a number or a mistake with a position for any text', async () => {
    const token = fc.constantFrom(
      ...'a a.b this null 1 .5 ( ) [ ] , . ?. ? : - ! ~ + ** < == && ?? >>> min abs "x" true # 1e'.split(' '),
      ' ',
    );
    await fc.assert(
      fc.property(fc.array(token, { maxLength: 8 }), (tokens) => {
        const text = tokens.join('');
        let outcome: unknown;
        try {
          outcome = compileExpression(text, ['a', 'a.b'], 'number')([1, 2]);
        } catch (error) {
          outcome = error instanceof ExpressionError && error.offset <= text.length + 1 ? 0 : error;
        }
        expect(outcome).toBeTypeOf('number');
      }),
      { numRuns: 5_000 },
    );
  });
});

describe('the option rules', () => {
  it('does not count the standard expression, or an invalid one in a trace, as a change', () => {
    expect(
      readChangedRules({
        rules: { commit: 'entry.term==leader.term', vote: 'oops', x: 'true', logCheck: 1 },
      }),
    ).toBeUndefined();
    expect(readChangedRules({ rules: { commit: 'true', vote: 'oops' } })).toEqual({ commit: 'true' });
  });

  it('limits a quorum to between one voter and all', () => {
    const rules = { votesNeeded: '4', copiesNeeded: 'nodes - 4' };
    const { elect, commit } = readQuorums({ rules });
    expect([3, 5, 7].map((voters) => [getQuorumSize(voters, elect), getQuorumSize(voters, commit)])).toEqual([
      [3, 1],
      [4, 1],
      [4, 3],
    ]);
    expect(compileRules(rules).votesNeeded?.([3])).toBe(3);
  });

  it('refuses what cannot run', () => {
    const { raft, paxos } = PROTOCOLS;
    expect(raft.options.flaw({ ...raft.options.defaults, rules: { accept: 'true' } })).toMatch(
      /^rules.accept is not a rule of Raft, but of Paxos/,
    );
    expect(
      raft.options.flaw({ ...raft.options.defaults, electionTimer: 'ticks', rules: { timeout: '200' } }),
    ).toMatch(/needs electionTimer: random/);
    const flexible = { ...paxos.options.defaults, quorums: { prepare: 4, accept: 2 } };
    expect(paxos.options.flaw({ ...flexible, rules: { acceptsNeeded: '1' } })).toMatch(
      /cannot be combined with quorums/,
    );
  });

  it('lets only the timeout change during a run', () => {
    const { raft, paxos } = PROTOCOLS;
    expect(
      raft.options.validateChanges(raft.options.defaults, { rules: { timeout: '200' } }),
    ).toBeUndefined();
    expect(raft.options.validateChanges(raft.options.defaults, { rules: { vote: 'true' } })).toMatch(
      /^rules.vote cannot be changed/,
    );
    expect(paxos.options.validateChanges(paxos.options.defaults, { rules: { adopt: '0' } })).toMatch(
      /^rules.adopt cannot be changed/,
    );
  });
});
