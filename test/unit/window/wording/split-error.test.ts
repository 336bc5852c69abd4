import { expect, it } from 'vitest';
import { splitError } from '../../../../src-renderer/wording/split-error.ts';

const LIST = `Available names: ${'name, '.repeat(30)}.`;

it.each([
  ['a.yaml:3:1: unknown step "kil". Did you mean "kill"?', '\n', 'Available fields: kill.'],
  ['Unknown name "nmae". Did you mean "name"?', ' ', LIST],
  ['Unknown name "Dr. No".', ' ', LIST],
  ['Unknown scenario "x".', ' ', '"quorum-lab scenarios" lists them.'],
  ['The check was stopped.', ' ', 'Run "npm run -s lab -- check".'],
  ['The folder is not empty. Choose another.', '', ''],
])('shows %j first', (summary, gap, details) => {
  expect(splitError(summary + gap + details)).toEqual({ summary, details });
});
