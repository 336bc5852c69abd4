/** Lays out the table that has one row for each effect. */
import type { Incident, IncidentSummary } from '../../formats/model/incidents.ts';
import type { DescribedSlowdown } from '../../formats/model/slowdowns.ts';
import type { Effect } from '../../formats/model/story.ts';
import { hasTimesOfDay } from '../../trace/model/coverage/coverage.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { StoryRow } from '../story/notes.ts';
import { formatCount, formatList, pluralize } from '../wording/format.ts';
import { formatCause } from './cause-list.ts';

export type EffectColumn = 'when' | 'label' | 'what' | 'why';

interface EffectTable {
  readonly columns: readonly { readonly name: EffectColumn; readonly heading: string }[];
  /** The widths of the disclosure triangle and of the columns, as a CSS `grid-template-columns`. */
  readonly template: string;
  /** Sentences about all rows, such as the cause that they share. Empty if there is nothing to say. */
  readonly caption: string;
}

type Summary = Pick<IncidentSummary, 'effects' | 'incidents' | 'incidentCount'>;

/** A longer table is folded, so that the row of the headline is on the first screen. */
const UNFOLDED_MAX = 6;
const GRAVEST_SHOWN = 4;
const EFFECT_NOUNS: Readonly<Record<Effect['kind'], string>> = {
  'lost-data': 'data loss',
  outage: 'outage',
  transfer: 'transfer',
  slowdown: 'slowdown',
  trouble: 'other incident',
};

/** Returns the rows that a folded table shows: the gravest effects, the largest slowdown, and all notes. */
export function selectUnfoldedRows<Note>(rows: readonly StoryRow<Note>[]): readonly StoryRow<Note>[] {
  if (rows.filter(({ effect }) => effect !== null).length <= UNFOLDED_MAX) return rows;
  // The sentence below the headline can name the largest slowdown.
  const slowdownRank = Math.min(
    ...rows.flatMap(({ effect }) => (effect?.kind === 'slowdown' ? effect.rank : [])),
  );
  return rows.filter(
    ({ effect, notes }) =>
      notes.length > 0 || (effect?.rank ?? 0) <= GRAVEST_SHOWN || effect?.rank === slowdownRank,
  );
}

/** Returns a text such as `6 outages and 1 slowdown`, so that the rows can be compared with the headline. */
export function countEffects(effects: readonly Effect[]): string {
  const nouns = effects.map(({ kind }) => EFFECT_NOUNS[kind]);
  return formatList([...Map.groupBy(nouns, String)].map(([noun, { length }]) => pluralize(length, noun)));
}

export function findIncident(
  { incident }: Effect,
  { incidents }: Pick<Summary, 'incidents'>,
): Incident | undefined {
  return incidents.find(({ number }) => number === incident);
}

export function findSlowdown(
  { slowdown }: Effect,
  { slowdowns }: Pick<IncidentSummary, 'slowdowns'>,
): DescribedSlowdown | undefined {
  return slowdown === undefined ? undefined : slowdowns[slowdown];
}

/** Returns the cause for the column _Why_. The sentence of a row already names injected faults. */
export function findShownCause(
  effect: Effect,
  summary: Pick<Summary, 'incidents'>,
): Incident['why'] | undefined {
  const why = effect.slowdown === undefined ? findIncident(effect, summary)?.why : undefined;
  return why?.isInjected || effect.kind === 'lost-data' ? undefined : why;
}

export function getColumnHeadings({ coverage }: TraceInfo): Record<EffectColumn, string> {
  return {
    when: hasTimesOfDay(coverage) ? 'When (UTC)' : 'When',
    label: 'Effect',
    what: 'What happened',
    why: 'Why',
  };
}

export function layoutEffectTable(summary: Summary, info: TraceInfo): EffectTable {
  const { effects, incidents, incidentCount } = summary;
  const causes = effects.map((effect) => findShownCause(effect, summary));
  const isObvious = causes.every((why) => why === undefined || why.isRepetition);
  const isSame = new Set(causes.map((why) => why && formatCause(why))).size === 1;
  const shared = effects.length > 1 && isSame && !isObvious ? causes[0] : undefined;
  const hasWhy = !shared && !isObvious;
  const headings = getColumnHeadings(info);
  const texts = {
    when: effects.map(({ when }) => when),
    label: effects.map(({ label }) => label),
  };
  const known = (['when', 'label'] as const).filter((name) => texts[name].some(Boolean));
  const names: EffectColumn[] = [...known, 'what', ...(hasWhy ? (['why'] as const) : [])];
  // Each row is a grid of its own, so the widths cannot come from the content.
  const widths = known.map((name) => {
    const longest = Math.max(headings[name].length, ...texts[name].map(({ length }) => length));
    return `minmax(0,${(Math.min(longest, 26) * (name === 'when' ? 0.62 : 0.54) + 0.4).toFixed(1)}em)`;
  });
  return {
    columns: names.map((name) => ({ name, heading: headings[name] })),
    template: ['0.5em', ...widths, 'minmax(0,3fr)', ...(hasWhy ? ['minmax(0,2fr)'] : [])].join(' '),
    caption: [
      incidentCount > incidents.length &&
        `Only ${incidents.length} of the ${formatCount(incidentCount)} incidents are listed.`,
      shared &&
        (shared.certainty === 'unknown'
          ? 'The cause of every incident below is unknown.'
          : `Every incident below has the same cause: ${formatCause(shared)}.`),
    ]
      .filter(Boolean)
      .join(' '),
  };
}

export function formatCell(
  effect: Effect,
  column: EffectColumn,
  summary: Pick<Summary, 'incidents'>,
): string {
  if (column !== 'why') return effect[column] || (column === 'when' ? 'unknown' : '–');
  const why = findShownCause(effect, summary);
  return why ? formatCause(why) : '';
}
