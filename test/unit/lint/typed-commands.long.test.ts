import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { Linter } from 'eslint';
import tseslint from 'typescript-eslint';
import { describe, expect, it } from 'vitest';
import vueParser from 'vue-eslint-parser';

import { typedCommands } from '../../lint/typed-commands.ts';

/** Returns the commands in `code` that the rule rejects. */
function refused(code: string, file = 'a.ts'): string[] {
  const messages = new Linter().verify(
    code,
    {
      files: ['**/*.{ts,vue}'],
      languageOptions: {
        parser: vueParser as Linter.Parser,
        parserOptions: { parser: tseslint.parser, sourceType: 'module' },
      },
      plugins: { quorum: { rules: { commands: typedCommands } } },
      rules: { 'quorum/commands': 'error' },
    },
    file,
  );
  return messages.map(({ message }) => /"([^"]+)"/.exec(message)?.[1] ?? message);
}

describe('the typed-commands rule', () => {
  it('rejects checkout-only commands in strings, template literals and Vue templates', () => {
    expect(refused("throw new Error('Run npm start first.');")).toEqual(['npm start']);
    expect(refused('say(`Try "lab check ${file}".`);')).toEqual(['lab check']);
    const window = '<template><p title="npm run lab">Start lab serve again.</p></template>';
    expect(refused(window, 'a.vue')).toEqual(['npm run', 'lab serve']);
  });

  it('allows them in an isSourceCheckout() branch, and allows ordinary sentences about the lab', () => {
    expect(refused("const a = isSourceCheckout() ? 'Run npm start.' : 'Install it again.';")).toEqual([]);
    expect(refused("const a = isSourceCheckout() ? 'Run it.' : 'Run npm start.';")).toEqual(['npm start']);
    expect(refused("say('the lab runs; see the lab check nothing');")).toEqual([]);
  });
});

describe('the shipped pages', () => {
  const folder = path.resolve(import.meta.dirname, '../../../resources/docs');
  // Install explains how to build a package from the sources. Performance says once that its commands need a checkout.
  const exempt = ['install.md', 'performance.md'];
  const pages = readdirSync(folder).filter((name) => name.endsWith('.md') && !exempt.includes(name));

  it.each(pages)('%s names only commands that work in an installed lab', (name) => {
    const text = readFileSync(path.join(folder, name), 'utf8');
    const wrong = text
      .split(/\n{2,}|(?<=[.:]) |\n(?=[-|])/)
      .filter((part) => /\bnpm (?:start|run|ci|test)\b|`lab |^ *lab (?:run|trace|check)\b/m.test(part))
      .filter((part) => !/\b(?:checkout|clone)\b/.test(part));
    expect(wrong).toEqual([]);
  });
});
