import { expect, it } from 'vitest';
import { selectFilesOfOneRun } from '../../../src-renderer/features/runs/files-of-one-run.ts';

it.each([
  ['a.log b.log x.qlab', 'a.log b.log'],
  ['a.log history.edn test.edn x.yaml', 'a.log history.edn test.edn'],
  ['history.json logs.zip', 'history.json logs.zip'],
  ['a.edn b.edn', ''],
  ['a.edn b.edn a.log b.log', 'a.log b.log'],
  ['a.log x.qlab', ''],
])('of the dropped files "%s", opens "%s" together', (dropped, together) => {
  const selected = selectFilesOfOneRun(dropped.split(' ').map((name) => ({ name })));
  expect(selected.map(({ name }) => name).join(' ')).toBe(together);
});
