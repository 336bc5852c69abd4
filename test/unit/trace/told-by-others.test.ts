import { describe, expect, it } from 'vitest';
import { validateQueryResult } from '../../../src-main/trace/reader/validate-result.ts';
import {
  grantedColumn,
  messageRank,
  RANK_ELECTION,
  RANK_ENTRIES,
} from '../../../src-main/trace/recorder/message-facts.ts';

describe('an answer from a trace of somebody else', () => {
  it('may name a refused step in words, and holds a number where a step of a node is meant', () => {
    const command = { kind: 'scenario-step', step: 'heal: all' };
    expect(() => validateQueryResult([{ event: { kind: 'operator', command, step: 4 } }])).not.toThrow();
    expect(() => validateQueryResult([{ event: { kind: 'operator', command, step: 'four' } }])).toThrow(
      'step is no number',
    );
    expect(() => validateQueryResult({ command: { ...command, atNs: 'soon' } })).toThrow('atNs is no number');
  });
});

describe('messages of a protocol that the lab does not know', () => {
  it('rank by their names and are answered as most protocols answer', () => {
    expect(messageRank('MsgVote', {})).toBe(RANK_ELECTION);
    expect(messageRank('Accept', { entries: [] })).toBe(RANK_ENTRIES);
    expect(grantedColumn('PromiseReply', { granted: true })).toBe(1);
    expect(grantedColumn('AcceptReply', { success: false })).toBe(0);
    expect(grantedColumn('Accept', {})).toBe(null);
  });
});
