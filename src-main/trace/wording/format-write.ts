/** Names a write by its key and value, in the same way in the window, in findings and in the terminal. */
import { decodeCommand, describeCommand, isCommandDecodeFailure } from '../../consensus/kv/command.ts';
import { shortenMiddle, stripWorkloadValuePadding } from '../../text/words.ts';
import { describeConfigurationEntry } from '../model/state/members.ts';

const KEY_LENGTH_MAX = 24;
const VALUE_LENGTH_MAX = 24;

/** `label` gives `lamp=red`, for an entry and the text beside it. `prose` gives `lamp = red`, for all other sentences. */
export type WriteStyle = 'label' | 'prose';

/** A command, or a recorded operation. */
interface NamedWrite {
  readonly op?: string;
  readonly call?: string;
  readonly key: string;
  readonly value?: string | null | undefined;
  readonly expected?: string | null | undefined;
}

/**
 * Formats a put or compare-and-set as an assignment. A write without a value is a delete. The label of a compare-and-set
 * includes its condition, as in `x=2 (if 1)`, because it may change nothing.
 */
export function formatWrite({ op, call = op, key, value, expected }: NamedWrite, style: WriteStyle): string {
  const name = formatText(key, KEY_LENGTH_MAX);
  if (value === undefined || value === null) return `delete ${name}`;
  if (style === 'prose') return `${name} = ${formatValue(value)}`;
  const condition =
    call === 'cas' ? ` (if ${typeof expected === 'string' ? formatValue(expected) : 'unset'})` : '';
  return `${name}=${formatValue(value)}${condition}`;
}

export function formatValue(value: string): string {
  return formatText(stripWorkloadValuePadding(value), VALUE_LENGTH_MAX);
}

/** Formats the `data` of a log entry. An entry that is not a write is described, such as `get lamp` or `no-op`. */
export function formatEntryData(data: string, style: WriteStyle): string {
  const command = decodeCommand(data);
  if (!isCommandDecodeFailure(command) && command.op !== 'get') return formatWrite(command, style);
  return describeConfigurationEntry(data) ?? describeCommand(data);
}

/** Quotes a text whose ends would otherwise be unclear in a sentence. */
function formatText(text: string, length: number): string {
  const short = shortenMiddle(text, length);
  return /^[^\s"=\p{C}]+$/u.test(short) ? short : JSON.stringify(short);
}
