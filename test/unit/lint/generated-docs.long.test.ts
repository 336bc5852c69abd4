import { describe, expect, it } from 'vitest';
import { measuresSqlText } from '../../golden/docs/measure-tables.ts';
import { sqlIn } from '../../golden/docs/sql.ts';
import { pageInFile, pageNames, pageText } from '../../golden/docs/pages.ts';

describe('the manual', () => {
  it('has the current SQL of the measures in resources/sql', () => {
    expect(sqlIn('measures'), 'npm run rewrite -- docs').toBe(measuresSqlText());
  });

  // The JSON reference needs the compiler, so `json-reference.nightly.test.ts` checks it.
  it.each(pageNames.filter((name) => name !== 'json-output.md'))(
    'has up-to-date generated tables in %s',
    async (name) => {
      expect(await pageText(name), 'npm run rewrite -- docs').toBe(pageInFile(name));
    },
  );
});
