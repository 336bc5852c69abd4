import { expect, it } from 'vitest';
import { validateDocument } from '../../../../src-main/lab/documents/validate-document.ts';
import { parseScenario } from '../../../../src-main/scenarios/scenario.ts';
import { TWO_CRASHES } from '../../../support/two-crashes.ts';

it.each([
  ['Two crashes in a row', '%', `Fault 3: who's the "leader"?`],
  ['wait: leader elected', 'say: %', 'Now watch:'],
  ['restart: all', 'say: %', 'Look, a new leader!'],
  ['after: 3s, restart: all', 'say: %, after: 1s', 'One, two, three'],
])('suggests quotes that keep the prose (%#)', (old, pattern, prose) => {
  const text = TWO_CRASHES.replace(old, pattern.replace('%', prose));
  const { from, to, suggestion } = validateDocument('scenario', text).problem;
  const fixed = parseScenario('a.yaml', text.slice(0, from) + suggestion + text.slice(to));
  expect([fixed.title, ...fixed.steps.map(({ say }) => say)]).toContain(prose);
});

it.each(['after: 3s, restart: all', '{ after: 3s, restrat }', '{ say: Look, aftr: 3s }'])(
  'suggests no quotes for %s',
  (step) => {
    const { problem } = validateDocument(
      'scenario',
      TWO_CRASHES.replace('{ after: 3s, restart: all }', step),
    );
    expect(problem.message).not.toContain('quotes');
  },
);
