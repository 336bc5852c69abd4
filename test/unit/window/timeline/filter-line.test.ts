import { describe, expect, it } from 'vitest';
import { getFilterCompletions, parseFilter } from '../../../../src-renderer/stores/filter-line.ts';
import { reporting } from '../../../support/facts.ts';

const RAFT = { nodes: ['n1', 'n2', 'n3'], protocol: 'raft' };

describe('a filter line', () => {
  it('is parsed into fields, with the remaining words as text', () => {
    expect(parseFilter('node:n3 type:RequestVote term:5 fate:lost some text', RAFT)).toEqual({
      filter: { nodes: ['n3'], types: ['RequestVote'], terms: [5], fates: ['lost'], text: 'some text' },
      error: null,
    });
    expect(parseFilter('   ', RAFT).filter).toEqual({});
  });

  it('accepts several values per field, and ranges of terms', () => {
    expect(parseFilter('node:n1,n2 term:2-4,9 fate:lost fate:dropped', RAFT).filter).toEqual({
      nodes: ['n1', 'n2'],
      terms: [2, 3, 4, 9],
      fates: ['lost', 'dropped'],
    });
  });

  it('ignores case, and accepts event kinds as types', () => {
    expect(parseFilter('NODE:N1 type:requestvote,Commit', RAFT).filter).toEqual({
      nodes: ['n1'],
      types: ['RequestVote', 'commit'],
    });
  });

  it('treats quoted words as literal text', () => {
    expect(parseFilter('"term:5 of" n2', RAFT).filter).toEqual({ text: 'term:5 of n2' });
  });

  it.each([
    ['colour:red', reporting(['“colour:”'], /node:.*type:.*term:.*fate:/i)],
    ['node:n9', reporting(['n9', 'n1', 'n2', 'n3'])],
    ['node:', reporting(['“node:”', 'n3', 'n1', 'n3'], /value/i)],
    ['term:five', reporting(['“five”', '5', '2,5', '2', '5'])],
    ['term:9-2', reporting(['“9-2”', '5', '2,5', '2', '5'])],
    ['fate:eaten', reporting(['“eaten”'], /delivered, arrived, dropped, lost, under-way/i)],
    ['"open', reporting([], /quot/i)],
  ])('rejects %s with an explanation', (line, error) => {
    expect(parseFilter(line, RAFT)).toEqual({ filter: null, error });
  });

  it('suggests types for an unknown type', () => {
    expect(parseFilter('type:vote', RAFT).filter).toEqual({ types: ['vote'] });
    expect(parseFilter('type:banana', RAFT).error).toContain('Try type:RequestVote or type:commit.');
    expect(parseFilter('type:Snapsho', RAFT).error).toContain('Did you mean InstallSnapshot,');
  });

  it.each([
    ['type == RequestVote', 'Did you mean type:RequestVote?'],
    ['node:n1 tpye=="RequestVoet"', 'Did you mean type:RequestVote?'],
    ['type=commit', 'Did you mean type:commit?'],
    ['term > 3', 'Filters do not support “>”. Use term:'],
    ['ndoe:n1', 'Did you mean node:?'],
    ['node:nn1', 'Did you mean n1?'],
    ['type:ReqeustVote', 'Did you mean RequestVote?'],
    ['fate:droped', 'Did you mean dropped?'],
  ])('rejects %s and suggests a correction', (line, hint) => {
    expect(parseFilter(line, RAFT).error).toContain(hint);
  });

  it('rejects a mistyped Paxos message', () => {
    expect(parseFilter('type:Prepaer', { ...RAFT, protocol: 'paxos' }).error).toContain(
      'Did you mean Prepare?',
    );
  });

  it.each(['term=5', 'lamp = on', 'n1>n2', '"type == x"'])('searches for the text %s', (line) => {
    expect(parseFilter(line, RAFT).filter).toEqual({ text: line.replaceAll('"', '') });
  });

  it('accepts any type for a trace of an unknown protocol', () => {
    expect(parseFilter('type:MsgApp', { ...RAFT, protocol: 'etcd' }).filter).toEqual({ types: ['MsgApp'] });
  });
});

describe('completions of a filter line', () => {
  const texts = (line: string, caret = line.length): string[] =>
    getFilterCompletions(line, caret, RAFT).map(({ text }) => text);

  it('offer the fields, then their values', () => {
    expect(texts('')).toEqual(['node:', 'type:', 'term:', 'fate:']);
    expect(texts('t')).toEqual(['type:', 'term:']);
    expect(texts('node:')).toEqual(['node:n1', 'node:n2', 'node:n3']);
    expect(texts('fate:l')).toEqual(['fate:lost', 'fate:delivered']);
    expect(texts('type:RequestV')).toEqual(['type:RequestVote', 'type:RequestVoteReply']);
  });

  it('continue after a comma and omit the values already listed', () => {
    expect(texts('node:n1,')).toEqual(['node:n1,n2', 'node:n1,n3']);
  });

  it('are inserted at the caret and keep the rest of the line', () => {
    const [completion] = getFilterCompletions('term:5 no some text', 'term:5 no'.length, RAFT);
    expect(completion).toMatchObject({ text: 'node:', line: 'term:5 node: some text', caret: 12 });
    const [value] = getFilterCompletions('node:n', 6, RAFT);
    expect(value).toMatchObject({ line: 'node:n1 ', caret: 8 });
  });

  it('offer nothing for plain words', () => {
    expect(texts('hello')).toEqual([]);
    expect(texts('colour:')).toEqual([]);
  });
});
