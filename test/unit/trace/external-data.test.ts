import { describe, expect, it } from 'vitest';
import { validateQueryResult } from '../../../src-main/trace/reader/validate-result.ts';
import {
  getReplyGrantedFlag,
  getMessagePriority,
  MESSAGE_PRIORITY_ELECTION,
  MESSAGE_PRIORITY_ENTRIES,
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
    expect(getMessagePriority('MsgVote', {})).toBe(MESSAGE_PRIORITY_ELECTION);
    expect(getMessagePriority('Accept', { entries: [] })).toBe(MESSAGE_PRIORITY_ENTRIES);
    expect(getReplyGrantedFlag('PromiseReply', { granted: true })).toBe(1);
    expect(getReplyGrantedFlag('AcceptReply', { success: false })).toBe(0);
    expect(getReplyGrantedFlag('Accept', {})).toBe(null);
  });
});
