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
  /** For a view with files of its own: its causes, and those of the whole logs if they were judged too. */
  readonly causes?: { readonly given: string; readonly whole: string };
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
  let whole: string | undefined;
  for (const view of listViews(history, seed).filter(isChosen)) {
    const { lines } = view;
    const diagnosis = await diagnose(view.files ?? toLogs(lines));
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
        : judge({ history, troubles, diagnosis, lines }, view.cutMs !== undefined);
    const causes = (diagnosis?.summary.incidents ?? [])
      .flatMap((incident) => incident.causes)
      .map(({ kind, node, certainty }) => `${kind} ${node} ${certainty}`)
      .join(', ');
    if (view.name === WHOLE) whole = causes;
    judged.push({
      ...verdict,
      ...(view.files && whole !== undefined && { causes: { given: causes, whole } }),
      run: run.name,
      view,
      isRefused: diagnosis === undefined,
    });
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
      .filter(({ view }) => view.files === undefined && view.cutMs === undefined && !view.isNarrow)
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
    rateUnchangedCauses(judged),
    rateCuts(
      'at',
      0.8,
      judged.filter(({ view }) => view.cutMs === 0),
    ),
    // A later cut may leave no trace of the cause.
    rateCuts(
      'after',
      0,
      judged.filter(({ view }) => view.cutMs),
    ),
  ];
}

function rateCuts(when: string, target: number, cuts: readonly JudgedView[]): Rate {
  return {
    what: `Logs that begin ${when} the fault: the first cause is right`,
    target,
    total: cuts.flatMap(({ answers }) => answers).length,
    misses: cuts.flatMap(({ run, view, answers }) =>
      answers
        .filter(({ isRight }) => !isRight)
        .map(({ given, expected }) => `${run}/${view.name}: ${given}, for ${expected}`),
    ),
  };
}

function rateUnchangedCauses(judged: readonly JudgedView[]): Rate {
  const copies = judged.flatMap(({ run, view, causes }) =>
    causes ? { ...causes, where: `${run}/${view.name}` } : [],
  );
  const misses = copies
    .filter(({ given, whole }) => given !== whole)
    .map(({ where, given, whole }) => `${where}: ${given || 'no cause'}, for ${whole || 'no cause'}`);
  return {
    what: 'Wrapped or mixed with other lines: the causes are unchanged',
    target: 1,
    total: copies.length,
    misses,
  };
}

export function isMet({ target, total, misses }: Rate): boolean {
  return total - misses.length >= target * total;
}
