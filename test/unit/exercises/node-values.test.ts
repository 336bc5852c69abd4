import { expect, it } from 'vitest';
import { labelValues } from '../../../src-renderer/features/cluster/picture/node-values.ts';

function label(commands: (string | null)[], ...logs: number[][]): (string | undefined)[] {
  const nodes = logs.map((cells, at) => ({
    node: `n${at}`,
    cells,
    applied: cells.length,
    commit: cells.length,
    durable: 0,
    compacted: 0,
    snapshot: null,
  }));
  const labels = labelValues({ firstIndex: 1, lastIndex: commands.length, commands, nodes }, 'a');
  return nodes.map(({ node }) => labels.get(node));
}

it('labels each node with the last value that it has applied', () => {
  expect(label(['put a red', 'put a blue', 'put ab green'], [], [1], [1, 2, 2])).toEqual([
    undefined,
    'a = red',
    'a = blue',
  ]);
});

it('gives no label if the value is unknown or deleted', () => {
  for (const last of [null, 'delete a', 'cas a red → blue'])
    expect(label(['put a red', last], [1, 1])).toEqual([undefined]);
  expect(label(['put a red', 'no-op'], [1], [2, 2])).toEqual([undefined, 'a = red']);
});
