/** Generates the tables that explain the window's symbols. */
import {
  BALLOT_SYMBOLS,
  getLaneLegendSymbols,
  ROLE_SYMBOLS,
  SLOT_SYMBOLS,
  TIMELINE_SYMBOLS,
} from '../../../src-renderer/wording/legend-symbols.ts';
import { table } from './markdown.ts';
import type { TableMaker } from './tables.ts';

function meanings(forms: readonly { looks: string; means: string }[]): string {
  return table(
    ['symbol', 'meaning'],
    forms.map(({ looks, means }) => [looks, means]),
  );
}

export const symbolTables: Readonly<Record<string, TableMaker>> = {
  'forms-roles': () =>
    table(
      ['role', 'in the Cluster view', 'in the Timeline'],
      Object.values(ROLE_SYMBOLS).map(({ role, cluster, lane }) => [role, cluster, lane]),
    ),
  'forms-lanes': () => meanings([...TIMELINE_SYMBOLS, ...getLaneLegendSymbols({ commitRises: '' })]),
  'forms-slots': () => meanings(SLOT_SYMBOLS),
  'forms-ballots': () => meanings(BALLOT_SYMBOLS),
};
