/** `quorum-lab simulate --rule`: tries to break changed rules. */
import { hash } from 'node:crypto';
import path from 'node:path';
import type { Harm, RuleAnswer, TriedRuns } from '../../api/rule-answer.ts';
import {
  describeMembershipHarm,
  describeNoHarm,
  describeTried,
  NO_HARM_HEADLINE,
} from '../../explain/changed-rules/describe-answer.ts';
import type { ChangedRules } from '../../consensus/changed-rules/catalog.ts';
import { parseProtocolId } from '../../consensus/protocols.ts';
import { assertReplaceable } from '../../formats/files/assert-replaceable.ts';
import { replaceRules, type RuleSearchRequest } from '../../lab/changed-rules/counterexample.ts';
import { searchForHarm } from '../../lab/changed-rules/search-for-harm.ts';
import { openDataRoot } from '../../lab/files/data-root.ts';
import { formatCliCommand } from '../../runtime/command-text.ts';
import { saveFinishedText } from '../../runtime/finished-work.ts';
import { isInteractive } from '../colour.ts';
import { COLUMNS, wrapSentences } from '../format-answer.ts';
import { wrapWithPrefix } from '../wrap-lines.ts';
import { runInterruptibly } from '../interruptible.ts';
import type { HarmJson } from '../json/run-json.ts';
import {
  parseIntegerFlag,
  printJson,
  printNotice,
  printWithHints,
  showStatus,
  UsageError,
} from '../output.ts';
import { requestOf, SCHEDULES_MAX, SEED_MAX, type SimulateFlags } from './simulate-flags.ts';
import { createFolder } from '../../runtime/data-folder.ts';

const EXIT_INTERRUPTED = 130;
/** Starts the line on which the two rules first decide differently. */
const MARK = '→';

export async function simulateRules(flags: SimulateFlags, rules: ChangedRules): Promise<number> {
  const request = readRequest(flags, rules);
  const answer = await searchInterruptibly(request);
  if (answer === undefined) return EXIT_INTERRUPTED;
  const { protocol } = request;
  const { tried, remarks } = answer;
  const harm = answer.harm && saveHarm(answer.harm, flags);
  const membershipHarm = answer.membershipHarm && saveHarm(answer.membershipHarm, flags);
  if (flags.json) printJson<'simulate --rule'>({ protocol, rules, harm, membershipHarm, tried, remarks });
  else {
    const saved = harm ?? membershipHarm;
    const lines = answer.harm ? describeHarm(answer.harm) : [wrapSentences(describeOtherwise(answer))];
    printWithHints({
      text: [
        ...lines,
        ...(saved ? ['', `${saved.format === 'scenario' ? 'Scenario' : 'Schedule'}: ${saved.scenario}`] : []),
      ].join('\n'),
      hints: saved ? [offerRun(saved)] : [],
    });
  }
  return harm === null ? 0 : 1;
}

function readRequest(flags: SimulateFlags, rules: ChangedRules): RuleSearchRequest {
  const unused = (['bug', 'replay', 'workers'] as const).find((name) => flags[name] !== undefined);
  if (unused !== undefined)
    throw new UsageError(`--rule cannot be combined with --${unused}. Remove one of them.`);
  const protocol = parseProtocolId(flags.protocol);
  const { nodes, options } = requestOf(flags);
  const { schedules, firstSeed } = flags;
  return {
    protocol,
    rules,
    nodes,
    options: replaceRules(options ?? {}),
    schedules:
      schedules === undefined ? undefined : parseIntegerFlag('--schedules', schedules, 1, SCHEDULES_MAX),
    seed: firstSeed === undefined ? undefined : parseIntegerFlag('--first-seed', firstSeed, 0, SEED_MAX),
  };
}

function searchInterruptibly(request: RuleSearchRequest): Promise<RuleAnswer | undefined> {
  let tried: TriedRuns | undefined;
  return runInterruptibly(async (signal) => {
    try {
      return await searchForHarm(request, {
        signal,
        onProgress(progress) {
          tried = progress.tried;
          if (isInteractive(process.stderr)) showStatus(`Tried ${describeTried(tried)}.`);
        },
      });
    } catch (error) {
      if (!signal.aborted) throw error;
      printNotice(
        `The search was cancelled${tried ? ` after ${describeTried(tried)}` : ''}, so it has no answer.`,
      );
      return undefined;
    }
  });
}

function saveHarm(
  { kind, headline, nodes, messages, changed, standard }: Harm,
  { out, force }: SimulateFlags,
): HarmJson {
  const { format, text } = changed.file;
  const folder = path.resolve(out ?? openDataRoot().counterexamples);
  const name = `${kind}-${hash('sha256', text).slice(0, 8)}`;
  const file = path.join(folder, format === 'scenario' ? `${name}.yaml` : `${name}.schedule.json`);
  try {
    createFolder(folder);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new UsageError(`Cannot create the folder ${folder} (${code}). Choose a writable one with --out.`, {
      cause: error,
    });
  }
  assertReplaceable({ file, force, text });
  saveFinishedText(file, text);
  const steps = changed.steps.map(({ text: step, difference }) => ({
    text: step,
    difference: difference ?? null,
  }));
  const outcomes = { outcome: changed.outcome, standardOutcome: standard.outcome };
  return { kind, text: `${headline}.`, nodes, messages, steps, ...outcomes, scenario: file, format };
}

function describeHarm({ headline, needs, changed, standard }: Harm): string[] {
  const steps = changed.steps.flatMap(({ text, difference }, at) => {
    const [before = '', after = ''] = difference === undefined ? [text] : text.split(difference);
    const parts = [before, difference === undefined ? '' : `${MARK} ${difference}`, after].map((part) =>
      part.trim(),
    );
    return parts
      .filter((part) => part !== '')
      .map((part, line) => wrapWithPrefix(part, line === 0 ? `${at + 1}. ` : '   ', COLUMNS));
  });
  return [
    wrapSentences([`${headline}. ${needs}`]),
    ...steps,
    '',
    wrapWithPrefix(changed.outcome, 'With your rule:         ', COLUMNS),
    wrapWithPrefix(standard.outcome, 'With the standard rule: ', COLUMNS),
  ];
}

function describeOtherwise({ tried, remarks, membershipHarm }: RuleAnswer): string[] {
  return [
    `${NO_HARM_HEADLINE}. ${describeNoHarm(tried)}`,
    ...remarks,
    ...(membershipHarm ? [describeMembershipHarm(membershipHarm)] : []),
  ];
}

function offerRun({ format, scenario }: HarmJson): string {
  return format === 'scenario'
    ? `To run it on real nodes: ${formatCliCommand(`run "${scenario}"`)}`
    : `To record its trace: ${formatCliCommand(`simulate --replay "${scenario}"`)}`;
}
