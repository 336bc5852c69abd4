import { MANUAL_CONTENTS } from '../../../src-main/lab/content/manual-contents.ts';
import { readManualPage } from '../../../src-main/runtime/manual.ts';

/** Formats the index of the manual: a heading for each part, and a line for each page. */
export function formatContents(): string {
  return MANUAL_CONTENTS.flatMap(({ name, description, part }, at) => {
    const link = `[${readManualPage(name).title}](${name}.md)`;
    const line = `- ${link}: ${description}`;
    return part === MANUAL_CONTENTS[at - 1]?.part ? line : [`\n## ${part}\n`, line];
  }).join('\n');
}
