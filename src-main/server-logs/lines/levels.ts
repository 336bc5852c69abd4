/** Reads the level of a line, whatever its logger calls it. */
import type { LogLevel } from '../../trace/model/logged-warnings.ts';

const NAMES: Readonly<Record<LogLevel, string>> = {
  info: 'i n d t info inf notice debug debu dbg debg trace trce',
  warning: 'w warn warning wrn',
  error: 'e err erro error dpanic',
  fatal: 'f c fata fatal pani panic crit critical alert emerg',
};
const LEVELS: ReadonlyMap<unknown, LogLevel> = new Map(
  Object.entries(NAMES).flatMap(([level, names]) =>
    `${names} ${names.toUpperCase()}`.split(' ').map((name) => [name, level as LogLevel]),
  ),
);

const LEVEL_MARK =
  /(?:level|lvl|severity)\\?"?[=:] ?\\?"?(\w+)|\[(debug|info|warn(?:ing)?|error|fatal)\]|(?<![\w./-])(TRACE|DEBUG|INFO?|WARN(?:ING)?|WRN|ERR(?:OR?)?|FATAL?|PANIC|CRIT(?:ICAL)?)(?![\w./-])|^(?:==> )?([Ee]rror|[Ww]arning|[Ff]atal)[: (]/;
const HEAD_LENGTH = 200;
/** Matches the words that report a problem in a line of any level. */
export const FAILURE =
  /(?<![\w./-])(?:error|warning|failed|fatal|unable to|cannot|could not)(?![\w/-]|\.\w)|\/FAILURE\b|\bexit(?:ed with)? (?:code|status):? [1-9]|\bCrashLoopBackOff\b/i;

export function parseLevel(name: unknown): LogLevel | undefined {
  return LEVELS.get(name) ?? (typeof name === 'string' ? LEVELS.get(name.toLowerCase()) : undefined);
}

/** Looks for a level near the start of a line in an unknown format. */
export function findLevel(text: string): LogLevel | undefined {
  return parseLevel(LEVEL_MARK.exec(text.slice(0, HEAD_LENGTH))?.slice(1).find(Boolean));
}
