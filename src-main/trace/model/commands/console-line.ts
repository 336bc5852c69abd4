/** Parses and formats the client commands that a user types, such as `put lamp on`. */
import type { NodeId } from '../../../consensus/replica.ts';
import type { ClientReadMode, Command } from './commands.ts';

export type ConsoleCommand = Extract<Command, { kind: 'put' | 'get' | 'delete' | 'cas' }>;

type ParsedConsoleLine =
  | { kind: 'command'; command: ConsoleCommand }
  | { kind: 'help' }
  | { kind: 'clear' }
  | { kind: 'error'; text: string };

export const CONSOLE_USAGE = [
  'put KEY VALUE',
  'get KEY [--log | --read-index | --lease | --stale [NODE]]',
  'delete KEY',
  'cas KEY EXPECTED VALUE',
  '… --to NODE   send to this node only, and show if it rejects the request',
  'clear',
] as const;

/**
 * Parses a line of the key-value console. A word in double quotes may contain spaces; quotation marks
 * anywhere else are ordinary characters. `nodes` lists the valid node names.
 */
export function parseConsoleLine(line: string, nodes: readonly NodeId[]): ParsedConsoleLine {
  const words = splitWords(line);
  if (words === null) return { kind: 'error', text: 'Missing closing quotation mark.' };
  const flag = words.at(-2);
  if (words.length < 3 || flag?.isQuoted !== false || flag.text !== '--to')
    return parseWords(words, line, nodes);
  const node = words.at(-1)?.text ?? '';
  if (!nodes.includes(node)) return noSuchNode(node, nodes);
  return restrictToNode(node, parseWords(words.slice(0, -2), line.slice(0, flag.at), nodes));
}

/** Formats a command as a user would type it. Only a scenario can name a node that is merely tried first. */
export function formatConsoleLine(typed: ConsoleCommand): string {
  const { kind, key, node, only } = typed;
  const values = [
    ...('expected' in typed ? [typed.expected] : []),
    ...('value' in typed ? [typed.value] : []),
  ];
  const read = kind === 'get' ? (typed.stale === true ? 'stale' : typed.read) : undefined;
  const words = [kind, ...[key, ...values].map(quoteConsoleWord)];
  if (read !== undefined) words.push(`--${read}`);
  if (node !== undefined)
    words.push(read === 'stale' ? node : only === true ? `--to ${node}` : `(via ${node})`);
  return words.join(' ');
}

export function quoteConsoleWord(word: string): string {
  return /^$|^--|\s/.test(word) ? `"${word}"` : word;
}

/** Implements the `--to` option, which sends the command only to the given node. */
function restrictToNode(node: NodeId, parsed: ParsedConsoleLine): ParsedConsoleLine {
  if (parsed.kind === 'error') return parsed;
  if (parsed.kind !== 'command') return { kind: 'error', text: `“${parsed.kind}” cannot be used with --to.` };
  const { command: asked } = parsed;
  if (asked.node !== undefined)
    return { kind: 'error', text: 'The command names two nodes. Specify only one.' };
  return command({ ...asked, node, only: true });
}

function noSuchNode(node: string, nodes: readonly NodeId[]): ParsedConsoleLine {
  return { kind: 'error', text: `Unknown node ${node}. This cluster has ${nodes.join(', ')}.` };
}

function parseWords(words: readonly Word[], line: string, nodes: readonly NodeId[]): ParsedConsoleLine {
  const [verb, ...rest] = words.map(({ text }) => text);
  if (words.at(-1)?.isQuoted === false && rest.at(-1) === '--to')
    return { kind: 'error', text: `“--to” needs a node: ${nodes.join(', ')}.` };
  switch (verb) {
    case 'help':
      return { kind: 'help' };
    case 'clear':
      return { kind: 'clear' };
    case 'put':
      return parsePut(words, line.trimEnd());
    case 'get':
      return parseGet(rest, nodes);
    case 'delete':
    case 'del': {
      const [key] = rest;
      return key !== undefined && rest.length === 1 ? command({ kind: 'delete', key }) : usage('delete KEY');
    }
    case 'cas': {
      const [key, expected, value] = rest;
      return key !== undefined && expected !== undefined && value !== undefined && rest.length === 3
        ? command({ kind: 'cas', key, expected, value })
        : usage('cas KEY EXPECTED VALUE');
    }
    default:
      return {
        kind: 'error',
        text: `Unknown command “${verb ?? ''}”. Use put, get, delete, cas, help or clear.`,
      };
  }
}

/**
 * Parses `put`. The value is the rest of the line as typed, so `put greeting hello world` needs no quotes.
 */
function parsePut([, key, value, ...more]: readonly Word[], line: string): ParsedConsoleLine {
  if (key === undefined || value === undefined) return usage('put KEY VALUE');
  const text = more.length === 0 ? value.text : line.slice(value.at);
  return command({ kind: 'put', key: key.text, value: text });
}

const READ_FLAGS = ['--log', '--read-index', '--lease', '--stale'];
const GET_FORM = 'get KEY [--log | --read-index | --lease | --stale [NODE]]';

function parseGet(rest: string[], nodes: readonly NodeId[]): ParsedConsoleLine {
  const [key, flag, node] = rest;
  if (key === undefined || rest.length > 3 || key.startsWith('--')) return usage(GET_FORM);
  if (flag === undefined) return command({ kind: 'get', key });
  if (!READ_FLAGS.includes(flag))
    return { kind: 'error', text: `Unknown option “${flag}”. Use one of ${READ_FLAGS.join(', ')}.` };
  const read = flag.slice(2) as ClientReadMode;
  if (read !== 'stale') return node === undefined ? command({ kind: 'get', key, read }) : usage(GET_FORM);
  if (node === undefined) return command({ kind: 'get', key, stale: true });
  if (!nodes.includes(node)) return noSuchNode(node, nodes);
  return command({ kind: 'get', key, stale: true, node });
}

function command(of: ConsoleCommand): ParsedConsoleLine {
  return { kind: 'command', command: of };
}

function usage(form: string): ParsedConsoleLine {
  return { kind: 'error', text: `Usage: ${form}` };
}

interface Word {
  readonly text: string;
  /** The offset of the word in the line. */
  readonly at: number;
  readonly isQuoted: boolean;
}

/** Splits a line into words. Returns null if a quotation mark is not closed. */
function splitWords(line: string): Word[] | null {
  const words = Array.from(line.matchAll(/"([^"]*)"(?!\S)|\S+/g), ({ 0: whole, 1: quoted, index }) => ({
    text: quoted ?? whole,
    at: index,
    isQuoted: quoted !== undefined,
    isOpen: whole.startsWith('"') && !line.includes('"', index + 1),
  }));
  return words.some(({ isOpen }) => isOpen) ? null : words;
}
