import { expect, it } from 'vitest';
import { availableOffers, commandRejectionReason } from '../../../src-main/exercises/allowed-commands.ts';
import { anExercise, objective } from './an-exercise.ts';

const early = anExercise(
  `offers: { red: { label: Write red, during: only, do: { put: { key: colour, value: red, awaited: false } } } }\n${objective('did: red')}`,
);
const red = { kind: 'put', key: 'colour', value: 'red' };

it('offers a button, and accepts its command, only while its objective is the current one', () => {
  const before = { isReady: true, isAnswered: true, objective: 'another' };
  const now = { isReady: true, isAnswered: true, objective: 'only' };
  expect([before, now].map((standing) => Object.keys(availableOffers(early, standing)))).toEqual([
    [],
    ['red'],
  ]);
  expect(commandRejectionReason(early, red, before)).toBe(
    'That action is not part of this exercise. You can use “Kill”, “Restart”.',
  );
  expect(commandRejectionReason(early, red, now)).toBeUndefined();
  const preparing = { ...now, isReady: false };
  expect(availableOffers(early, preparing)).toEqual({});
  expect(commandRejectionReason(early, red, preparing)).toBe('The cluster is still being prepared.');
});
