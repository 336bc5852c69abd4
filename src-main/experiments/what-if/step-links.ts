/** Reads and replaces the nodes that a link fault lists by name. */
import { linkSelectorSchema } from '../../scenarios/language/links.ts';
import { isRecord } from '../../text/records.ts';
import { NODE_NAME_PATTERN } from '../../trace/model/node-names.ts';
import type { DraftStep } from './scenario-draft.ts';

export type Link = readonly [from: string, to: string];

/** Returns the name and the value of the step's action that has this field. */
function findAction(step: DraftStep, field: string): [string, Record<string, unknown>] | undefined {
  return Object.entries(step).find(
    (entry): entry is [string, Record<string, unknown>] => isRecord(entry[1]) && field in entry[1],
  );
}

/** Returns a field of the step's action, such as the `groups` of a partition. */
function readActionField<Value>(step: DraftStep, field: string): Value | undefined {
  return findAction(step, field)?.[1][field] as Value | undefined;
}

/** Replaces a field of the step's action. A step without that field is returned as it is. */
export function mapActionField<Value>(
  step: DraftStep,
  field: string,
  replace: (value: Value) => Value,
): DraftStep {
  const [name, action] = findAction(step, field) ?? [];
  return name && action ? { ...step, [name]: { ...action, [field]: replace(action[field] as Value) } } : step;
}

/** Returns the step's links, or none unless it names both ends of each. Other selectors fit a cluster of any size. */
export function readLinks(step: DraftStep): Link[] {
  const selectors = readActionField(step, 'links') ?? readActionField(step, 'on');
  if (selectors === undefined) return [];
  const links = (linkSelectorSchema.safeParse(selectors).data ?? []).map(
    ({ from = '', to = '', both }): Link[] => {
      if (!NODE_NAME_PATTERN.test(from) || !NODE_NAME_PATTERN.test(to)) return [];
      return [[from, to], ...(both ? [[to, from] as const] : [])];
    },
  );
  return links.some((some) => some.length === 0) ? [] : links.flat();
}

export function mapLinks(step: DraftStep, replace: (links: readonly Link[]) => readonly Link[]): DraftStep {
  const links = readLinks(step);
  if (links.length === 0) return step;
  const field = findAction(step, 'links') ? 'links' : 'on';
  return mapActionField(step, field, () => replace(links).map((link) => link.join('>')));
}
