/** Names each file that a new type of fault needs an edit in, if the compiler does not. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { blocksMessages, getFaultEffect } from '../../../src-main/trace/model/faults/effects.ts';
import { faultSchema } from '../../../src-main/trace/model/faults/fault-schema.ts';

const read = (file: string): string =>
  readFileSync(
    new URL(
      `../../../${/^(src-renderer|resources|test)\//.test(file) ? '' : 'src-main/'}${file}`,
      import.meta.url,
    ),
    'utf8',
  );
const select = (keep: (type: string, fields: string[]) => boolean): string[] =>
  faultSchema.options
    .filter(({ shape }) => keep(shape.type.value, Object.keys(shape)))
    .map(({ shape }) => shape.type.value);
const allExcept = (...types: string[]): string[] => select((type) => !types.includes(type));

const WITH_PARAMETERS = select((_, fields) =>
  fields.some((name) => !['type', 'node', 'links', 'messages'].includes(name)),
);
const IN_BOTH_ENGINES = [
  'node/faults/link-filter.ts',
  'node/faults/faulty-time.ts',
  'node/faults/slow-disk.ts',
];
/** The faults that the wire process or the supervisor applies to any system. */
const EXTERNAL = [
  'partition',
  'delay',
  'loss',
  'duplicate',
  'reorder',
  'rate',
  'clog',
  'replay',
  'hold',
  'kill',
  'stop',
  'pause',
  'wiped-disk',
];

/** Each of the types must appear in one of the files. */
const PLACES: [files: string[], types: string[]][] = [
  [['scenarios/language/faults.ts'], allExcept()],
  [['src-renderer/features/faults/catalogue.ts'], allExcept()],
  [['test/golden/docs/reference/fault-docs.ts'], allExcept()],
  [
    ['trace/wording/describe-fault.ts'],
    WITH_PARAMETERS.filter((type) => type !== 'power-loss' && type !== 'bit-rot'),
  ],
  [['trace/wording/fault-titles.ts'], WITH_PARAMETERS],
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
  expect(types.filter((type) => !source.includes(`'${type}'`) && !source.includes(`\n  ${type}: `))).toEqual(
    [],
  );
});

it('the manual lists these files', () => {
  const [section] = /^## A fault$[^]*?^## /m.exec(read('resources/docs/extending.md'))!;
  expect(PLACES.flatMap(([files]) => files).filter((file) => !section.includes(`\`${file}\``))).toEqual([]);
});
