/** The rules that must read the template of a Vue file, which oxlint cannot do. All others are in `.oxlintrc.json`. */
import prettier from 'eslint-config-prettier';
import vue from 'eslint-plugin-vue';
import globals from 'globals';
import tseslint from 'typescript-eslint';
import { LITERAL_SPREAD } from './test/lint/forbidden-syntax.ts';
import quorum from './test/lint/plugin.ts';

export default [
  { ignores: ['**/*.{js,mjs,cjs}'] },
  // Inline comments cannot disable a rule.
  { linterOptions: { noInlineConfig: true, reportUnusedInlineConfigs: 'error' } },
  ...vue.configs['flat/recommended'],
  {
    files: ['**/*.vue'],
    plugins: { quorum, '@typescript-eslint': tseslint.plugin },
    languageOptions: { globals: globals.browser, parserOptions: { parser: tseslint.parser } },
    rules: {
      'quorum/typed-commands': 'error',
      '@typescript-eslint/consistent-type-imports': 'error',
      '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_', ignoreRestSiblings: true }],
      'prefer-const': 'error',
      'vue/multi-word-component-names': 'off',
      'vue/no-restricted-syntax': ['error', LITERAL_SPREAD],
      'vue/no-v-html': 'error',
    },
  },
  prettier,
];
