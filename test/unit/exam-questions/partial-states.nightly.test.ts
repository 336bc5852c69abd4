/** Compares the verdicts on states that a question gives in part, or with remarks, with all of their completions. */
import { expect, it } from 'vitest';
import type { AcceptorState } from '../../../src-main/explain/exam-questions/acceptors.ts';
import { judgeStates } from '../../../src-main/explain/exam-questions/judge-states.ts';
import { createSeededRandom } from '../../../src-main/node/random.ts';
import {
  getLastEntry,
  listCandidacies,
  type GivenNode,
} from '../../../src-main/scenarios/given-logs/given-nodes.ts';
import { listElectable, listSmallCases } from '../scenarios/given-logs/raft-model.ts';
import { judge } from './ask.ts';
import {
  adopt,
  enumerateStates,
  generateStates,
  listChoices,
  listSubsets,
  VALUES,
  type Acceptor,
} from './paxos-model.ts';
import { ENTRIES_MAX, enumerateClusters, fitsRemarks, TERM_MAX } from './raft-roles-model.ts';

const count = (kinds: readonly string[]) =>
  Object.fromEntries([...Map.groupBy(kinds, (kind) => kind)].map(([kind, { length }]) => [kind, length]));

/** @param choices What the histories of all completions have chosen. */
function comparePaxos(states: readonly AcceptorState[], choices: ReadonlySet<string>): string {
  const verdict = judgeStates(states);
  const text = JSON.stringify(states);
  if (verdict.isPossible !== choices.size > 0) expect.fail(`possible: ${text}`);
  if (!verdict.isPossible) return 'impossible';
  const known = [...states.keys()].filter((at) => !states[at]!.isUnknown);
  const { choice, next } = verdict;
  const isOpen = 2 * known.length < states.length;
  const claimed = choice
    ? [...(choice.certainty === 'possible' ? [''] : []), choice.value]
    : ['', ...(isOpen ? VALUES : [])];
  if (claimed.join() !== [...choices].sort().join()) expect.fail(`chosen: ${text}`);
  const report = (at: number): Acceptor => [
    0,
    states[at]!.accepted?.ballot ?? 0,
    states[at]!.accepted?.value ?? '',
  ];
  const quorums = listSubsets(known).filter(({ length }) => 2 * length > states.length);
  expect(new Set(next.map(({ highest }) => highest?.value ?? '')), text).toEqual(
    new Set(quorums.map((quorum) => adopt(quorum.map(report)))),
  );
  return isOpen ? 'any' : (choice?.certainty ?? 'nothing chosen');
}

it('judges three acceptors, of which one or two are unknown, as all their completions do', () => {
  // The unknown acceptors can have a ballot above those of the known ones.
  const reached = [...enumerateStates(3, 4)].map(([key, choices]) => ({
    state: JSON.parse(key) as Acceptor[],
    choices,
  }));
  const all = [0, 1, 2, 3].flatMap((promised) => [
    [promised, 0, ''] as const,
    ...[1, 2, 3].flatMap((ballot) => VALUES.map((value) => [promised, ballot, value] as const)),
  ]);
  const kinds = [all.map((a) => [a]), all.flatMap((a) => all.map((b) => [a, b]))].flatMap((cases) => {
    const completions = Map.groupBy(reached, ({ state }) => state.slice(0, cases[0]!.length).join());
    return cases.map((known) =>
      comparePaxos(
        [0, 1, 2].map((at) => {
          const [promised, ballot = 0, value = ''] = known[at] ?? [];
          return promised === undefined
            ? { isUnknown: true }
            : { promised, ...(ballot > 0 && { accepted: { ballot, value } }) };
        }),
        new Set(completions.get(known.join())?.flatMap(({ choices }) => [...choices])),
      ),
    );
  });
  expect(count(kinds)).toMatchInlineSnapshot(`
    {
      "any": 22,
      "impossible": 1218,
      "nothing chosen": 16,
      "possible": 342,
      "shown": 42,
    }
  `);
});

it('judges 60 states of five acceptors, of which one or two are unknown, as all their completions do', () => {
  const options: AcceptorState[] = [
    {},
    ...[1, 2, 3, 4].flatMap((ballot) => VALUES.map((value) => ({ accepted: { ballot, value } }))),
  ];
  const kinds = Array.from({ length: 60 }, (_, seed) => {
    const known = generateStates(seed + 1, seed % 3 === 0 ? 3 : 4, 3);
    const rests =
      known.length === 4
        ? options.map((one) => [one])
        : options.flatMap((one, at) => options.slice(at).map((other) => [one, other]));
    const choices = new Set(rests.flatMap((rest) => [...listChoices([...known, ...rest])]));
    return comparePaxos([...known, ...rests[0]!.map(() => ({ isUnknown: true }))], choices);
  });
  expect(count(kinds)).toMatchInlineSnapshot(`
    {
      "impossible": 4,
      "nothing chosen": 11,
      "possible": 38,
      "shown": 7,
    }
  `);
});

it('says that a node can or cannot win only if that holds for all logs that have the known last entries', () => {
  const logs = listSmallCases(1, 3, 3).map(([log]) => log!);
  const random = createSeededRandom(1);
  const kinds = Array.from({ length: 300 }, () => {
    const nodes = Array.from({ length: 3 + Math.floor(3 * random()) }, (_, at): GivenNode =>
      at < 2 && random() < 0.5 ? {} : { last: getLastEntry(logs[Math.floor(random() * logs.length)]!) },
    );
    const completions = nodes.reduce<(readonly number[])[][]>(
      (all, { last }) => {
        const fitting = logs.filter(
          (log) => !last || (log.length === last.index && (log.at(-1) ?? 0) === last.term),
        );
        return all.flatMap((before) => fitting.slice(0, last ? 2 : undefined).map((log) => [...before, log]));
      },
      [[]],
    );
    const electable = completions.map(listElectable);
    return listCandidacies(nodes).map(({ canWin }, node) => {
      if (canWin !== undefined)
        expect(
          electable.every((winners) => winners.includes(node) === canWin),
          JSON.stringify(nodes),
        ).toBe(true);
      return String(canWin);
    });
  });
  expect(count(kinds.flat())).toMatchInlineSnapshot(`
    {
      "false": 185,
      "true": 456,
      "undefined": 537,
    }
  `);
});

it('judges 6,000 clusters with roles, terms and commit indexes as a model of all histories does', () => {
  const listStates = enumerateClusters();
  const all = listSmallCases(1, ENTRIES_MAX, TERM_MAX).map(([log]) => log!);
  const clusters = all
    .flatMap((a) => all.flatMap((b) => all.map((c) => [a, b, c])))
    .filter((logs) => listStates(logs).length > 0);
  const random = createSeededRandom(1);
  const below = (limit: number) => Math.floor(random() * limit);
  const kinds = Array.from({ length: 6_000 }, (_, round) => {
    const logs = clusters[below(clusters.length)]!;
    const leader = below(4);
    const nodes = logs
      .map((log, at): GivenNode => ({
        log,
        last: getLastEntry(log),
        ...(at === leader ? { role: 'leader' } : random() < 0.1 && { role: 'candidate' }),
        ...(random() < (at === leader ? 0.7 : 0.3) && {
          term: Math.max(1, (log.at(-1) ?? 0) + below(3) - Number(random() < 0.1)),
        }),
        ...(random() < 0.15 && { commitIndex: below(log.length + 1) }),
      }))
      .map((node) => ((node.term ?? 0) > TERM_MAX + 1 ? { ...node, term: TERM_MAX + 1 } : node));
    // Every third question gives only the last entries, so that any logs with those can explain it.
    const isPartial = round % 3 === 0;
    const isAlike = (other: typeof logs) =>
      other.every((log, at) => log.length === logs[at]!.length && log.at(-1) === logs[at]!.at(-1));
    const isPossible = (isPartial ? clusters.filter(isAlike) : [logs]).some((one) =>
      listStates(one).some((state) => fitsRemarks(state, nodes)),
    );
    const given = isPartial ? nodes.map(({ log, ...rest }) => rest) : nodes;
    const { verdict } = judge({ nodes: given, names: [], firstIndex: 1 });
    if (verdict !== 'votes-only' && (verdict === 'possible') !== isPossible)
      expect.fail(`${verdict}: ${JSON.stringify(given)}`);
    return `${isPartial ? 'last entries' : 'logs'}: ${verdict}`;
  });
  expect(count(kinds)).toMatchInlineSnapshot(`
    {
      "last entries: contradiction": 352,
      "last entries: not-leader": 127,
      "last entries: votes-only": 1521,
      "logs: contradiction": 1613,
      "logs: not-leader": 291,
      "logs: possible": 1972,
      "logs: votes-only": 124,
    }
  `);
});
