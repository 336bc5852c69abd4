import { describe, expect, it } from 'vitest';
import { describeCommand } from '../../../../src-main/consensus/kv/command.ts';
import { EVENT_FIELD_SCHEMAS } from '../../../../src-main/formats/events/event-field-schemas.ts';
import { validateFields } from '../../../../src-main/formats/events/field-schema.ts';
import { createSeededRandom } from '../../../../src-main/node/random.ts';
import { raftNamesSchema } from '../../../../src-main/scenarios/raft-names-file.ts';
import { readYaml } from '../../../../src-main/scenarios/yaml-file.ts';
import type { TraceEvent } from '../../../../src-main/trace/model/events.ts';
import { schemaInFile, schemaText } from '../../../golden/schemas.ts';
import { accept, Conversation } from './conversation.ts';
import { DIALECTS, PAPER, renumber } from './dialects.ts';
import { runRandomRaft } from './random-raft.ts';

function formatEvent(event: TraceEvent): string | undefined {
  switch (event.kind) {
    case 'role':
      return `is ${event.to} in term ${event.term}`;
    case 'vote':
      return `votes for ${event.candidate}`;
    case 'tally':
      return `has ${event.votes} of ${event.needed} votes`;
    case 'leader':
      return `follows ${event.leader}`;
    case 'append':
      return `appends ${event.first}-${event.last} of term ${event.term}${(event.entries ?? []).map(({ data }) => `, ${describeCommand(data)}`).join('')}`;
    case 'truncate':
      return `truncates ${event.first}-${event.last}`;
    case 'commit':
      return `commits ${event.to}`;
    case 'node-started':
      return event.incarnation === 1
        ? undefined
        : `restarts in term ${event.term} with ${event.lastIndex} entries`;
    case 'notice':
      return `${event.about}: ${event.text}`;
    default:
      return undefined;
  }
}

function transcribe({ events }: Conversation): string[] {
  return events.flatMap((event) => {
    const text = formatEvent(event);
    return text === undefined ? [] : [`${event.source} ${text}`];
  });
}

const listSends = ({ events }: Conversation) => events.filter((event) => event.kind === 'send');

describe.each(Object.entries(DIALECTS))('the dialect "%s"', (_name, dialect) => {
  it('gives the same transcript of a failover', () => {
    const run = new Conversation(dialect).elect('n0', 1, ['n1']);
    accept(run.append('n0', 'n1', 1, [0, 0], [1, 1]));
    accept(run.append('n0', 'n1', 1, [2, 1], [], 2));
    run.append('n0', 'n1', 1, [2, 1], [1], 2);
    run.start('n0');
    run.elect('n1', 2, ['n2'], 2, 1);
    const request = run.append('n1', 'n0', 2, [2, 1], [[2, 9]], 2);
    accept(request);
    expect(transcribe(run)).toEqual([
      'n0 is candidate in term 1',
      'n0 votes for n0',
      'n0 has 1 of 2 votes',
      'n1 votes for n0',
      'n0 has 2 of 2 votes',
      'n0 is leader in term 1',
      'n0 follows n0',
      'n0 appends 1-2 of term 1, write 0 1, write 0 2',
      'n1 follows n0',
      'n1 appends 1-2 of term 1',
      'n0 commits 2',
      'n1 commits 2',
      'n0 appends 3-3 of term 1, write 0 3',
      'n0 restarts in term 1 with 3 entries',
      'n1 is candidate in term 2',
      'n1 votes for n1',
      'n1 follows null',
      'n1 has 1 of 2 votes',
      'n2 votes for n1',
      'n1 has 2 of 2 votes',
      'n1 is leader in term 2',
      'n1 follows n1',
      'n1 appends 3-3 of term 2, write 0 9',
      'n0 follows n1',
      'n0 truncates 3-3',
      'n0 appends 3-3 of term 2',
      'n0 commits 2',
    ]);
    const entries = { count: 1, first: 3, last: 3, terms: [{ first: 3, last: 3, term: 2 }] };
    expect(listSends(run).slice(-2)).toMatchObject([
      { type: 'AppendEntries', term: 2, body: { prevLogIndex: 2, prevLogTerm: 1, leaderCommit: 2, entries } },
      {
        type: 'AppendEntriesReply',
        cause: request.id,
        body: { success: true, prevLogIndex: 2, matchIndex: 3 },
      },
    ]);
    expect(run.findings).toEqual([]);
  });
});

// One commit of two entries, as in the transcript, does not tell these two apart.
const AMBIGUOUS_DIALECTS = {
  'lengths in votes': renumber([1], [0], [0]),
  'lengths in votes and commits': renumber([1], [0], [1, 0]),
};

describe.each(Object.entries({ ...DIALECTS, ...AMBIGUOUS_DIALECTS }))(
  'the dialect "%s"',
  (_name, dialect) => {
    it('gives no finding for a correct Raft with late sends, duplicates and restarts', () => {
      const checked = new Set<string>();
      for (let seed = 1; seed <= 4; seed++) {
        const size = seed % 2 === 0 ? 3 : 5;
        const run = new Conversation(dialect, size);
        runRandomRaft(run, size, createSeededRandom(seed), 8_000);
        const { findings, reports } = run.check();
        expect(findings, `seed ${seed}`).toEqual([]);
        for (const { rule, verdict } of reports) if (verdict === 'holds') checked.add(rule);
      }
      expect([...checked]).toEqual(
        expect.arrayContaining([
          'leader-completeness',
          'state-machine-safety',
          'monotonic',
          'committed-by-majority',
        ]),
      );
    });
  },
);

it('changes no state for a pre-vote', () => {
  const run = new Conversation(PAPER);
  run.send('n0', 'n1', { type: 'vote', pre_vote: true, msg_id: 1, term: 7, last_log_index: 0 }).deliver();
  run.send('n1', 'n0', { type: 'vote_ok', in_reply_to: 1, term: 7, vote_granted: true }).deliver();
  expect(listSends(run).map(({ type }) => type)).toEqual(['PreVote', 'PreVoteReply']);
  expect(transcribe(run)).toEqual([]);
});

it('learns nothing about a log from an accepted heartbeat alone', () => {
  const run = new Conversation(PAPER).elect('n0', 1, ['n1']);
  accept(run.append('n0', 'n1', 1, [0, 0], [1]));
  accept(run.append('n0', 'n2', 1, [1, 1], [], 1));
  expect(transcribe(run).filter((line) => line.startsWith('n2'))).toEqual(['n2 follows n0']);
});

it('names the fields that it looked for when the last member exits', () => {
  const run = new Conversation(DIALECTS['mapped fields'], 2, { fields: { term: 'round' } }).elect('n0', 1, [
    'n1',
  ]);
  run.reader.finish('n0');
  expect(transcribe(run)).toEqual([]);
  run.reader.finish('n1');
  expect(transcribe(run)).toEqual([
    'n1 no-raft: No Raft messages were recognised, so only the clients are judged. The lab looked for round together with last_log_index (RequestVote), or a boolean vote_granted (RequestVoteReply), or prev_log_index (AppendEntries), or a boolean success (AppendEntriesReply). If your program uses other names, list them in a file and pass it with --fields',
  ]);
});

it('records only valid events, whatever the messages contain', () => {
  const random = createSeededRandom(1);
  const pick = <T>(values: readonly T[]): T => values[Math.floor(random() * values.length)] as T;
  const numbers = [0, 0, 1, 1, 2, 3, 5, -1, -9, 0.5, 9e4, 2 ** 48, 2 ** 53, 1e308];
  const deep: unknown = JSON.parse(`${'['.repeat(20_000)}${']'.repeat(20_000)}`);
  const odd = [null, 'x', '7:a', 'constructor', 'snapshot', true, [], {}, deep];
  const draw = (usual: readonly unknown[]): unknown => pick(random() < 0.9 ? usual : odd);
  const run = new Conversation(PAPER);
  for (let step = 0; step < 1_500; step++) {
    const entries = Array.from({ length: pick([0, 1, 3, 200]) }, () => draw([{ term: draw(numbers) }]));
    const fields = pick([
      {
        prev_log_index: draw(numbers),
        prev_log_term: draw(numbers),
        leader_commit: draw(numbers),
        entries: draw([entries]),
      },
      { last_log_index: draw(numbers), last_log_term: draw(numbers) },
      { success: draw([true, false]), in_reply_to: draw(numbers) },
      { vote_granted: draw([true, false]) },
    ]);
    const term = draw([...numbers.slice(0, 8), step >> 6, step >> 6]);
    const [from, to] = [pick(['n0', 'n1', 'n2']), pick(['n0', 'n1', 'n2'])];
    run.send(from, to, draw([{ type: draw(['a']), msg_id: draw(numbers), term, ...fields }])).deliver();
    if (random() < 0.02) run.start(from, random() < 0.5);
  }
  const flaws = run.events.flatMap(
    ({
      kind,
      source: _source,
      incarnation: _incarnation,
      seq: _seq,
      atNs: _atNs,
      step: _step,
      cause: _cause,
      ...fields
    }) => validateFields(EVENT_FIELD_SCHEMAS[kind], fields) ?? [],
  );
  expect(flaws).toEqual([]);
  expect(
    Math.max(...run.events.flatMap((event) => (event.kind === 'append' ? event.last : []))),
  ).toBeLessThan(1e6);
  expect(run.findings).not.toEqual([]);
});

describe('the file of field names', () => {
  it.each([
    ['fields: { trem: epoch }', 'f.yaml:3:11: unknown field "trem". Did you mean "term"?'],
    ['types: { RequestVote: a, AppendEntries: a }', 'each message needs its own type'],
  ])('rejects %s', (line, error) => {
    const text = `format: quorum-lab/fields\nversion: 1\n${line}`;
    expect(() => readYaml('f.yaml', text, raftNamesSchema)).toThrow(error);
  });

  it('has an up-to-date JSON Schema', async () => {
    expect(schemaInFile('fields')).toBe(await schemaText('fields'));
  });
});
