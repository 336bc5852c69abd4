import { expect, it } from 'vitest';
import { availableOffers, commandRejectionReason } from '../../../src-main/exercises/allowed-commands.ts';
import { anExercise, objective } from './an-exercise.ts';

const early = anExercise(
  `offers: { red: { label: Write red, during: only, do: { put: { key: colour, value: red, awaited: false } } } }\n${objective('did: red')}`,
);
const red = { kind: 'put', key: 'colour', value: 'red' };

it('a button is there while its objective is the next one, and so is typing what it does', () => {
  const before = { isReady: true, isAnswered: true, objective: 'another' };
  const now = { isReady: true, isAnswered: true, objective: 'only' };
  expect([before, now].map((standing) => Object.keys(availableOffers(early, standing)))).toEqual([
    [],
    ['red'],
  ]);
  expect(commandRejectionReason(early, red, before)).toBe(
    'That is no part of this exercise. Here you have “Kill”, “Restart”.',
  );
  expect(commandRejectionReason(early, red, now)).toBeUndefined();
  const preparing = { ...now, isReady: false };
  expect(availableOffers(early, preparing)).toEqual({});
  expect(commandRejectionReason(early, red, preparing)).toBe('The cluster is still being prepared.');
});
