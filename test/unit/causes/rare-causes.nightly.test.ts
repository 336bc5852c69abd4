/** Each scenario needs one rule of `obstacles.ts` that few generated episodes need. The seed fixes its elections. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { diagnoseScenario } from '../../outages/simulate-scenario.ts';

it.each([
  [
    'aftermath',
    910066,
    [
      'Network fault at n4, began, logged',
      'Pause of n1, prolonged, logged',
      'Pause of n2, prolonged, logged',
      'Clock fault on n5, began, likely',
    ],
  ],
  ['stuck-leader', 32, ['Network fault at n3, began, logged']],
  [
    'late-candidate',
    2018,
    [
      'Network fault at n3, began, logged',
      'Partition of n1, began, logged',
      'Network fault at n3, prolonged, logged',
      'Clock fault on n2, prolonged, likely',
    ],
  ],
  [
    'slow-candidate',
    2103,
    [
      'Network fault at n5, began, likely',
      'Disruptive election by n4, began, likely',
      'Slow disk on n4, began, likely',
    ],
  ],
  [
    'late-resend',
    900029,
    [
      'Partition of n3, began, logged',
      'CPU stalls on n1, began, likely',
      'Partition of n3, began, likely',
      'Clock fault on n2, prolonged, likely',
    ],
  ],
  [
    'refuted-delay',
    910007,
    [
      'Network fault at n4, began, likely',
      'Network fault at n1, began, likely',
      'Network fault at n2, began, likely',
    ],
  ],
  ['wrong-leader-clock', 1, ['Clock fault on n3, began, likely']],
  ['leader-still-heard', 1, ['Stalled state machine on n3, began, likely']],
])('names the causes of %s', async (name, seed, expected) => {
  const text = readFileSync(new URL(`../../outages/rare-causes/${name}.yaml`, import.meta.url), 'utf8');
  const { summary } = await diagnoseScenario(parse(text), seed);
  const causes = summary.incidents.flatMap((incident) => (incident.outage ? incident.causes : []));
  expect(causes.map(({ title, role, certainty }) => `${title}, ${role}, ${certainty}`)).toEqual(expected);
});
