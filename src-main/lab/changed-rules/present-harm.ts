/** Turns a counterexample into sentences, and into files that run it with the changed and with the standard rules. */
import { getProtocol } from '../../consensus/protocols.ts';
import { Document, isMap, isSeq, visit } from 'yaml';
import type { HarmRun, Harm, RunFile } from '../../api/rule-answer.ts';
import { explainHarm, type ExplainedRun } from '../../explain/changed-rules/explain-harm.ts';
import {
  replaceRules,
  withStandardRules,
  type Counterexample,
  type PlayedRun,
  type RuleSearchRequest,
  type ScenarioDraft,
} from './counterexample.ts';
import { SCENARIO_HEAD } from './play-scenario.ts';

const LINE_WIDTH = 240;
/** Breaks a comment into lines that fit beside the indentation of a step. */
const COMMENT_LINE = /\S.{0,105}(?=\s|$)/g;

export function presentHarm({ protocol, rules }: RuleSearchRequest, found: Counterexample): Harm {
  const { input, messages } = found;
  const nodes = 'draft' in input ? input.draft.cluster.nodes : input.schedule.voters.length;
  const written = 'draft' in input ? (input.draft.cluster.options ?? {}) : input.schedule.options;
  const options = { ...getProtocol(protocol).options.defaults, ...written };
  const explained = explainHarm({
    ...found,
    protocol,
    rules,
    nodes,
    options,
    isSchedule: 'schedule' in input,
  });
  const { kind, headline, needs, index } = explained;
  const present = (run: 'changed' | 'standard'): HarmRun => {
    const { steps, outcome } = explained[run];
    let file: RunFile;
    if ('schedule' in input) {
      const schedule =
        run === 'changed'
          ? input.schedule
          : { ...input.schedule, options: replaceRules(input.schedule.options) };
      file = { format: 'schedule', text: `${JSON.stringify(schedule, undefined, 2)}\n` };
    } else {
      const draft = run === 'changed' ? input.draft : withStandardRules(input.draft);
      const title = run === 'changed' ? headline : 'The same steps with the standard rule';
      file = { format: 'scenario', text: writeScenario(title, draft, explained[run], found[run]) };
    }
    return { file, steps, outcome };
  };
  return {
    kind,
    headline,
    needs,
    index,
    nodes,
    messages,
    changed: present('changed'),
    standard: present('standard'),
  };
}

/** Writes one step per line. Each numbered step of the explanation is a comment above its steps. */
function writeScenario(
  title: string,
  draft: ScenarioDraft,
  { steps, outcome }: ExplainedRun,
  { stepEndsMs = [] }: PlayedRun,
): string {
  const document = new Document(
    { ...SCENARIO_HEAD, title, description: outcome, ...draft },
    { aliasDuplicateObjects: false },
  );
  const written = document.get('steps');
  if (!isSeq(written)) throw new Error('A scenario must have steps.');
  visit(written, {
    Map(_key, step) {
      step.flow = !step.has('parallel');
    },
  });
  for (const [at, { text }] of steps.entries()) {
    // A step of the scenario ends before the decisions that it causes.
    const previousNs = steps[at - 1]?.endNs ?? 0;
    const from = stepEndsMs.findIndex((endMs) => endMs !== undefined && endMs * 1e6 > previousNs);
    const step = written.items.at(from);
    if (!isMap(step)) continue;
    const lines = `${at + 1}. ${text}`.match(COMMENT_LINE) ?? [];
    step.commentBefore = [
      ...(step.commentBefore ? [step.commentBefore] : []),
      ...lines.map((line) => ` ${line}`),
    ].join('\n');
    step.spaceBefore = true;
  }
  return document.toString({ lineWidth: LINE_WIDTH });
}
