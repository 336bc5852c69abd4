/** Compares the answers on Paxos acceptors with a model that tries every history. */
import { expect, it } from 'vitest';
import type { AcceptorState } from '../../../src-main/explain/exam-questions/acceptors.ts';
import { judgeStates } from '../../../src-main/explain/exam-questions/judge-states.ts';
import { judgeSteps } from '../../../src-main/explain/exam-questions/judge-steps.ts';
import {
  adopt,
  enumerateStates,
  expectValidBallots,
  generateLegalRows,
  generateStates,
  hasLegalOrder,
  listChoices,
  listChoosable,
  listIllegalSteps,
  listSubsets,
  plantMistake,
  VALUES,
  type Acceptor,
} from './paxos-model.ts';

/** Compares every answer, and returns the kind of the verdict. `choices` is empty if the states have no history. */
function compare(states: readonly AcceptorState[], choices: ReadonlySet<string>): string {
  const verdict = judgeStates(states);
  const fail = (what: string) => expect.fail(`${what}: ${JSON.stringify(states)}`);
  if (verdict.isPossible !== choices.size > 0) fail('possible');
  if (!verdict.isPossible) return verdict.flaws[0]!.kind;
  const { choice, next, history } = verdict;
  expectValidBallots(history, states);
  const claimed = choice ? [...(choice.certainty === 'possible' ? [''] : []), choice.value] : [''];
  if (claimed.join() !== [...choices].sort().join()) fail('chosen');
  const state = states.map(({ accepted }): Acceptor => [0, accepted?.ballot ?? 0, accepted?.value ?? '']);
  const choosable = [...VALUES, 'new'].filter((value) =>
    next.some(({ highest }) => (highest?.value ?? value) === value),
  );
  if (choosable.join() !== listChoosable(state).join()) fail('can still be chosen');
  for (const quorum of listSubsets([...state.keys()]).filter(({ length }) => 2 * length > state.length)) {
    const rows = next.filter(
      ({ holders, lower }) =>
        quorum.some((one) => holders.includes(one)) &&
        quorum.every((one) => [...holders, ...lower].includes(one)),
    );
    if (rows.length !== 1 || (rows[0]!.highest?.value ?? '') !== adopt(quorum.map((one) => state[one]!)))
      fail('next');
  }
  return choice?.certainty ?? 'nothing chosen';
}

function count(kinds: readonly string[]) {
  return Object.fromEntries(
    [...Map.groupBy(kinds, (kind) => kind)].map(([kind, { length }]) => [kind, length]),
  );
}

it('agrees on all states of three acceptors with four ballots and three values, with and without each promise', () => {
  const reached = new Map<string, Set<string>>();
  for (const [key, choices] of enumerateStates(3, 4))
    for (const hidden of listSubsets([0, 1, 2])) {
      const shown = (JSON.parse(key) as Acceptor[]).map((one, at) =>
        hidden.includes(at) ? one.with(0, '?') : one,
      );
      reached.set(shown.join(), choices.union(reached.get(shown.join()) ?? new Set()));
    }
  const proposals = [
    [0, ''] as const,
    ...[1, 2, 3, 4].flatMap((ballot) => VALUES.map((value) => [ballot, value] as const)),
  ];
  const all = (['?', 0, 1, 2, 3, 4] as const).flatMap((promised) =>
    proposals.map((one) => [promised, ...one] as const),
  );
  const cases = all.flatMap((a) => all.flatMap((b) => all.map((c) => [a, b, c])));
  const kinds = cases.map((shown) =>
    compare(
      shown.map(([promised, ballot, value]) => ({
        ...(promised !== '?' && { promised }),
        ...(ballot > 0 && { accepted: { ballot, value } }),
      })),
      reached.get(shown.join()) ?? new Set(),
    ),
  );
  expect(count(kinds)).toMatchInlineSnapshot(`
    {
      "implied": 612,
      "nothing chosen": 15624,
      "possible": 12366,
      "promise-below-accepted": 363960,
      "shown": 11715,
      "too-few-promises": 11007,
      "two-values": 39936,
      "value-not-adopted": 19332,
    }
  `);
});

it('agrees on 300 generated states of five acceptors', () => {
  const cases = Array.from({ length: 300 }, (_, seed) => generateStates(seed + 1, 5, 6));
  expect(count(cases.map((states) => compare(states, listChoices(states))))).toMatchInlineSnapshot(`
    {
      "nothing chosen": 120,
      "possible": 73,
      "shown": 25,
      "too-few-promises": 21,
      "value-not-adopted": 61,
    }
  `);
});

it('agrees on 1,000 generated rows of messages, half of them with a planted mistake', () => {
  const kinds = Array.from({ length: 1_000 }, (_, seed) => {
    const [size, lastBallot] = seed % 10 < 2 ? [5, 2] : [3, 3];
    const legal = generateLegalRows(seed + 1, size, lastBallot);
    const rows = seed % 2 === 0 ? legal : plantMistake(seed, legal, lastBallot);
    const { flaws, chosen } = judgeSteps(rows);
    const illegal = flaws.flatMap(({ steps }) => steps.map(({ acceptor, at }) => `${acceptor}.${at}`));
    const text = JSON.stringify(rows);
    expect(flaws.length === 0, text).toBe(hasLegalOrder(rows));
    expect(flaws.length === 0, text).toBe(rows === legal);
    expect([...new Set(illegal)].sort(), text).toEqual(listIllegalSteps(rows).sort());
    const proposals = [1, 2, 3].flatMap((one) => VALUES.map((value) => ({ ballot: one, value })));
    const majorities = proposals.filter(
      (one) =>
        2 *
          rows.filter((row) => row.some((step) => step.ballot === one.ballot && step.value === one.value))
            .length >
        size,
    );
    expect(chosen.map((one) => `${one.ballot}${one.value}`).sort(), text).toEqual(
      majorities.map((one) => `${one.ballot}${one.value}`),
    );
    return flaws[0]?.kind ?? (chosen.length > 0 ? 'chosen' : 'nothing chosen');
  });
  expect(count(kinds)).toMatchInlineSnapshot(`
    {
      "below-promise": 135,
      "chosen": 358,
      "nothing chosen": 142,
      "too-few-promises": 141,
      "two-values": 83,
      "value-not-adopted": 141,
    }
  `);
});
