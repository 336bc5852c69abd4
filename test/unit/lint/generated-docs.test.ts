import { describe, expect, it } from 'vitest';
import { pageInFile, pageNames, pageText } from '../../golden/docs/pages.ts';

describe('the manual', () => {
  it.each(pageNames)('%s has its generated tables as the code has them now', async (name) => {
    expect(await pageText(name), 'npm run docs:rewrite').toBe(pageInFile(name));
  });
});
