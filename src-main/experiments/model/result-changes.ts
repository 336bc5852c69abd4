/** Describes what has changed since results were stored. The terminal, the window and figures share these texts. */
import { formatInteger } from '../../text/amounts.ts';
import { capitalize, formatList, pluralize } from '../../text/words.ts';
import type { ChangedFile, ResultChanges, TrialReuse } from './results.ts';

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

/**
 * Returns the warning for results that other code made, or undefined.
 *
 * @param shown The only measure to warn about. By default, all are named.
 */
export function describeCorrections({ corrections }: ResultChanges, shown?: string): string | undefined {
  const reasons = corrections?.reasons
    .filter(({ measures }) => shown === undefined || measures.length === 0 || measures.includes(shown))
    .map(({ text }) => text);
  return reasons && `${capitalize(reasons.join('; '))}. A new run may give other values.`;
}

/** Returns undefined if a command reused no trial. */
export function countReuse(total: number, ran: number): TrialReuse | undefined {
  return total > ran ? { reused: total - ran, ran } : undefined;
}

export function describeReuse({ reused, ran }: TrialReuse): string {
  return `This command reused ${pluralize(reused, 'stored trial')} and ran ${formatInteger(ran)}.`;
}
