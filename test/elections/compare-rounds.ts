/** Compares the rounds, which are read from messages, with what the candidates recorded in `tally` and `role` events. */
import { layOutRounds } from '../../src-main/explain/elections/rounds-table.ts';
import { getLeaderlessTimeMs } from '../../src-main/trace/model/elections/leaderless-periods.ts';
import type { TraceEvent } from '../../src-main/trace/model/events.ts';
import { getVocabulary } from '../../src-main/trace/model/protocols/protocols.ts';
import type { TraceQueryFunction } from '../../src-main/trace/model/queries/query-function.ts';
import type { ElectionRounds } from '../../src-main/trace/model/rounds/election-rounds.ts';
import type { Comparisons } from '../twins/twin.ts';

/** Returns the rounds of all elections, including an open one. */
export async function loadAllRounds(ask: TraceQueryFunction): Promise<ElectionRounds[]> {
  const { elections } = await ask('elections', {});
  const numbers = [...elections.map(({ number }) => number), 'open' as const];
  const all = await Promise.all(numbers.map((election) => ask('electionRounds', { election })));
  return all.filter((one) => one !== null);
}

function listTallies(events: readonly TraceEvent[]) {
  const tallies: {
    key: string;
    node: string;
    atNs: number;
    pre: boolean;
    voters: string[];
    wonNs?: number;
    needed?: number;
  }[] = [];
  for (const event of events) {
    const { source: node, atNs } = event;
    const latest = tallies.findLast((one) => one.node === node);
    if (event.kind === 'tally' && latest) {
      if (event.granted) latest.voters.push(event.voter);
      latest.needed = event.needed;
      if (event.pre && event.votes >= event.needed) latest.wonNs = atNs;
    }
    if (event.kind !== 'role') continue;
    if (event.to === 'leader' && latest) latest.wonNs = atNs;
    const pre = event.to === 'pre-candidate';
    if (pre || event.to === 'candidate')
      tallies.push({
        key: formatKey(node, event.term + Number(pre), pre, atNs),
        node,
        atNs,
        pre,
        voters: [],
      });
  }
  return tallies;
}

function formatKey(node: string, term: number, pre: boolean, atNs: number): string {
  return `${node} in ${pre ? 'PreVote' : 'term'} ${term} at ${atNs}`;
}

export async function compareRounds(
  ask: TraceQueryFunction,
  comparisons: Comparisons,
): Promise<ElectionRounds[]> {
  const { protocol, coverage, durationNs } = await ask('info', {});
  const all = await loadAllRounds(ask);
  // Candidacies during the shutdown, which follows the last command, are not rounds.
  const filter = { kinds: ['operator' as const] };
  const [end] = (
    await ask('events', { fromNs: 0, toNs: durationNs + 1, limit: 1, newestFirst: true, filter })
  ).events;
  for (const explained of all) {
    const { election, rounds, startedNs, waitMs, ms } = explained;
    const name = `election ${election?.number ?? 'open'}`;
    const toNs = election?.electedNs ?? durationNs;
    const listed = rounds.flatMap(({ candidacies, term, pre = false }) =>
      candidacies.map((one) => ({ ...one, key: formatKey(one.node, term, pre, one.startedNs) })),
    );
    const fromNs = Math.min(startedNs, ...listed.map((one) => one.startedNs));
    const { events } = await ask('events', {
      fromNs,
      toNs: toNs + 1,
      limit: 5_000,
      filter: { kinds: ['tally', 'role'] },
    });
    const tallies = listTallies(events.map(({ event }) => event));
    const absent = tallies.filter(
      ({ key, atNs }) =>
        atNs >= startedNs && (election || atNs <= end!.event.atNs) && !listed.some((one) => one.key === key),
    );
    comparisons.equal(`${name}, missing candidacies`, absent, []);
    for (const { key, votes, outcome, quorums } of listed) {
      const tally = tallies.find((one) => one.key === key);
      const granted = votes.filter(({ status }) => status === 'granted').map(({ voter }) => voter);
      comparisons.equal(`${name}, votes of ${key}`, granted.sort(), tally?.voters.sort());
      comparisons.equal(
        `${name}, win of ${key}`,
        outcome === 'won' || outcome === 'no-commit',
        tally?.wonNs !== undefined,
      );
      comparisons.assert(
        `${name}, quorum of ${key}`,
        quorums.some(({ needed }) => needed === (tally?.needed ?? needed)),
      );
      comparisons.equal(
        `${name}, unknown votes of ${key}`,
        votes.filter(({ status }) => status === 'unknown'),
        [],
      );
    }
    if (election) {
      const last = rounds.at(-1);
      const winner = last?.candidacies.find(({ outcome }) => outcome === 'won')?.node;
      comparisons.equal(
        `${name}, winner`,
        [winner, last?.term, ms],
        [election.leader, election.term, getLeaderlessTimeMs(election)],
      );
    }
    const partsNs = [waitMs, ...rounds.map((round) => round.ms), election?.firstCommitMs ?? 0].map((part) =>
      Math.round(part * 1e6),
    );
    comparisons.equal(
      `${name}, sum`,
      partsNs.reduce((sum, part) => sum + part),
      Math.round(ms * 1e6),
    );
    comparisons.assert(
      `${name}, negative time`,
      partsNs.every((part) => part >= 0),
      partsNs,
    );
    const { rows } = layOutRounds(explained, { words: getVocabulary(protocol), coverage });
    const shown = rows.flatMap((row) =>
      row.kind === 'phase' ? [] : row.folded.length > 0 ? row.folded : [row],
    );
    comparisons.equal(
      `${name}, rows`,
      shown.map(({ outcome }) => outcome).sort(),
      rounds.map(({ outcome }) => outcome).sort(),
    );
  }
  return all;
}
