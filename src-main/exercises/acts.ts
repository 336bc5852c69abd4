/** Maps a recorded command to an exercise action, its target node, and the button that issued it. */
import type { NodeId } from '../consensus/replica.ts';
import type { EventId, Nanoseconds, TraceEvent } from '../trace/model/events.ts';
import type { Exercise } from './exercise.ts';
import { stepsOf } from './exercise-scenario.ts';
import { ACTS, type Act } from './moments.ts';

type Fields = Readonly<Record<string, unknown>>;
type Asked = Extract<TraceEvent, { kind: 'operator' }>;
type Offers = Exercise['offers'];

export interface Done {
  readonly act: Act | undefined;
  /** The target nodes. For a single blocked link, these are both ends. */
  readonly nodes: readonly NodeId[];
  readonly offer: string | undefined;
  /** The event that the action refers to. Defaults to the action's own event. */
  readonly place?: Place;
}

export interface Place {
  readonly event: EventId;
  readonly atNs: Nanoseconds;
}

const RENAMED: Readonly<Record<string, Act>> = {
  'end-fault': 'heal',
  'replace-node': 'replace',
  'add-node': 'add',
  'remove-node': 'remove',
  // In a membership change, a new node starts as a learner.
  'add-learner': 'add',
  'add-voter': 'promote',
};
/** Origins of commands that the lab issues automatically. These never count as the student's actions. */
const BY_ITSELF: readonly string[] = ['lab', 'nemesis', 'fork'];

/**
 * Returns the action that an operator event represents, or undefined if it is neither an action nor a
 * button's command. A rejection is recorded as a later event.
 */
export function doneBy(event: Asked, offers: Offers): Done | undefined {
  if (BY_ITSELF.includes(event.origin)) return undefined;
  const command = event.command as Fields;
  const act = actOf(command);
  const offer = offerDoneBy(event, offers);
  if (act === undefined && offer === undefined) return undefined;
  const { node } = partIn(command);
  const nodes = typeof node === 'string' ? [node] : cutOff(faultIn(command)?.['links']);
  return { act, nodes, offer };
}

/** Returns the exercise action for a command, or undefined if exercises have no name for it. */
export function actOf(command: Fields): Act | undefined {
  const { type, kind } = partIn(command);
  const name = String(type ?? kind);
  return ACTS.find((act) => act === (RENAMED[name] ?? name));
}

/**
 * Returns the button whose steps match the command, whether the student clicked the button or typed the
 * command.
 */
export function offerDoneBy({ command }: Pick<Asked, 'command'>, offers: Offers): string | undefined {
  return Object.entries(offers).find(([, offer]) =>
    stepsOf(offer).some((step) => isDoing(step, command as Fields)),
  )?.[0];
}

/** Returns the part of a command that holds its kind and target node. */
function partIn(command: Fields): Fields {
  const [change] = Array.isArray(command['changes']) ? (command['changes'] as Fields[]) : [];
  return faultIn(command) ?? change ?? command;
}

function faultIn(command: Fields): Fields | undefined {
  return command['kind'] === 'inject' ? (command['fault'] as Fields | undefined) : undefined;
}

/** Returns the nodes that are an end of every blocked link. */
function cutOff(links: unknown): NodeId[] {
  if (!Array.isArray(links)) return [];
  const ends = links.map((link) => String(link).split('>'));
  return (ends[0] ?? []).filter((node) => ends.every((pair) => pair.includes(node)));
}

/** Step fields that have a different name in the recorded command. */
const ON_RECORD: Readonly<Record<string, string>> = { from: 'expected', to: 'value' };
/** The read mode, which a command may omit. */
const OFTEN_UNSAID = 'read';

function isDoing(step: Fields, command: Fields): boolean {
  if (command['kind'] === 'heal') return step['heal'] === 'all';
  const fault = faultIn(command);
  if (fault !== undefined) return isInjecting(step, fault);
  const isOfOptions = command['kind'] === 'set-options';
  const wanted = step[isOfOptions ? 'options' : String(command['kind'])] as Fields | undefined;
  if (typeof wanted !== 'object' || wanted === null) return false;
  const given = isOfOptions ? (command['options'] as Fields) : command;
  const fields = isOfOptions ? Object.keys(wanted) : ['key', 'value', 'from', 'to', 'node', OFTEN_UNSAID];
  return fields.every((field) => {
    // A target such as `leader` has been resolved to a node id in the command, so any node matches.
    const isOpen =
      wanted[field] === undefined ||
      (field === 'node' && !/^n[1-9]$/.test(String(wanted[field]))) ||
      (field === OFTEN_UNSAID && given[field] === undefined);
    return isOpen || String(wanted[field]) === String(given[ON_RECORD[field] ?? field]);
  });
}

/**
 * True if the step injects this fault. For example, `lyingDisk: all` matches a `lying-disk` fault on any
 * node.
 */
function isInjecting(step: Fields, { type, node }: Fields): boolean {
  const name = String(type).replace(/-([a-z])/g, (_, letter: string) => letter.toUpperCase());
  const wanted = step[name];
  if (wanted === undefined) return false;
  const target = typeof wanted === 'object' && wanted !== null ? (wanted as Fields)['node'] : wanted;
  return !/^n[1-9]$/.test(String(target)) || target === node;
}
