/** Describes what has changed since results were stored. The terminal, the window and figures share these texts. */
import { formatList } from '../../text/words.ts';
import type { ChangedFile, CorrectionReason, Corrections, ResultChanges } from './results.ts';

/** Says that these files have changed, as a clause. */
export function formatChangedFiles(files: readonly ChangedFile[]): string {
  const parts = [...new Set(files.map(({ kind }) => kind))].map((kind) => {
    const names = files.filter((file) => file.kind === kind).map(({ name }) => name);
    return `the ${kind}${names.length > 1 ? 's' : ''} ${formatList(names)}`;
  });
  return `${formatList(parts)} ${files.length > 1 ? 'have' : 'has'} changed`;
}

/** Returns the note for results whose built-in files have changed. Undefined if none has. */
export function describeChangedFiles({ changed }: ResultChanges): string | undefined {
  return (
    changed && `These results show earlier settings: ${formatChangedFiles(changed)} since the trials ran.`
  );
}

/** Lists each reason once, with all measures that it affects. Returns undefined if there is no reason. */
export function combineCorrections(all: readonly CorrectionReason[]): Corrections | undefined {
  if (all.length === 0) return undefined;
  const listMeasures = (some: readonly CorrectionReason[]): string[] => [
    ...new Set(some.flatMap(({ measures }) => measures)),
  ];
  const reasons = [...new Map(all.map(({ code, text }) => [code, text]))].map(([code, text]) => {
    const same = all.filter((reason) => reason.code === code);
    return { code, text, measures: same.some(affectsRun) ? [] : listMeasures(same) };
  });
  return {
    measures: listMeasures(all),
    ranWithoutBug: reasons.some(({ code }) => code === 'without-bug'),
    reasons,
  };
}

/** True if the trials themselves can run differently, which affects every measure. */
export function affectsRun({ measures }: CorrectionReason): boolean {
  return measures.length === 0;
}

/** Says what was corrected, as a clause. */
export function formatCorrections({ reasons }: Pick<Corrections, 'reasons'>): string {
  return reasons
    .map((reason) =>
      affectsRun(reason) ? reason.text : `for ${formatList(reason.measures)}, ${reason.text}`,
    )
    .join('; ');
}

/**
 * Returns the warning for results that a correction affects. Undefined if none does.
 *
 * @param shown The only measure to warn about. By default, all are named.
 */
export function describeCorrections({ corrections }: ResultChanges, shown?: string): string | undefined {
  const reasons = (corrections?.reasons ?? []).flatMap((reason) => {
    if (shown === undefined || affectsRun(reason)) return [reason];
    return reason.measures.includes(shown) ? [{ ...reason, measures: [shown] }] : [];
  });
  if (reasons.length === 0) return undefined;
  return `Quorum Lab has been corrected since these trials ran, so their values may be wrong: ${formatCorrections({ reasons })}. Start a new run for correct values.`;
}
