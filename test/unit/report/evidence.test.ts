import { expect, it } from 'vitest';
import type { QueryParams } from '../../../src-main/api/index.ts';
import { loadEvidence } from '../../../src-main/explain/summary/evidence.ts';
import { FULL_COVERAGE } from '../../../src-main/trace/model/coverage/coverage.ts';

/** Returns the sequence of events of an outage in which n1 takes these roles, with the notes about its gaps. */
async function list(roles: string[], stepNs = 2e9): Promise<string[]> {
  const all = roles.map((to, at) => ({
    id: `n1:${at}`,
    text: to,
    event: { kind: 'role', source: 'n1', to, atNs: at * stepNs },
  }));
  const ask = (_: string, { filter, limit, newestFirst }: QueryParams<'events'>) =>
    Promise.resolve({
      events: filter?.kinds?.includes('role') ? (newestFirst ? all.toReversed() : all).slice(0, limit) : [],
    });
  const incident = { atNs: 0, toNs: null, faults: [], leaderless: {} };
  const info = { durationNs: roles.length * stepNs, coverage: FULL_COVERAGE, nodes: ['n1'] };
  const evidence = await loadEvidence(ask as never, incident as never, undefined, info as never);
  return evidence.flatMap(({ text, omitted }) => (omitted ? [text, omitted] : text));
}

const repeat = (times: number, ...roles: string[]): string[] =>
  Array.from({ length: times }, () => roles).flat();

it('adds no note to an ordinary election', async () => {
  expect(await list(['pre-candidate', 'candidate', 'leader'], 1e6)).toEqual(['pre-candidate', 'leader']);
});

it('explains a gap that repeated candidacies fill', async () => {
  expect(await list([...repeat(5, 'candidate'), 'leader'])).toEqual([
    'candidate',
    expect.stringContaining('More election attempts'),
    'leader',
  ]);
});

it.each([0, 10])(
  'marks the cut in a long election, and keeps the win before %i more rounds',
  async (more) => {
    const lines = await list([
      ...repeat(300, 'candidate', 'follower'),
      'leader',
      ...repeat(more, 'follower', 'candidate'),
    ]);
    expect(lines[8]).toContain('More events');
    expect(lines).toContain('leader');
    expect(lines.filter((line) => !line.startsWith('More'))).toHaveLength(16);
  },
);
