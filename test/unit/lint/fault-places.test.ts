/** Names each file that a new type of fault needs an edit in, if the compiler does not. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { blocksMessages, getFaultEffect } from '../../../src-main/trace/model/faults/effects.ts';
import { faultSchema } from '../../../src-main/trace/model/faults/fault-schema.ts';
import { MESSAGE_FAULTS } from '../../../src-main/trace/wording/faults/message-faults.ts';

const read = (file: string): string =>
  readFileSync(
    new URL(`../../../${file.startsWith('resources/') ? '' : 'src-main/'}${file}`, import.meta.url),
    'utf8',
  );
const select = (keep: (type: string) => boolean): string[] =>
  faultSchema.options.map(({ shape }) => shape.type.value).filter(keep);
const allExcept = (...types: string[]): string[] => select((type) => !types.includes(type));

const IN_BOTH_ENGINES = [
  'node/faults/link-filter.ts',
  'node/faults/faulty-time.ts',
  'node/faults/slow-disk.ts',
];
/** The faults that the wire process or the supervisor applies to any system. */
const EXTERNAL = [...Object.keys(MESSAGE_FAULTS), 'kill', 'stop', 'pause', 'wiped-disk'];

/** Each of the types must appear in one of the files. */
const PLACES: [files: string[], types: string[]][] = [
  [
    [
      ...IN_BOTH_ENGINES,
      'node/faults/wire-faults.ts',
      'node/faults/cpu-stalls.ts',
      'node/disk/disk-faults.ts',
      'node/node-process.ts',
      'cluster/fault-effects.ts',
    ],
    allExcept(),
  ],
  [
    [
      ...IN_BOTH_ENGINES,
      'simulation/engine/fault-effects.ts',
      'simulation/engine/sim-node.ts',
      'trace/model/coverage/abilities.ts',
    ],
    // The simulation reads this fault through `disk-faults.ts`.
    allExcept('lying-disk'),
  ],
  // A stale disk needs `copy-disk`, which external systems lack.
  [['systems/wire/external-system.ts'], allExcept(...EXTERNAL, 'stale-disk')],
  [
    ['resources/sql/who-could-commit.sql'],
    select(
      (type) =>
        blocksMessages({ type, parameters: { share: 1 } }) || getFaultEffect({ type }).exits === 'at-once',
    ),
  ],
];

it.each(PLACES)('%j handles every fault that it must', (files, types) => {
  const source = files.map(read).join('\n');
  expect(types.filter((type) => !source.includes(`'${type}'`))).toEqual([]);
});

it('the manual lists these files', () => {
  const [section] = /^## A fault$[^]*?^## /m.exec(read('resources/docs/extending.md'))!;
  expect(PLACES.flatMap(([files]) => files).filter((file) => !section.includes(`\`${file}\``))).toEqual([]);
});
