/** Matches log lines against a table of the warnings that one system logs. */
import { shortenMiddle } from '../../text/words.ts';
import type { ServerWarningKind } from '../../trace/model/events.ts';
import type { LogFields, LogLine } from '../lines/log-line.ts';
import { classifyRestoreError, findExpiry, NO_ROUTE, type ErrorClassifier } from './error-texts.ts';
import type { MemberRef, WarningFact } from './facts.ts';
import { getStringField, parseGoDuration, toMemberNameRef } from './go-values.ts';
import { createPatternFilter } from './pattern-filter.ts';

/** One form of a line. A line can match several forms, and then gives several warnings. */
export interface WarningForm {
  /**
   * Matches the message, followed by `: ` and the error if that is a separate field. Case is ignored. The groups
   * `took`, `peer` and `error` capture these values, and `name` a peer that is given by its name. By default,
   * the error is what follows the match.
   */
  readonly message: RegExp;
  /** The kind of warning, or a function that derives it from the error. */
  readonly about: ServerWarningKind | ErrorClassifier;
  /** The field that has the duration. */
  readonly took?: string;
  /** The field that names the peer. */
  readonly peer?: string;
  /** A further condition on the fields. */
  readonly when?: (fields: LogFields) => boolean;
  /** See {@link WarningFact.mayBeOutsider}. */
  readonly mayBeOutsider?: true;
  /** See {@link WarningFact.isReceiver}. */
  readonly isReceiver?: true;
  /** True if programs that are not Raft servers, such as client agents, log this line too. */
  readonly isCommon?: true;
}

interface LoggedWarnings {
  readonly facts: readonly WarningFact[];
  /** True if only a server of this system logs such a line. */
  readonly isIdentifying: boolean;
}

export type WarningReader = (line: LogLine) => LoggedWarnings | undefined;

/** How a system writes the values in its warnings. */
interface ValueSyntax {
  /** Returns an empty string if the value names no member. */
  readonly toMemberRef: (value: unknown) => MemberRef;
  readonly toMilliseconds?: (value: unknown) => number | undefined;
}

/** The limit on the characters of a line that are matched, and so on the length of an error. */
const TEXT_LENGTH_MAX = 4_000;
const ERROR_LENGTH_MAX = 300;

export function createWarningReader(forms: readonly WarningForm[], syntax: ValueSyntax): WarningReader {
  const rows = forms.map((form) => ({ form, pattern: new RegExp(form.message.source, 'i') }));
  const findRows = createPatternFilter(rows, ({ pattern }) => pattern);
  return (line) => {
    const { fields } = line;
    const text = formatMessage(line).slice(0, TEXT_LENGTH_MAX);
    const facts: WarningFact[] = [];
    let isIdentifying = false;
    for (const { form, pattern } of findRows(text)) {
      const found = pattern.exec(text);
      const fact = found !== null && form.when?.(fields) !== false && toFact(form, found, fields, syntax);
      if (!fact || facts.some(({ about }) => about === fact.about)) continue;
      facts.push(fact);
      isIdentifying ||= form.isCommon !== true;
    }
    return facts.length === 0 ? undefined : { facts, isIdentifying };
  };
}

export function getErrorField(fields: LogFields): string {
  return getStringField(fields, 'error') || getStringField(fields, 'err');
}

/** Returns the message, followed by the error if that is a separate field. */
export function formatMessage({ message, fields }: LogLine): string {
  const error = getErrorField(fields);
  return error === '' ? message : `${message}: ${error}`;
}

/** Shortens an error to its first line, and keeps its end, where Go puts the root cause. */
export function shortenError(error: string): string {
  const [line = ''] = error.trim().split('\n', 1);
  return shortenMiddle(line, ERROR_LENGTH_MAX);
}

function toFact(
  form: WarningForm,
  { 0: matched, index, input, groups = {} }: RegExpExecArray,
  fields: LogFields,
  { toMemberRef, toMilliseconds = parseDurationText }: ValueSyntax,
): WarningFact | undefined {
  const rest = input.slice(index + matched.length);
  const error = groups['error'] ?? (getErrorField(fields) || (rest.startsWith(': ') ? rest.slice(2) : ''));
  const about = typeof form.about === 'string' ? form.about : form.about(error);
  if (about === undefined) return undefined;
  const tookMs = toMilliseconds(groups['took'] ?? fields[form.took ?? '']);
  const name = groups['name'];
  const peer = name ? toMemberNameRef(name) : toMemberRef(groups['peer'] ?? fields[form.peer ?? '']);
  const restore = about === 'snapshot-failed' && classifyRestoreError(input);
  return {
    kind: 'complaint',
    about,
    ...(tookMs !== undefined && { tookMs }),
    ...(peer !== '' && { peer, ...(form.mayBeOutsider && { mayBeOutsider: true }) }),
    ...(about === 'peer-timeout' && NO_ROUTE.test(error) && { noRoute: true }),
    ...(form.isReceiver && { isReceiver: true }),
    ...(restore && { restore }),
    ...(about === 'certificate' && findExpiry(input)),
    ...(error !== '' && { error: shortenError(error) }),
  };
}

function parseDurationText(value: unknown): number | undefined {
  return typeof value === 'string' ? parseGoDuration(value.replace(/ seconds$/, 's')) : undefined;
}
