/** Judges runs in all their views, and compares the rates with the targets. */
import { diagnose } from './diagnose.ts';
import { readHistory } from './history.ts';
import { judge, type Answer, type Verdict } from './judge.ts';
import { toLogs } from './log-lines.ts';
import type { Run } from './stored-runs.ts';
import { hasDecidingLine, isIncident, listTroubles } from './true-causes.ts';
import { listViews, WHOLE, type View } from './views.ts';

export interface JudgedView extends Verdict {
  readonly run: string;
  readonly view: View;
  /** Whether the lab refused to import the view. */
  readonly isRefused: boolean;
}

interface Rate {
  readonly what: string;
  /** The lowest acceptable fraction. */
  readonly target: number;
  readonly total: number;
  readonly misses: readonly string[];
}

export async function judgeRun(
  run: Run,
  seed: number,
  isChosen: (view: View, at: number) => boolean = () => true,
): Promise<JudgedView[]> {
  const history = readHistory(run);
  const troubles = listTroubles(history);
  const judged: JudgedView[] = [];
  for (const view of listViews(history, seed).filter(isChosen)) {
    const { lines } = view;
    const diagnosis = await diagnose(toLogs(lines));
    const unanswered = troubles
      .filter((trouble) => isIncident(trouble, history))
      .map((trouble): Answer => ({
        expected: 'an import',
        given: 'no incident',
        hasDecidingLine: hasDecidingLine(trouble, lines),
        isRight: false,
      }));
    const verdict =
      diagnosis === undefined
        ? { checked: 0, falseClaims: [], answers: unanswered }
        : judge({ history, troubles, diagnosis, lines });
    judged.push({ ...verdict, run: run.name, view, isRefused: diagnosis === undefined });
  }
  return judged;
}

export function listFalseClaims(judged: readonly JudgedView[]): string[] {
  return judged.flatMap(({ run, view, falseClaims }) =>
    falseClaims.map((text) => `${run}/${view.name}: ${text}`),
  );
}

export function listRates(judged: readonly JudgedView[]): Rate[] {
  const rate = (what: string, target: number, isWhole: boolean, hasLine: boolean): Rate => {
    const answers = judged
      .filter(({ view }) => (view.name === WHOLE) === isWhole)
      .flatMap(({ run, view, answers }) =>
        answers.map((answer) => ({ ...answer, where: `${run}/${view.name}` })),
      )
      .filter(({ hasDecidingLine }) => hasDecidingLine === hasLine);
    const misses = answers
      .filter(({ isRight, given }) => (hasLine ? !isRight : given !== 'unknown' && given !== 'no incident'))
      .map(({ where, given, expected }) => `${where}: ${given}, for ${expected}`);
    return { what, target, total: answers.length, misses };
  };
  return [
    rate('Whole logs, the cause leaves a line: the first cause is right', 0.9, true, true),
    rate('Whole logs, the cause leaves no line: no cause is named', 1, true, false),
    rate('Partial views with the deciding line: the first cause is right', 0.8, false, true),
  ];
}

export function isMet({ target, total, misses }: Rate): boolean {
  return total - misses.length >= target * total;
}
