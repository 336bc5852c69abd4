/** Explains a step that is written in other words than those of the language, and suggests its valid form. */
import { isMap, isNode, isScalar, isSeq, stringify, type Document, type Node, type YAMLMap } from 'yaml';
import type { FieldFlaw, Flaw } from '../problems/flaw.ts';
import type { LocatedFlaw } from '../problems/locate-flaw.ts';
import { stepSchema } from './step.ts';
import { suggestAction, suggestActionForPhrase, type SuggestedAction } from './suggest-action.ts';

/** The paths of the steps in scenarios, experiments and exercises. */
const STEP_PATH = /(^|\.)(steps|solution|further|do|parallel\.\d+)\.\d+$|^offers\.[^.]+\.do$/;
const QUALIFIER_WORDS = new Map([
  ['duration', 'for'],
  ['timeout', 'within'],
  ['name', 'as'],
]);
const NEEDS_COLON = 'a step needs a colon, a space and a value after its action';

/** Returns undefined if the flaw is not in a step, or already says more than a rewritten step would. */
export function explainStep(document: Document, text: string, flaw: FieldFlaw): LocatedFlaw | undefined {
  // The steps of a tour are captions, not actions.
  if (document.get('format') === 'quorum-lab/tour') return undefined;
  const { path } = flaw;
  const depth = path.findLastIndex((_, at) => STEP_PATH.test(path.slice(0, at + 1).join('.'))) + 1;
  const step = depth === 0 ? undefined : document.getIn(path.slice(0, depth), true);
  if (isMap(step))
    return depth === path.length ? explainLoneDelay(step) : explainField(document, text, step, flaw, depth);
  // An experiment's placeholder stands for a whole step.
  if (!isScalar(step) || String(step.value).startsWith('<')) return undefined;
  const action = suggestActionForPhrase(String(step.value));
  if (action === undefined || action.dropsValue) {
    const example = action ? formatAction(action) : 'kill: leader';
    return { ...getRange(step), flaw: { message: `${NEEDS_COLON}, as in "${example}"` } };
  }
  const isItem = isSeq(document.getIn(path.slice(0, depth - 1), true));
  const suggestion = isItem ? formatAction(action) : `{ ${formatAction(action)} }`;
  return { ...getRange(step), flaw: { message: NEEDS_COLON, suggestion } };
}

function explainLoneDelay({ items }: YAMLMap): LocatedFlaw | undefined {
  const key = items[0]?.key;
  if (items.length > 1 || !isScalar(key) || (key.value !== 'after' && key.value !== 'when')) return undefined;
  return {
    ...getRange(key),
    flaw: { message: `"${key.value}" needs an action in the same step`, suggestion: 'wait' },
  };
}

function explainField(
  document: Document,
  text: string,
  step: YAMLMap,
  flaw: FieldFlaw,
  depth: number,
): LocatedFlaw | undefined {
  const name = String(flaw.path[depth]);
  const { key, value } = step.items.find((pair) => isScalar(pair.key) && pair.key.value === name) ?? {};
  if (!isScalar(key)) return undefined;
  const written: unknown = isNode(value) ? value.toJS(document) : null;
  const { from, to } = getRange(key);
  const advice = adviseOnField(name, written, step);
  if (advice !== undefined) return { from, to, flaw: advice };
  const isUnknown = flaw.isKey === true && flaw.path.length === depth + 1;
  const action = isUnknown
    ? suggestForUnknownField(name, written)
    : suggestForWrongValue(name, written, flaw);
  if (action === undefined) return undefined;
  const wording = isUnknown
    ? { message: `unknown step "${name}"`, label: 'unknown step' }
    : { message: `the value of ${name} is incomplete or has the wrong form` };
  // A mapping or a list stays as it is written, even if it has another error, so that no work is lost.
  if (action.value === written || (action.dropsValue && typeof written === 'object'))
    return { from, to, flaw: { ...wording, suggestion: action.field } };
  const end = isNode(value) ? text.slice(0, getValueEnd(value)).trimEnd().length : to;
  return { from, to: end, flaw: { ...wording, suggestion: formatAction(action) } };
}

/** Explains the mistakes that rewriting one action cannot repair. */
function adviseOnField(name: string, written: unknown, step: YAMLMap): Flaw | undefined {
  const qualifier = QUALIFIER_WORDS.get(name);
  if (qualifier !== undefined)
    return { message: `unknown field "${name}"`, label: 'unknown field', suggestion: qualifier };
  if (
    written === null &&
    ['on', 'node', 'key', 'groups', 'isolate', 'steps'].some((inner) => inner !== name && step.has(inner))
  )
    return { message: `the fields of ${name} must be indented further than the word ${name}` };
  const accepts = (value: unknown): boolean => stepSchema.safeParse({ [name]: value }).success;
  if (Array.isArray(written) && written.length > 1 && !accepts(written) && written.every(accepts))
    return { message: `${name} does not take this list; write one step for each item` };
  return undefined;
}

function suggestForUnknownField(name: string, written: unknown): SuggestedAction | undefined {
  const action = suggestAction(name, written);
  // A valid action is an unknown field only in another kind of step, such as an exercise's `offer`.
  if (action !== undefined) return action.field === name ? undefined : action;
  // The name may include the target, as in `killLeader: true`.
  const whole = suggestActionForPhrase(name);
  return whole?.dropsValue === false ? whole : undefined;
}

function suggestForWrongValue(name: string, written: unknown, flaw: FieldFlaw): SuggestedAction | undefined {
  const action = flaw.suggestion === undefined ? suggestAction(name, written) : undefined;
  if (action === undefined || action.dropsValue || action.value === written) return undefined;
  // `step` is also the window's word for a jump of the clock, but with a number it delivers messages.
  return action.field === name || typeof written !== 'number' ? action : undefined;
}

function formatAction({ field, value }: SuggestedAction): string {
  const mapping = stringify({ [field]: value }, { collectionStyle: 'flow', lineWidth: 0 });
  return mapping
    .trim()
    .slice(1, -1)
    .trim()
    .replace(/("(?:[^"\\]|\\.)*")|(?<=\[) | (?=\])/g, '$1');
}

/** The range of a block includes the comment after its last value. */
function getValueEnd(node: Node): number {
  const last = isMap(node) ? node.items.at(-1)?.value : isSeq(node) ? node.items.at(-1) : undefined;
  return isNode(last) && !('flow' in node && node.flow) ? getValueEnd(last) : getRange(node).to;
}

function getRange({ range }: Node): { from: number; to: number } {
  return { from: range?.[0] ?? 0, to: range?.[1] ?? 0 };
}
