/** Reads what a nemesis did from the value that it returned. A nemesis with one kind of fault calls every action `start`. */
import { EdnKeyword, type Edn } from '../../formats/history/edn.ts';
import { EdnError, readEdn } from '../../formats/history/edn-reader.ts';

const CUT_OFF = 'Cut off ';
/** The results of Jepsen's `hammer-time`, and the usual ones of `node-start-stopper`. */
const PROCESS_FAULTS: ReadonlyMap<string, string> = new Map([
  ['paused', 'pause'],
  ['killed', 'kill'],
]);

/** Returns the senders that each node blocks, if the value reports a partition. */
export function readGrudge(value: Edn): ReadonlyMap<string, Edn> | undefined {
  const grudge = getTag(value) === 'isolated' && Array.isArray(value) ? value[1] : parseCutOff(value);
  return grudge instanceof Map ? grudge : undefined;
}

/** Returns the type of fault that a result reports, if it reports exactly one. */
export function readFaultType(value: Edn): string | undefined {
  if (readGrudge(value) !== undefined) return 'partition';
  if (!(value instanceof Map)) return undefined;
  const [tag = '', ...others] = new Set(Array.from(value.values(), getTag));
  return others.length === 0 ? PROCESS_FAULTS.get(tag) : undefined;
}

/** Returns `killed` for both `:killed` and `[:killed "etcd"]`. */
function getTag(value: Edn): string | undefined {
  const first = Array.isArray(value) ? value[0] : value;
  return first instanceof EdnKeyword ? first.name : undefined;
}

/** Early versions of Jepsen print the partition in a string. */
function parseCutOff(value: Edn): Edn | undefined {
  if (typeof value !== 'string' || !value.startsWith(CUT_OFF)) return undefined;
  try {
    // Their nodes are keywords, which elsewhere stand for a choice, such as `:majority`.
    return readEdn(value.slice(CUT_OFF.length).replaceAll(/(?<=[\s{]):([\w.-]+)/g, '"$1"')).value;
  } catch (error) {
    if (error instanceof EdnError) return undefined;
    throw error;
  }
}
