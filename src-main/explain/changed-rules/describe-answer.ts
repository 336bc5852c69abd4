/** The sentences of a search that found no harm. They never call a rule safe. */
import type { Harm, TriedRuns } from '../../api/rule-answer.ts';
import type { ChangedRules } from '../../consensus/changed-rules/catalog.ts';
import { formatList, pluralize, spellCount, spellNumber, uncapitalize } from '../../text/words.ts';
import { countToleratedFailures, MAJORITY_QUORUMS, readQuorums } from '../../trace/model/quorums.ts';

export const NO_HARM_HEADLINE = 'No harm was found';

export function describeTried({ walks, scenarios, schedules }: TriedRuns): string {
  const counts = [
    [walks, 'short walk'],
    [scenarios, 'scenario'],
    [schedules, 'random schedule'],
  ] as const;
  return formatList(counts.flatMap(([count, noun]) => (count === 0 ? [] : pluralize(count, noun))));
}

export function describeNoHarm(tried: TriedRuns): string {
  return `The lab tried ${describeTried(tried)}. This is no proof: a run that it did not try may still fail.`;
}

export function describeMembershipHarm({ headline }: Harm): string {
  return `This holds only while the membership stays the same. If it changes, ${uncapitalize(headline.replace(/^With your rules?, /, ''))}.`;
}

/**
 * Returns what the author of a harmless rule should still know.
 *
 * @param assertions One message for each schedule in which a node stopped on an assertion.
 */
export function listRemarks(
  { rules, nodes = 5 }: { readonly rules: ChangedRules; readonly nodes?: number | undefined },
  assertions: readonly string[],
): string[] {
  const [tolerated, usual] = [readQuorums({ rules }), MAJORITY_QUORUMS].map((quorums) =>
    countToleratedFailures(nodes, quorums),
  ) as [number, number];
  const failures = tolerated === 0 ? 'no failure' : spellCount(tolerated, 'failure');
  return [
    ...(tolerated < usual
      ? [
          `With these quorum sizes, a cluster of ${spellCount(nodes, 'node')} tolerates ${failures}. With majorities, it tolerates ${spellNumber(usual)}.`,
        ]
      : []),
    ...assertions
      .slice(0, 1)
      .map(
        (text) =>
          `In ${pluralize(assertions.length, 'schedule')}, a node stopped on an assertion and counted as down (${text}).`,
      ),
  ];
}
