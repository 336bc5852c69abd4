/** The envelope of Maelstrom's protocol: one JSON object per line. */
import { parseExactJson, parseVerbatimJson } from '../../text/exact-json.ts';
import { isRecord } from '../../text/records.ts';
import type { ProgramMistake } from '../../trace/model/events.ts';

export interface ProgramMessage {
  readonly src: string;
  readonly dest: string;
  /** An object, except between members, where it may be anything. Its numbers are exact. */
  readonly body: unknown;
}

export type MessageBody = Readonly<Record<string, unknown>>;

/** Returns the message in a line, or what is wrong with the line. */
export function parseLine(
  line: string,
): ProgramMessage | Extract<ProgramMistake, 'not-json' | 'joined' | 'not-a-message'> | 'too-deep' {
  let value: unknown;
  try {
    value = parseExactJson(line);
  } catch (error) {
    if (error instanceof RangeError) return 'too-deep';
    return /^\s*\{.*\}\s*\{"/s.test(line.slice(0, JOINED_SEARCH_LENGTH)) ? 'joined' : 'not-json';
  }
  if (!isRecord(value)) return 'not-a-message';
  const { src, dest, body } = value;
  return typeof src === 'string' && typeof dest === 'string' && body !== undefined
    ? { src, dest, body }
    : 'not-a-message';
}

const JOINED_SEARCH_LENGTH = 8_192;

/** Returns the body of a valid request to a service, with its numbers spelled as the program wrote them. */
export function parseServiceRequest(line: string): MessageBody {
  return (parseVerbatimJson(line) as { body: MessageBody }).body;
}

export function formatLine(message: ProgramMessage): string {
  return `${JSON.stringify(message)}\n`;
}
