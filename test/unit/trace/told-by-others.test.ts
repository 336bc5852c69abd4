import { describe, expect, it } from 'vitest';
import { validateQueryResult } from '../../../src-main/trace/reader/validate-result.ts';
import {
  grantedColumn,
  messageRank,
  RANK_ELECTION,
  RANK_ENTRIES,
} from '../../../src-main/trace/recorder/message-facts.ts';

describe('a query result from an external trace', () => {
  it('may have a string as a scenario step, but needs a number as an event’s step', () => {
    const command = { kind: 'scenario-step', step: 'heal: all' };
    expect(() => validateQueryResult([{ event: { kind: 'operator', command, step: 4 } }])).not.toThrow();
    expect(() => validateQueryResult([{ event: { kind: 'operator', command, step: 'four' } }])).toThrow(
      'step is not a number',
    );
    expect(() => validateQueryResult({ command: { ...command, atNs: 'soon' } })).toThrow(
      'atNs is not a number',
    );
  });
});

describe('messages of an unknown protocol', () => {
  it('are ranked by name, and their replies are read from the common field names', () => {
    expect(messageRank('MsgVote', {})).toBe(RANK_ELECTION);
    expect(messageRank('Accept', { entries: [] })).toBe(RANK_ENTRIES);
    expect(grantedColumn('PromiseReply', { granted: true })).toBe(1);
    expect(grantedColumn('AcceptReply', { success: false })).toBe(0);
    expect(grantedColumn('Accept', {})).toBe(null);
  });
});
