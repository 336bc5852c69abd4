/**
 * Infers faults from the operations of the nemesis (Jepsen's fault injector) in a history. The nemesis logs
 * each action twice, when it is requested and when it is done, and only the second record names the chosen
 * nodes. The recognised start and stop operations are those of Jepsen's `nemesis` and `nemesis.combined`
 * namespaces.
 */
import { EdnSet, EdnKeyword, EdnNumeral, EdnSymbol, EdnTagged, writeEdn } from '../../formats/history/edn.ts';
import type { Edn } from '../../formats/history/edn.ts';
import { readEdn } from '../../formats/history/edn-reader.ts';
import { ednToPlainText } from '../../formats/history/history-line.ts';
import type { HistoryOp } from '../../formats/history/history-line.ts';
import { readFaultType, readGrudge } from './nemesis-results.ts';

/** A nemesis operation and its position in the history. */
export interface NemesisOp {
  readonly op: HistoryOp;
  readonly at: number;
}

export type FaultTransition =
  | {
      readonly kind: 'fault-started';
      readonly fault: string;
      readonly type: string;
      readonly targets: readonly string[];
      readonly parameters: object;
    }
  | { readonly kind: 'fault-ended'; readonly fault: string };

/** A request to the nemesis, and its confirmation. */
interface NemesisAction {
  readonly asked: NemesisOp;
  done: NemesisOp | undefined;
}

interface ActiveFault {
  readonly fault: string;
  /** The nodes or links that the fault still affects, or undefined if the history does not name them. */
  readonly left: Set<string> | undefined;
}

const TARGETS_MAX = 1_000;
const TEXT_LENGTH_MAX = 65_536;
/** The faults that end as soon as the nemesis completes the action. */
const INSTANT_FAULTS: ReadonlySet<string> = new Set(['strobe-clock', 'bitflip', 'truncate']);
/** Matches a node or link name, but not a phrase such as `fully connected`. */
const NODE = /^[\w.:>-]{1,256}$/;
const FAULT_ID = /^[A-Za-z][A-Za-z0-9_-]{0,31}$/;

/** Returns the fault starts and ends, keyed by position in the history. */
export function deriveFaults(ops: readonly NemesisOp[]): ReadonlyMap<number, readonly FaultTransition[]> {
  const names = new Set(ops.map(({ op }) => op.f));
  const faults = new Faults(new Set(ops.flatMap(({ op }) => idOf(op) ?? [])));
  for (const { asked, done } of pairRequests(ops)) {
    const targets = (done && parseFaultTargets(done.op.value)) ?? parseFaultTargets(asked.op.value);
    const { begins, ends } = meaningOf(asked.op, names);
    // Killed or paused processes recover one by one. Other faults end on all targets at once, unless the
    // request names specific targets.
    if (ends !== undefined)
      faults.end(ends, /^(?:kill|pause)/.test(ends) ? targets : parseFaultTargets(asked.op.value), asked);
    if (begins === undefined) continue;
    const reported = asked.op.f === 'start' ? readFaultType((done ?? asked).op.value) : undefined;
    const fault = faults.begin(begins, targets, asked, reported);
    if (fault !== undefined && INSTANT_FAULTS.has(begins)) faults.end(begins, undefined, done ?? asked);
  }
  return faults.moments;
}

function pairRequests(ops: readonly NemesisOp[]): readonly NemesisAction[] {
  const deeds: NemesisAction[] = [];
  const open = new Map<string, NemesisAction>();
  for (const next of ops) {
    const { process, type } = next.op;
    const begun = open.get(process);
    if (begun !== undefined && type !== 'invoke' && isSame(begun.asked.op, next.op)) {
      begun.done = next;
      open.delete(process);
      continue;
    }
    const deed = { asked: next, done: undefined };
    deeds.push(deed);
    open.set(process, deed);
  }
  return deeds;
}

/**
 * True if the operation `done` is the confirmation of the request `asked`. If the request names nodes, the
 * confirmation must not name any others.
 */
function isSame(asked: HistoryOp, done: HistoryOp): boolean {
  if (asked.f !== done.f || idOf(asked) !== idOf(done)) return false;
  const wanted = asked.type === 'invoke' ? undefined : parseFaultTargets(asked.value);
  const reached = parseFaultTargets(done.value);
  return wanted === undefined || reached === undefined || reached.every((target) => wanted.includes(target));
}

/** Returns the fault type that an operation starts or ends. */
function meaningOf(
  { f, process }: HistoryOp,
  names: ReadonlySet<string>,
): { readonly begins?: string; readonly ends?: string } {
  if (INSTANT_FAULTS.has(f)) return { begins: f };
  if (f === 'bump-clock') return { begins: 'clock' };
  if (f === 'reset-clock') return { ends: 'clock' };
  const [, does, of = ''] = /^(start|restart|stop|kill|pause|resume|heal)(-.+)?$/.exec(f) ?? [];
  const named = of === '' ? process : of.slice(1);
  switch (does) {
    case 'kill':
    case 'pause':
      return { begins: f };
    case 'resume':
      return { ends: `pause${of}` };
    case 'restart':
      return { ends: `kill${of}` };
    case 'start':
      // If the history contains `kill` operations, `start` restarts the killed processes and so ends that
      // fault. Otherwise, `start` begins the only kind of fault that the nemesis injects.
      return names.has(`kill${of}`) ? { ends: `kill${of}` } : { begins: named };
    case 'stop':
      return { ends: named };
    case 'heal':
      return { ends: names.has('start-partition') || names.has('partition') ? 'partition' : named };
    default:
      return f === 'partition' ? { begins: f } : {};
  }
}

class Faults {
  readonly moments = new Map<number, FaultTransition[]>();
  readonly #active = new Map<string, ActiveFault[]>();
  readonly #taken: Set<string>;
  #count = 0;

  constructor(taken: Set<string>) {
    this.#taken = taken;
  }

  /**
   * Starts a fault and returns its id. Returns undefined if the operation only repeats an active fault.
   *
   * @param type The name under which the nemesis will end the fault.
   * @param recordedType The type in the trace.
   */
  begin(
    type: string,
    targets: readonly string[] | undefined,
    { op, at }: NemesisOp,
    recordedType = type,
  ): string | undefined {
    const active = this.#active.get(type) ?? [];
    const id = idOf(op);
    const isKnown = active.some(
      ({ left }) => targets === undefined || targets.every((target) => left?.has(target) !== false),
    );
    if (id === undefined && isKnown) return undefined;
    const fault = id ?? this.#freshId();
    this.#active.set(type, [...active, { fault, left: targets && new Set(targets) }]);
    this.#add(at, {
      kind: 'fault-started',
      fault,
      type: wordOf(recordedType),
      targets: targets ?? [],
      parameters: parametersOf(op, targets),
    });
    return fault;
  }

  end(type: string, targets: readonly string[] | undefined, { op, at }: NemesisOp): void {
    const id = idOf(op);
    const active = this.#active.get(type) ?? [];
    const isOfSome =
      id === undefined && active.some(({ left }) => targets?.some((target) => left?.has(target)));
    const staying = active.filter(({ fault, left }) => {
      if (id !== undefined && fault !== id) return true;
      for (const target of targets ?? []) left?.delete(target);
      if (isOfSome && left !== undefined && left.size > 0) return true;
      this.#add(at, { kind: 'fault-ended', fault });
      return false;
    });
    this.#active.set(type, staying);
  }

  #freshId(): string {
    let id = '';
    do id = `f${++this.#count}`;
    while (this.#taken.has(id));
    return id;
  }

  #add(at: number, moment: FaultTransition): void {
    const here = this.moments.get(at);
    if (here === undefined) this.moments.set(at, [moment]);
    else here.push(moment);
  }
}

/**
 * Returns the id of the fault that the operation refers to. Only histories exported by Quorum Lab contain
 * such ids.
 */
function idOf({ map }: HistoryOp): string | undefined {
  const id = map?.get(':fault');
  return typeof id === 'string' && FAULT_ID.test(id) ? id : undefined;
}

/** Converts a fault type to a valid identifier. */
function wordOf(type: string): string {
  return /^[A-Za-z]/.test(type) ? type.replaceAll(/[^\w .-]/g, '-').slice(0, 60) : 'nemesis';
}

/**
 * Extracts the nodes, or links such as `n1>n2`, that a nemesis operation targets. The operation's value may
 * be a list, a map of results keyed by node, or (for a partition) a map from each node to the senders that it
 * blocks. Returns undefined if the nemesis was left to choose the targets, as with `:majority`.
 */
function parseFaultTargets(value: Edn): readonly string[] | undefined {
  const grudge = readGrudge(value);
  if (grudge !== undefined) return linksOf(grudge);
  if (isName(value)) return parseFaultTargets([value]);
  if (value instanceof EdnTagged) return parseFaultTargets(value.value);
  if (value instanceof EdnSet) return parseFaultTargets([...value.items]);
  if (value instanceof Map) return parseFaultTargets([...value.keys()].map(parseMapKey));
  if (!Array.isArray(value) || value.length === 0 || value.length > TARGETS_MAX) return undefined;
  const [first, second] = value;
  // The value is a pair: the target nodes, and the action applied to them.
  if (value.length === 2 && second instanceof Map) return parseFaultTargets(first ?? null);
  const names = value
    .filter(isName)
    .map(ednToPlainText)
    .filter((name) => NODE.test(name));
  return names.length === value.length ? names : undefined;
}

function linksOf(deaf: ReadonlyMap<string, Edn>): readonly string[] | undefined {
  const links = [...deaf].flatMap(([receiver, senders]) =>
    (parseFaultTargets(senders) ?? []).map((sender) => `${sender}>${ednToPlainText(parseMapKey(receiver))}`),
  );
  return links.length === 0 || links.length > TARGETS_MAX ? undefined : links;
}

/** Returns the parameters of a request, apart from its targets. */
function parametersOf({ value, map }: HistoryOp, targets: readonly string[] | undefined): object {
  const parameters = map?.get(':parameters');
  if (parameters instanceof Map) return jsonOf(parameters) as object;
  const isOnlyTargets =
    value === null ||
    (isNames(value) &&
      targets !== undefined &&
      parseFaultTargets(value)?.every((target) => targets.includes(target)));
  return isOnlyTargets ? {} : { value: ednToPlainText(value).slice(0, TEXT_LENGTH_MAX) };
}

function isNames(value: Edn): boolean {
  const names = value instanceof EdnSet ? value.items : Array.isArray(value) ? value : [value];
  return names.every(isName);
}

function isName(value: Edn): boolean {
  return typeof value === 'string' || value instanceof EdnSymbol;
}

function parseMapKey(key: string): Edn {
  return readEdn(key).value;
}

function jsonOf(value: Edn): unknown {
  if (value instanceof EdnKeyword) return value.name;
  if (value instanceof EdnNumeral && Number.isFinite(Number(value.text))) return Number(value.text);
  if (value instanceof EdnSet) return value.items.map(jsonOf);
  if (Array.isArray(value)) return value.map(jsonOf);
  if (typeof value !== 'object' || value === null) return value;
  if (!(value instanceof Map)) return writeEdn(value);
  return Object.fromEntries(
    [...value].map(([key, item]) => [ednToPlainText(parseMapKey(key)), jsonOf(item)]),
  );
}
