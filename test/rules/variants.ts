/**
 * Changed rules with their true verdicts, which are model-labelled. `tuning` was used to develop the search, and
 * `held-out` was written without seeing it.
 */
import { readFileSync } from 'node:fs';
import path from 'node:path';

export function readVariants(set: string) {
  const [, ...rows] = readFileSync(path.join(import.meta.dirname, `${set}.tsv`), 'utf8')
    .trim()
    .split('\n');
  return rows.map((row) => {
    const [protocol, names, expressions, verdict] = row.split('\t');
    const texts = expressions.split('; ');
    const rules = Object.fromEntries(names.split('; ').map((name, at) => [name, texts[at]]));
    const flags = Object.entries(rules).flatMap(([name, text]) => ['--rule', `${name}=${text}`]);
    return {
      label: `${protocol} ${names}: ${expressions}`,
      protocol,
      rules,
      flags,
      isSafe: verdict === 'safe',
    };
  });
}
