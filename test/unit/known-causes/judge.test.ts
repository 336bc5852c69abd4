/** Plants true and false diagnoses of real runs, to show that the judge of the campaign tells them apart. */
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readHistory } from '../../servers/causes/history.ts';
import { judge, type Verdict } from '../../servers/causes/judge.ts';
import { isMet, listRates } from '../../servers/causes/score.ts';
import { KEPT_RUNS, readRuns } from '../../servers/causes/stored-runs.ts';
import { listTroubles } from '../../servers/causes/true-causes.ts';
import { listViews } from '../../servers/causes/views.ts';

const readKept = (name: string) => readRuns(join(KEPT_RUNS, name))[0]!;
// alpha leads term 2. Its syncs take 4 s from second 0 to second 9, and beta wins term 3 at second 1.1.
const slowDisk = readHistory(readKept('etcd-3.4-json-slow-disk-leader'));
// alpha leads term 2, is killed at second 0, and is started again at second 6.
const killed = readHistory(readKept('nomad-1.11-json-kill-leader'));
const quota = readHistory(readKept('etcd-3.4-json-quota'));
const silent = readHistory(readKept('consul-1.7-text-slow-disk-leader'));

const at = (second: number) => ({ atNs: second * 1e9 });
const during = (from: number, to: number) => ({ fromNs: from * 1e9, toNs: to * 1e9 });
const cause = (kind: string, node: string | null, certainty = 'likely') => ({ kind, node, certainty });
const lost = { type: 'leader-lost', node: 'alpha', how: 'deposed', ...at(1.1) };
const elected = { type: 'leader-elected', node: 'beta', term: 3, ...at(1.1) };
const lostContact = { type: 'lost-contact', node: 'beta', leader: 'alpha', times: 1, ...during(1.1, 1.1) };
const down = { type: 'node-down', node: 'alpha', how: 'crashed', ...during(0, 6.2) };

const active = { type: 'fault-active', faultType: 'crash', title: 'crash alpha', ...during(0, 6) };

/** Judges a diagnosis with one incident. Its times count from the first action of the run. */
function plant(
  history: typeof slowDisk,
  claims: object[],
  more: object = {},
  { nodes = ['alpha'], outcome = '', lines = history.lines } = {},
): Verdict {
  const incident = {
    number: 1,
    kind: 'leader-lost',
    atNs: 0,
    toNs: 2e9,
    lostLeader: null,
    leaderless: null,
    recovered: 'unknown',
    causes: [cause('unknown', null, 'unknown')],
    claims: claims.map((claim) => ({ certainty: 'logged', evidence: [1], ...claim })),
    ...more,
  };
  const summary = {
    incidents: [incident],
    claims: [],
    recovered: null,
    outcome,
    summary: [],
    unknowns: [],
  } as never;
  const diagnosis = { summary, nodes, fromMs: history.actions[0]!.fromMs, toMs: history.truth.endedMs };
  return judge({ history, troubles: listTroubles(history), diagnosis, lines });
}

describe('the judge of diagnoses', () => {
  it('accepts true claims, and counts the right first cause', () => {
    const claims = [
      lost,
      elected,
      lostContact,
      { type: 'leaderless', ...during(0.2, 1.1) },
      { type: 'slow-syncs', node: 'alpha', ...during(0.1, 4) },
      { type: 'last-leader', node: 'beta', ...at(1.1) },
      { type: 'warnings', node: 'alpha', about: 'slow-disk', times: 1, ...during(0, 4) },
    ];
    const causes = [cause('slow-disk', 'alpha', 'logged'), cause('overloaded', 'alpha')];
    expect(plant(slowDisk, claims, { causes, recovered: 'yes', lostLeader: 'alpha' })).toMatchObject({
      falseClaims: [],
      answers: [{ hasDecidingLine: true, isRight: true }],
    });
    const bounded = [
      { ...down, ...during(6, 6), beganEarlier: true },
      { ...lost, how: 'went-down', ...at(6), happenedEarlier: true },
    ];
    expect(plant(killed, bounded).falseClaims).toEqual([]);
    const early = [
      { ...down, ...during(-5, 6), beganLater: true },
      { ...lost, how: 'went-down', ...at(-5), happenedLater: true },
    ];
    expect(plant(killed, early).falseClaims).toEqual([]);
    expect(plant(killed, [down, active, { ...lost, how: 'went-down' }]).falseClaims).toEqual([]);
  });

  it.each([
    ['the loss of a follower', slowDisk, { ...lost, node: 'gamma' }],
    ['a loss at another time', slowDisk, { ...lost, ...at(-4) }],
    ['a loss of quorum', slowDisk, { ...lost, how: 'lost-quorum' }],
    ['a transfer', slowDisk, { ...lost, how: 'transferred' }],
    ['a leader that went down', slowDisk, { ...lost, how: 'went-down' }],
    ['a dead leader that stepped down', killed, { ...lost, how: 'stepped-down' }],
    ['a dead leader that was deposed', killed, lost],
    ['the election of another node', slowDisk, { ...elected, node: 'gamma' }],
    ['an election in another term', slowDisk, { ...elected, term: 4 }],
    ['a logged election at another time', slowDisk, { ...elected, ...at(5) }],
    ['a replaced leader as the last one', slowDisk, { type: 'last-leader', node: 'alpha', ...at(10) }],
    ['an outage that is too long', slowDisk, { type: 'leaderless', ...during(0, 2) }],
    ['a crash of a running member', slowDisk, down],
    ['a crash of another node', killed, { ...down, node: 'gamma' }],
    ['a kill as a graceful stop', killed, { ...down, how: 'stopped' }],
    ['a crash that is too early', killed, { ...down, ...during(-3, 6) }],
    ['a restart that is too late', killed, { ...down, ...during(0, 12) }],
    ['one crash as a loop', killed, { type: 'crash-loop', node: 'alpha', times: 2, ...during(0, 6) }],
    ['no leader, where the logs name one', slowDisk, { type: 'no-leader-seen', ...during(-1, 5) }],
    ['no leader in a healthy time', slowDisk, { type: 'no-leader-seen', ...during(-4, -2) }],
    ['slow syncs on another member', slowDisk, { type: 'slow-syncs', node: 'beta', ...during(0, 4) }],
    ['a crash of another node in a title', killed, { ...active, title: 'crash gamma' }],
    ['a partition', killed, { ...active, faultType: 'partition' }],
    [
      'a failed election that was won',
      slowDisk,
      { type: 'failed-elections', node: 'beta', times: 1, ...during(1, 2) },
    ],
    [
      'warnings that were not logged',
      slowDisk,
      { type: 'warnings', node: 'beta', about: 'slow-disk', times: 1, ...during(0, 4) },
    ],
    ['a loss that is too late', killed, { ...lost, how: 'went-down', ...at(6) }],
    ['a crash that is too late', killed, { ...down, ...during(3, 6) }],
    ['contact lost with a follower', slowDisk, { ...lostContact, leader: 'gamma' }],
    ['contact lost at another time', slowDisk, { ...lostContact, ...during(5, 6) }],
    ['a crash after a time when it was long over', killed, { ...down, ...during(4, 6), beganLater: true }],
    [
      'a loss after a time when it was long over',
      killed,
      { ...lost, how: 'went-down', ...at(6), happenedLater: true },
    ],
    ['a space alarm', slowDisk, { type: 'space-alarm', node: null, ...during(0, 4) }],
    ['a lagging member', slowDisk, { type: 'cannot-catch-up', node: 'alpha', ...during(0, 4) }],
    ['a node that does not exist', slowDisk, { ...elected, node: 'delta' }],
    ['a claim without evidence', slowDisk, { ...elected, evidence: [] }],
    ['a type that it does not know', slowDisk, { type: 'split-brain', ...at(1) }],
  ])('rejects %s', (_, history, claim) => {
    expect(plant(history, [claim]).falseClaims).toEqual([expect.stringMatching(`^logged ${claim.type} `)]);
  });

  it.each([
    ['a wrong first cause', { causes: [cause('network', 'alpha')] }],
    ['the right cause on another member', { causes: [cause('slow-disk', 'beta')] }],
    ['a wrong logged cause', { causes: [cause('slow-disk', 'alpha'), cause('restart', null, 'logged')] }],
    ['another lost leader', { lostLeader: 'beta' }],
    ['an outage that no claim supports', { leaderless: { ms: 900 } }],
    ['a denied recovery', { recovered: 'no' }],
  ])('rejects %s', (_, more) => {
    expect(plant(slowDisk, [lost], more).falseClaims).toHaveLength(1);
  });

  it('rejects an invented incident, an invented recovery, and a member that appears twice', () => {
    expect(plant(slowDisk, [], { atNs: -4e9, toNs: -3e9 }).falseClaims).toHaveLength(1);
    expect(plant(quota, [], { recovered: 'yes' }).falseClaims).toHaveLength(1);
    const nodes = ['alpha', 'n127-0-1-1-2380'];
    expect(plant(slowDisk, [], {}, { nodes }).falseClaims).toHaveLength(1);
    const count = (outcome: string): number =>
      plant(slowDisk, [], {}, { nodes, outcome, lines: slowDisk.lines.slice(1) }).falseClaims.length;
    expect(['', 'It has 4 nodes.', `The log of ${nodes[1]} is missing.`].map(count)).toEqual([0, 1, 1]);
  });

  it('fails a rate for `unknown` where a line decides, and for a guess where none does', () => {
    const listMet = (verdict: Verdict): boolean[] =>
      listRates([{ ...verdict, run: '', view: { name: 'whole', lines: [] }, isRefused: false }])
        .slice(0, 4)
        .map(isMet);
    expect(listMet(plant(slowDisk, [lost]))).toEqual([false, true, true, true]);
    expect(listMet(plant(silent, []))).toEqual([true, true, true, true]);
    expect(listMet(plant(silent, [], { causes: [cause('slow-disk', 'alpha')] }))).toEqual([
      true,
      false,
      true,
      true,
    ]);
  });

  it('refuses a run in which no action explains a lost leader', () => {
    expect(() => listTroubles({ ...slowDisk, actions: [] })).toThrow(
      'no action explains why alpha lost term 2',
    );
  });

  it('cuts the same views for the same seed, and keeps no INFO line at level WARN', () => {
    const sizes = (seed: number): number[] => listViews(killed, seed).map(({ lines }) => lines.length);
    expect(sizes(1)).toEqual(sizes(1));
    expect(sizes(1)).not.toEqual(sizes(2));
    for (const history of [slowDisk, killed, silent]) {
      const { lines } = listViews(history, 1).find(({ name }) => name === 'warn')!;
      expect(lines.filter(({ text }) => /"info"|INFO/.test(text))).toEqual([]);
    }
  });
});
