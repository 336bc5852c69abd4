import { describe, expect, it } from 'vitest';
import { rowsToColumns, columnsToRows } from '../../../src-main/trace/model/columns.ts';

describe('rows on their way to another process', () => {
  it('come back as they were, with what is null in them', () => {
    const rows = [
      { id: 'n1/1/4', sentNs: 5, deliveredNs: null },
      { id: 'n2/1/9', sentNs: 7, deliveredNs: 8 },
    ];
    const columns = rowsToColumns(rows);
    expect(columns).toEqual({ id: ['n1/1/4', 'n2/1/9'], sentNs: [5, 7], deliveredNs: [null, 8] });
    expect(columnsToRows(columns)).toEqual(rows);
  });

  it('are none where there were none', () => {
    expect(columnsToRows(rowsToColumns([]))).toEqual([]);
  });
});
