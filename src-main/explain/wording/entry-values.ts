/** The values that log entries show, on the nodes and in the log grid. */
import { measureColumns } from '../../text/measure-columns.ts';

/** A longer value is cut. */
export const VALUE_COLUMNS_MAX = 18;
/** Matches what a redacted trace has in place of a key or value. */
const REDACTED = /#[0-9a-f]{16}/;

/** Returns the value to show for an entry with this label. A redacted entry shows only its term, and so does a no-op unless `namesNoOps` is set. */
export function getShownValue(label: string | null | undefined, namesNoOps = false): string | null {
  return !label || (label === 'no-op' && !namesNoOps) || REDACTED.test(label) ? null : label;
}

/** Cuts a value such as `lamp=red` to a width. A long key gives way first, so that part of the value remains. */
export function cutValue(value: string, columns: number): string {
  if (measureColumns(value) <= columns) return value;
  const equals = value.indexOf('=');
  if (equals < 0) return cutEnd(value, columns);
  const rest = value.slice(equals);
  const key = cutEnd(
    value.slice(0, equals),
    Math.max(Math.floor(columns / 2), columns - measureColumns(rest)),
  );
  return cutEnd(key + rest, columns);
}

function cutEnd(text: string, columns: number): string {
  if (measureColumns(text) <= columns) return text;
  const characters = Array.from(text);
  while (characters.length > 0 && measureColumns(characters.join('')) >= columns) characters.pop();
  return `${characters.join('').replace(/…$/, '')}…`;
}
