/** Searches the redacted exports of imported logs for the servers' names, which appear in many generated sentences. */
import { readFileSync } from 'node:fs';
import type { Twin } from './twin.ts';

export const redactedNames: Twin = {
  name: 'redacted-names',
  appliesTo: ({ kind }) => kind === 'logs',
  async compare({ traceFile, info, files }, comparisons) {
    const redact = true;
    const outputs = {
      qlab: readFileSync(await files.copied(traceFile, { redact }), 'latin1'),
      perfetto: files.exported(traceFile, 'perfetto', { redact }),
      shiviz: files.exported(traceFile, 'shiviz', { redact }),
    };
    const parts = [...new Set(info.nodes.flatMap((name) => name.split('.')))];
    for (const [format, text] of Object.entries(outputs))
      comparisons.equal(
        `names in redacted ${format}`,
        parts.filter((part) => text.includes(part)),
        [],
      );
  },
};
