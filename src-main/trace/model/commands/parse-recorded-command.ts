/**
 * Parses the few kinds of recorded commands whose contents are needed to analyse a trace. The trace may be
 * old or external, so a malformed command is treated as unknown.
 */
import type { ChainHash, LogIndex, NodeId, Term } from '../../../consensus/replica.ts';
import { isRecord } from '../../../text/records.ts';
import { BACKLOG_TRENDS, type Backlog } from '../load/backlog.ts';
import type { ForkPoint } from './commands.ts';

export type ParsedCommand =
  | { readonly kind: 'wait' | 'heal' | 'end-fault' | 'zero-fault' | 'logs-built' | 'fork-resumed' }
  | { readonly kind: 'campaign' | 'transfer'; readonly node: unknown }
  | { readonly kind: 'end'; readonly pauseNs: number }
  | { readonly kind: 'measure'; readonly edge: 'start' | 'stop' }
  | { readonly kind: 'build-logs'; readonly logs: readonly (readonly Term[])[] }
  | { readonly kind: 'say'; readonly text: string; readonly aliases?: Readonly<Record<string, NodeId>> }
  | {
      readonly kind: 'workload';
      readonly clients: number;
      readonly perSecond?: number;
      readonly readRatio: number;
    }
  | { readonly kind: 'backlog'; readonly backlog: Backlog }
  | { readonly kind: 'stepping' | 'stop-at-finding'; readonly on: boolean }
  | { readonly kind: 'inject'; readonly fault: unknown; readonly forMs: number | undefined }
  | {
      readonly kind: 'fork';
      readonly from: ForkPoint | undefined;
      /**
       * The commit index and log hash at the time the run was forked. Null if nothing was committed or it was
       * not recorded.
       */
      readonly committed: CommittedPrefix | null;
    }
  | { readonly kind: 'fork-checked'; readonly index: LogIndex; readonly same: readonly NodeId[] }
  | {
      readonly kind: 'stable-phase';
      readonly healthy: readonly NodeId[];
      readonly boundMs: number;
      readonly calmMs: number | undefined;
    };

export interface CommittedPrefix {
  readonly index: LogIndex;
  readonly hash: ChainHash;
}

type Fields = Readonly<Record<string, unknown>>;

/**
 * Parses a recorded command. Returns undefined if it is malformed, or is of a kind that is only displayed and
 * never analysed.
 */
export function parseRecordedCommand(command: object): ParsedCommand | undefined {
  const fields = command as Fields;
  switch (fields['kind']) {
    case 'wait':
    case 'heal':
    case 'end-fault':
    case 'zero-fault':
    case 'logs-built':
    case 'fork-resumed':
      return { kind: fields['kind'] };
    case 'campaign':
    case 'transfer':
      return { kind: fields['kind'], node: fields['node'] };
    case 'end':
      return { kind: 'end', pauseNs: Math.max(Math.round((numberIn(fields, 'pauseMs') ?? 0) * 1e6), 0) };
    case 'measure':
      return { kind: 'measure', edge: fields['edge'] === 'stop' ? 'stop' : 'start' };
    case 'build-logs': {
      const { logs } = fields;
      const isLog = (log: unknown): boolean => Array.isArray(log) && log.every(Number.isSafeInteger);
      return Array.isArray(logs) && logs.every(isLog)
        ? { kind: 'build-logs', logs: logs as Term[][] }
        : undefined;
    }
    case 'say': {
      const { text } = fields;
      const aliases = parseAliases(fields['aliases']);
      return typeof text === 'string' ? { kind: 'say', text, ...(aliases && { aliases }) } : undefined;
    }
    case 'workload': {
      const clients = numberIn(fields, 'clients');
      if (clients === undefined) return undefined;
      const perSecond = numberIn(fields, 'perSecond');
      const readRatio = Math.min(Math.max(numberIn(fields, 'readRatio') ?? 0, 0), 1);
      return { kind: 'workload', clients, readRatio, ...(perSecond === undefined ? {} : { perSecond }) };
    }
    case 'backlog': {
      const backlog = parseBacklog(fields);
      return backlog && { kind: 'backlog', backlog };
    }
    case 'stepping':
    case 'stop-at-finding':
      return { kind: fields['kind'], on: fields['on'] === true };
    case 'inject':
      return { kind: 'inject', fault: fields['fault'], forMs: numberIn(fields, 'forMs') };
    case 'fork':
      return {
        kind: 'fork',
        from: parseForkPoint(fields['from']),
        committed: parseCommittedPrefix(fields['committed']),
      };
    case 'fork-checked': {
      const index = numberIn(fields, 'index');
      const same = namesIn(fields['same']);
      return index === undefined || same === undefined ? undefined : { kind: 'fork-checked', index, same };
    }
    case 'stable-phase': {
      const healthy = namesIn(fields['healthy']);
      const boundMs = numberIn(fields, 'boundMs');
      if (healthy === undefined || boundMs === undefined) return undefined;
      return { kind: 'stable-phase', healthy, boundMs, calmMs: numberIn(fields, 'calmMs') };
    }
    default:
      return undefined;
  }
}

/**
 * Parses the origin of a forked run: the original run and the time at which it was forked. Returns undefined
 * if the value is malformed.
 */
export function parseForkPoint(value: unknown): ForkPoint | undefined {
  const { runId, title, atNs } = fieldsOf(value);
  return typeof runId === 'string' && typeof title === 'string' && typeof atNs === 'number'
    ? { runId, title, atNs }
    : undefined;
}

export function parseCommittedPrefix(value: unknown): CommittedPrefix | null {
  const { index, hash } = fieldsOf(value);
  return typeof index === 'number' && typeof hash === 'number' ? { index, hash } : null;
}

function parseAliases(value: unknown): Record<string, NodeId> | undefined {
  const isValid = isRecord(value) && Object.values(value).every((node) => typeof node === 'string');
  return isValid ? (value as Record<string, NodeId>) : undefined;
}

function parseBacklog(fields: Fields): Backlog | undefined {
  const trend = BACKLOG_TRENDS.find((known) => known === fields['trend']);
  const names = ['perSecond', 'clients', 'due', 'sent', 'reachedPerSecond', 'readShare'];
  const numbers = names.map((name) => [name, numberIn(fields, name)] as const);
  return trend && numbers.every(([, value]) => value !== undefined)
    ? ({ trend, ...Object.fromEntries(numbers) } as Backlog)
    : undefined;
}

function fieldsOf(value: unknown): Fields {
  return typeof value === 'object' && value !== null ? (value as Fields) : {};
}

function numberIn(fields: Fields, name: string): number | undefined {
  const value = fields[name];
  return typeof value === 'number' ? value : undefined;
}

function namesIn(value: unknown): readonly string[] | undefined {
  return Array.isArray(value) ? value.map(String) : undefined;
}
