/** Answers a text as the page "Exam questions" does. */
import { answerQuestion } from '../../../src-main/explain/exam-questions/answer-question.ts';
import {
  detectProtocol,
  type ExamProtocol,
} from '../../../src-main/explain/exam-questions/pasted/detect-protocol.ts';
import { parsePastedAcceptors } from '../../../src-main/explain/exam-questions/pasted/parse-pasted-acceptors.ts';
import { answerLogs } from '../../../src-main/scenarios/given-logs/answer-logs.ts';
import type { LogsQuestion } from '../../../src-main/scenarios/given-logs/given-nodes.ts';
import {
  judgeQuestion,
  type QuestionVerdict,
} from '../../../src-main/scenarios/given-logs/judge-question.ts';
import { parsePastedLogs } from '../../../src-main/scenarios/given-logs/pasted/parse-pasted-logs.ts';

export interface Answer {
  /** Absent if there is no verdict. */
  readonly title?: string;
  readonly problem?: string;
  readonly names: readonly string[];
  /** Raft: for each node, whether it can win. */
  readonly canWin?: readonly (boolean | undefined)[];
  /** Paxos: the states or steps as they were read. */
  readonly rows?: unknown;
  /** Paxos: the values that a later proposer may have to send. Undefined stands for its own. */
  readonly next?: readonly (string | undefined)[];
}

export function judge(question: LogsQuestion): QuestionVerdict {
  const steps = judgeQuestion(question);
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}

export function ask(tab: ExamProtocol, text: string): Answer {
  const detected = detectProtocol(text) ?? tab;
  if (detected !== tab) return { problem: `This looks like ${detected}`, names: [] };
  const pasted = tab === 'raft' ? parsePastedLogs(text) : parsePastedAcceptors(text);
  if ('problem' in pasted) return { ...pasted, names: [] };
  const { names } = pasted;
  if (names.length === 0) return { problem: pasted.account, names };
  if ('form' in pasted) {
    const { title, next } = answerQuestion(pasted);
    return {
      title,
      names,
      rows: pasted.form === 'states' ? pasted.states : pasted.rows,
      next: next.map(({ value }) => value),
    };
  }
  const { title, candidacies } = answerLogs(pasted, judge(pasted));
  return { title, names, canWin: candidacies.map(({ canWin }) => canWin) };
}
