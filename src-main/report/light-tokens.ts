/** The colours of a report. A test checks that they are those of the window's light theme. */
import { createDesignTokens, type DesignTokens } from '../explain/drawing/tokens.ts';

export const LIGHT_COLOURS: Readonly<Record<string, string>> = {
  s0: '#f3f5f8',
  s1: '#ffffff',
  s2: '#f0f3f6',
  s3: '#e3e8ee',
  line: '#d5dce4',
  t1: '#17202b',
  t2: '#48566a',
  t3: '#616e83',
  accent: '#0f6dcd',
  focus: '#0f6dcd',
  leader: '#996000',
  candidate: '#a63aa0',
  follower: '#2d739f',
  learner: '#287c53',
  down: '#66707c',
  fault: '#c2411e',
  violation: '#cf1f5d',
  ok: '#157d4b',
  'term-1': '#1969b4',
  'term-2': '#794776',
  'term-3': '#358c6c',
  'term-4': '#283382',
  'term-5': '#6a7fa6',
  'term-6': '#354f00',
  'term-7': '#601030',
  'term-8': '#ac6ccc',
  'on-term': '#ffffff',
};

export const LIGHT_TOKENS: DesignTokens = createDesignTokens((name) => LIGHT_COLOURS[name] ?? '', 16);
