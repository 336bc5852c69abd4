import { expect, it } from 'vitest';
import {
  evaluateExpectation,
  type FinishedRunObservations,
} from '../../../../src-main/scenarios/expectations.ts';
import { expectationSchema } from '../../../../src-main/scenarios/language/expectation.ts';

const MB = 1e6;

it('memoryUnder applies to the peak memory of every process', () => {
  const expectation = expectationSchema.parse({ memoryUnder: '750 MB' });
  const held = (...most: number[]) =>
    most.map((mb, at) => ({ process: `n${at + 1}`, firstBytes: MB, maxBytes: mb * MB, lastBytes: MB }));
  const met = (...most: number[]) =>
    evaluateExpectation(expectation, { memory: held(...most) } as unknown as FinishedRunObservations);
  expect(met(120, 749)).toEqual({
    text: 'every process uses less than 750 MB of memory',
    met: true,
    measured: 'n2 used 749 MB',
  });
  expect(met(751, 120)).toMatchObject({ met: false, measured: 'n1 used 751 MB' });
  // A simulated run has no processes whose memory could be measured, so the expectation counts as met.
  expect(met()).toMatchObject({ met: true });
  const { error } = expectationSchema.safeParse({ memoryUnder: '750' });
  expect(error?.issues[0]?.message).toBe('"750" is not a valid size; use a value such as 500 MB or 2 GB');
});

it('ballotsOutbid counts the preempted ballots of all proposers', () => {
  const expectation = expectationSchema.parse({ ballotsOutbid: { atLeast: 5 } });
  const ballots = (...outbid: number[]) =>
    outbid.map((one, at) => ({ node: `n${at + 1}`, chosen: 1, outbid: one }));
  const met = (...outbid: number[]) =>
    evaluateExpectation(expectation, { ballots: ballots(...outbid) } as unknown as FinishedRunObservations);
  expect(met(3, 2)).toEqual({ text: 'at least 5 ballots are preempted', met: true, measured: '5' });
  expect(met(3, 1)).toMatchObject({ met: false, measured: '4' });
  expect(met()).toMatchObject({ met: false, measured: '0' });
});
