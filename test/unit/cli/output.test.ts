import { afterEach, expect, it, vi } from 'vitest';
import { print, printJson } from '../../../src-main/cli/output.ts';

afterEach(() => vi.restoreAllMocks());

/** Contains two escape sequences that clear the terminal, and a right-to-left override. */
const TITLE = 'a\u001b[2J\u009b2J\u202eb';

it('escapes control characters in a title, and JSON output still parses to the same value', () => {
  const written: string[] = [];
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => written.push(String(text)) > 0);
  print(TITLE);
  printJson({ title: TITLE });
  const [text = '', json = ''] = written;
  expect(text).toBe(String.raw`a\u001b[2J\u009b2J\u202eb` + '\n');
  expect(json).not.toMatch(/(?!\n)\p{Cc}|\p{Bidi_Control}/u);
  expect(JSON.parse(json)).toEqual({ title: TITLE });
});
