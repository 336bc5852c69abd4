import { expect, it } from 'vitest';
import { rankMatches } from '../../../../src-renderer/commands/match.ts';
import { FAULT_CATALOGUE, getFaultSearchText } from '../../../../src-main/trace/wording/faults/catalogue.ts';

it.each([
  ['packet loss', ['loss']],
  ['latency', ['delay', 'slow-disk']],
  ['network split', ['partition']],
  ['out of space', ['full-disk']],
  ['clock skew', ['clock-drift', 'clock-step']],
])('finds the faults for "%s"', (query, types) => {
  expect(
    rankMatches(query, FAULT_CATALOGUE, getFaultSearchText)
      .map(({ type }) => type)
      .sort(),
  ).toEqual(types);
});
