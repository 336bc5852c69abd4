/**
 * The live linearizability checker against the check of the whole history, key by key, and the findings of both
 * against a brute-force search.
 */
import { checkOperationsAgainstModel } from '../../src-main/checks/histories/check-history.ts';
import { DEFAULT_SEARCH_LIMITS } from '../../src-main/checks/judge/judge.ts';
import { IncrementalRunChecker } from '../../src-main/checks/live/run-checks.ts';
import { keyValueModel } from '../../src-main/checks/model/linearizability/models/register.ts';
import { readOperations } from '../../src-main/checks/trace/operations.ts';
import { readProtocolSettings } from '../../src-main/checks/trace/run-options.ts';
import { formatEventId } from '../../src-main/trace/model/events.ts';
import { readEventsOfKinds } from '../../src-main/trace/reader/rows.ts';
import { canBeLinearized } from '../unit/checks/linearizability/brute-force.ts';
import type { Twin } from './twin.ts';

export const linearizability: Twin = {
  name: 'linearizability',
  appliesTo: ({ kind }) => kind !== 'logs',
  async compare({ database }, comparisons) {
    const { operations } = readOperations(database);
    const full = await checkOperationsAgainstModel(keyValueModel, operations, {
      limits: DEFAULT_SEARCH_LIMITS,
      moment: String,
    });
    const pick = (ids: readonly (string | undefined)[]) => operations.filter(({ id }) => ids.includes(id));
    for (const { key, contradiction } of full.explanations)
      comparisons.assert(
        `the operations that the full check lists for ${key} have no order`,
        !canBeLinearized(pick(contradiction.map(({ id }) => id))),
      );

    // The simulation runs no live checker, so the trace's events are fed to one.
    const checker = new IncrementalRunChecker(readProtocolSettings(database));
    const operationIds = new Map<string, string>();
    for (const event of readEventsOfKinds(database, new Set(['invoke', 'complete', 'gap']))) {
      if (event.kind === 'invoke') operationIds.set(formatEventId(event), event.operation);
      checker.feed(event);
    }
    checker.finish();
    const status = checker.standings.find(({ rule }) => rule === 'linearizability');
    const findings = checker.takeFindings().filter(({ rule }) => rule === 'linearizability');
    const lists = findings.map(({ events }) => pick(events.map((event) => operationIds.get(event))));
    for (const listed of lists)
      comparisons.assert(
        `the operations that the live checker lists for ${listed[0]?.key} have no order`,
        !canBeLinearized(listed),
      );

    const liveKeys = lists.map((listed) => listed[0]?.key).sort();
    const fullKeys = full.violated.map(({ key }) => key).sort();
    const verdicts = { linearizable: 'holds', 'not-linearizable': 'violated', unknown: 'unknown' };
    // If no operation was answered, the live checker has nothing to check, and the full check gives the verdict.
    if (operations.some(({ completed }) => completed !== null))
      comparisons.equal('verdict', status?.verdict, verdicts[full.verdict]);
    comparisons.equal('number of violated keys', status?.violations, full.violatedKeys);
    // Only the first findings are kept.
    const kept =
      findings.length < full.violatedKeys ? fullKeys.filter((key) => liveKeys.includes(key)) : fullKeys;
    comparisons.equal('violated keys', liveKeys, kept);
  },
};
