/** Formats a step for use in messages to the user, in nearly the same syntax as the scenario file. */
import { describeFault } from '../../trace/wording/describe-fault.ts';
import { getStepFault, getWaitDelay, type ScenarioStep } from '../language/step.ts';

const SILENT = [
  'at',
  'after',
  'when',
  'if',
  'otherwise',
  'within',
  'refused',
  'timesOut',
  'awaited',
  'for',
  'as',
  'caption',
];

export function describeStep(step: ScenarioStep): string {
  const fault = getStepFault(step);
  if (fault !== undefined) {
    const { draft, field } = fault;
    if (draft.kind === 'node') return `${field}: ${draft.node}`;
    return draft.kind === 'whole' ? describeFault(draft.fault) : field;
  }
  if (getWaitDelay(step) !== undefined) return 'wait';
  return Object.entries(step)
    .filter(([name, value]) => value !== undefined && !SILENT.includes(name))
    .map(([name, value]) => (BLOCKS.includes(name) ? name : formatStepField(name, value)))
    .join(', ');
}

const BLOCKS = ['nemesis', 'repeat', 'parallel', 'expect'];

/** Formats one field, for example `leaderWithin: 2000 ms`. */
function formatStepField(name: string, value: unknown): string {
  const isTime = typeof value === 'number' && TIMES.test(name);
  return `${name}: ${isTime ? `${value} ms` : formatValue(value)}`;
}

const TIMES = /^(for|after|noLeader)$|within$/i;

function formatValue(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  if ('sentence' in value) return String(value.sentence);
  if (Array.isArray(value)) {
    const items = value.map(formatValue);
    return items.length === 1 ? (items[0] ?? '') : `[${items.join(', ')}]`;
  }
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  return `{ ${fields.map(([name, field]) => formatStepField(name, field)).join(', ')} }`;
}
