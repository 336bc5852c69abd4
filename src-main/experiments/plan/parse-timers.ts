import { parseDuration } from '../../text/parse-duration.ts';
import type { PlanTimers } from '../model/plan-request.ts';

/** Parses `250ms/5s` or a multiplier. Returns what is wrong with any other text, without a full stop. */
export function parseTimers(text: string): PlanTimers | string {
  if (/^\d+$/.test(text)) return { multiplier: Number(text) };
  const parts = text.split('/');
  if (parts.length !== 2)
    return `"${text}" is not a timer setting. For etcd, write the heartbeat interval and the election timeout, such as 250ms/2500ms. For the other systems, write a multiplier, such as 3`;
  const invalid = parts.find((part) => parseDuration(part) === undefined);
  if (invalid !== undefined) return `"${invalid}" is not a duration. Include a unit, as in 40ms or 2s`;
  // Removes the rounding error of a fraction of a second.
  const [heartbeatMs = 0, electionMs = 0] = parts.map((part) => Number(parseDuration(part)?.toPrecision(12)));
  return { heartbeatMs, electionMs };
}
