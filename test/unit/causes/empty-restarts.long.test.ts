/** Checks etcd members that start without their data, and the member that still has it. */
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { listRemedies } from '../../../src-main/explain/remedies/list-remedies.ts';
import { sortWorstFirst } from '../../../src-main/explain/summary-layout/sort-worst-first.ts';
import { diagnose } from '../../servers/causes/diagnose.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';
import { diagnose as diagnoseTrace } from '../report/report-helpers.ts';
import { importLogs, start } from '../server-logs/short-logs.ts';
import { zapLine } from '../server-logs/zap-lines.ts';
import { listCauses } from './list-causes.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const ALL = ['a1', 'b2', 'c3'];
const TWO = ['a1', 'b2'];
const starts = (second, id, ...messages) =>
  ['configuring peer listeners', ...messages, `${id} switched to configuration voters=(161 178 195)`].map(
    (message) => [second, id, message],
  );
const create = (second, ids) =>
  ids.flatMap((id) => starts(second, id, start(id, 0, 0), `${id} became follower at term 1`));
const meet = (second, id, peers) =>
  peers.flatMap((peer) => [
    [second, id, `peer ${peer} became active`],
    [second, peer, `peer ${id} became active`],
  ]);
const elect = (second, leader, term, ids) => [
  [second, leader, `${leader} became candidate at term ${term}`],
  [second, leader, `${leader} received MsgVoteResp from ${leader} at term ${term}`],
  [second, leader, `${leader} became leader at term ${term}`],
  ...ids.map((id) => [second, id, `raft.node: ${id} elected leader ${leader} at term ${term}`]),
];
const returns = (second) => [...starts(second, 'c3', start('c3', 2, 30)), ...meet(second + 0.2, 'c3', TWO)];

function write(...parts) {
  const logs = {};
  for (const [second, id, message, fields] of parts.flat().toSorted(([a], [b]) => a - b)) {
    const [, peer] = /^peer (\w+) became active/.exec(message) ?? [];
    const line = peer
      ? zapLine(second, 'info', 'peer became active', { 'peer-id': peer })
      : zapLine(second, 'info', message, fields);
    logs[id] = `${logs[id] ?? ''}${line}\n`;
  }
  return logs;
}

const BEFORE = [...create(0, ALL), ...elect(1, 'c3', 2, ALL), ...elect(20, 'b2', 5, ALL)];
const EMPTIED = [...create(100, TWO), ...elect(102, 'a1', 2, TWO)];
const ALARM = [
  [110, 'a1', "revision from follower must be less than or equal to leader's", { 'follower-peer-id': 'c3' }],
  [110, 'a1', 'alarm raised', { alarm: 'CORRUPT', from: '0' }],
];

describe('members that lack the data', () => {
  it.each([
    ['with an alarm', write(EMPTIED, returns(105), ALARM), 'c3'],
    ['without the log of one of them', write([...BEFORE, ...EMPTIED].filter(([, id]) => id !== 'b2')), 'c3'],
    ['without an alarm', write(EMPTIED, returns(105)), 'c3'],
    ['with the earlier lines, while the third member stays down', write(BEFORE, EMPTIED), 'c3'],
    ['without the log of the member that is ahead', write(EMPTIED, ALARM), 'c3'],
    [
      'in the text format',
      { a1: '2026-05-01 10:00:00.000001 W | etcdserver: revision 23 from member c3, expected at most 2\n' },
      'c3',
    ],
    ['if all were emptied', write(BEFORE, create(100, ALL), elect(102, 'a1', 2, ALL)), null],
    [
      'if the node with the data is elected first',
      write(create(100, TWO), returns(101), elect(102, 'c3', 3, ALL)),
      null,
    ],
  ])('are the worst incident %s, and no member is called damaged', async (_, logs, holder) => {
    const { summary, info } = (await diagnose(logs))!;
    expect(listCauses(sortWorstFirst(summary.incidents, info)[0])).toEqual([
      `diverged-data ${holder} logged`,
    ]);
    expect(summary.headline).toMatch(
      holder ? /c3 .*may hold the only copy of the data$/ : /empty data folders$/,
    );
    expect(summary.recovered).toBe('unknown');
    expect(JSON.stringify(summary)).not.toMatch(/damaged/i);
    expect(listRemedies(summary.incidents)).toEqual([]);
  });

  it.each([
    ['a new cluster', write(BEFORE)],
    [
      'one member that starts a cluster of its own',
      write(
        BEFORE,
        [[99, 'a1', 'a1 switched to configuration voters=(161 178 195)']],
        create(100, ['a1']).slice(0, -1),
        [[100, 'a1', 'a1 switched to configuration voters=(161)']],
        elect(101, 'a1', 2, ['a1']),
      ),
    ],
    [
      'a new cluster whose first contacts are not logged',
      write(create(99, ['c3']), create(100, TWO), elect(102, 'a1', 2, ALL), meet(110, 'c3', TWO)),
    ],
    [
      'a new cluster whose third log begins at a restart',
      write(EMPTIED, [[101, 'a1', 'peer c3 became active']], returns(130)),
    ],
    [
      'two members that were added',
      write(
        TWO.flatMap((id) => starts(100, id, start(id, 0, 0))),
        returns(101),
        elect(102, 'c3', 3, ALL),
      ),
    ],
    [
      'members that were emptied one at a time',
      write(
        BEFORE,
        create(100, ['a1']),
        elect(102, 'c3', 6, ALL),
        create(200, ['b2']),
        elect(202, 'c3', 7, ALL),
      ),
    ],
  ])('are not found in %s', async (_, logs) => {
    const { summary } = (await diagnose(logs))!;
    expect(summary.incidents.flatMap(({ causes }) => causes.map(({ kind }) => kind))).not.toContain(
      'diverged-data',
    );
  });
});

const RESTORED = ALL.flatMap((id) => starts(100, id, start(id, 1, 3).replace('applied: 0', 'applied: 3')));

it.each([
  ['an empty restart', write(BEFORE, EMPTIED, meet(105, 'c3', TWO))],
  ['a restore from a snapshot', write(BEFORE, RESTORED, elect(102, 'a1', 2, ALL))],
])('orders the leaders by time, and finds no violation, after %s', async (_, logs) => {
  const { leaders, verdicts } = await importLogs(folder, logs);
  expect(leaders).toEqual(['c3@2', 'b2@5', 'a1@2']);
  expect(Object.values(verdicts)).not.toContain('violated');
});

describe('a trace that was imported before the lab knew empty restarts', () => {
  const summarize = async (name: string) => {
    const file = await folder.unpacked(
      path.resolve(import.meta.dirname, `../../golden/traces/${name}.qlab.gz`),
    );
    return (await diagnoseTrace(folder, file)).summary;
  };

  it.each(['v10-follower-ahead', 'v10-empty-restart'])('calls no member damaged: %s', async (name) => {
    const summary = await summarize(name);
    expect(summary.headline).toMatch(/^c3 .*may hold the only copy of the data$/);
    expect(JSON.stringify(summary)).not.toMatch(/damaged/i);
    expect(listRemedies(summary.incidents)).toEqual([]);
  });

  it('still finds the damaged member of a cluster that kept its data', async () => {
    expect((await summarize('v10-damaged-member')).headline).toMatch(/c3 had damaged data$/);
  });
});
