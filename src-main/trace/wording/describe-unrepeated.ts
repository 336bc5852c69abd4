/** Says what a fork did not repeat of its original. The fork's result and Compare share these sentences. */
import { formatTimestamp } from '../../text/time-format.ts';
import { formatList, uncapitalize } from '../../text/words.ts';
import { findUnrepeated, type ActionsSince, type UnmatchedActions } from '../model/actions/match-actions.ts';
import type { RunFault } from '../model/actions/run-actions.ts';
import type { ProtocolVocabulary } from '../model/protocols/protocol-vocabulary.ts';
import { describeCommand, describeOperatorEvent } from './describe-command.ts';
import { formatFaultTitle } from './fault-titles.ts';

const ITEMS_MAX = 4;
const REASONS_MAX = 2;

/** Returns what is missing, followed by the reasons that the fork recorded. Empty if the fork repeated everything. */
export function describeUnrepeated(
  original: ActionsSince,
  fork: ActionsSince,
  words: ProtocolVocabulary,
): string[] {
  const reasons = fork.actions.refused
    .filter(({ origin }) => origin === 'fork')
    .map((event) => describeOperatorEvent(event, words));
  return [
    ...describeMissingActions('did not', findUnrepeated(original, fork), words),
    ...[...new Set(reasons)].slice(0, REASONS_MAX),
  ];
}

/** Returns one sentence, or none if nothing is missing. Times are those of the original run. */
export function describeMissingActions(
  verb: 'did not' | 'cannot',
  { faults, endings, commands }: UnmatchedActions,
  words: ProtocolVocabulary,
): string[] {
  const at = (atNs: number): string => `at ${formatTimestamp(atNs, 3)}`;
  const items = [
    ...faults.map(formatTimedFault),
    ...endings.map((fault) => `the end of ${formatFaultTitle(fault)} ${at(fault.toNs ?? 0)}`),
    ...commands.map(
      ({ command, atNs }) => `the command to ${uncapitalize(describeCommand(command, words))} ${at(atNs)}`,
    ),
  ];
  return items.length === 0 ? [] : [`The fork ${verb} repeat ${formatFirstItems(items)}.`];
}

/** Returns a phrase such as `kill n3 (the leader) at 2.500 s`. */
export function formatTimedFault(fault: RunFault): string {
  const role = fault.targets.length === 1 && fault.targets[0] === fault.leader ? ' (the leader)' : '';
  return `${formatFaultTitle(fault)}${role} at ${formatTimestamp(fault.fromNs, 3)}`;
}

/** Lists the first few items, and counts the others. */
export function formatFirstItems(items: readonly string[]): string {
  const others = items.length - ITEMS_MAX;
  return formatList(others > 1 ? [...items.slice(0, ITEMS_MAX), `${others} more`] : items);
}
