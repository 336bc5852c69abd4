import type { IncomingMessage } from 'node:http';
import { expect, it } from 'vitest';
import { BrowserAuth } from '../../../src-main/browser/auth.ts';

it.each([
  [80, '127.0.0.1', 'http://127.0.0.1', true],
  [80, 'localhost', 'http://localhost', true],
  [80, '127.0.0.1:80', 'http://127.0.0.1', true],
  [80, '127.0.0.1', 'http://127.0.0.1:8080', false],
  [80, '127.0.0.1', 'https://127.0.0.1', false],
  [80, '127.0.0.1:8080', 'http://127.0.0.1:8080', false],
  [80, 'other.example', 'http://other.example', false],
  [8080, '127.0.0.1:8080', 'http://127.0.0.1:8080', true],
  [8080, '127.0.0.1:8080', 'http://127.0.0.1', false],
  [8080, '127.0.0.1', 'http://127.0.0.1', false],
])('on port %i, the host %s and the origin %s are accepted: %s', (port, host, origin, isAccepted) => {
  const request = { headers: { host, origin } } as IncomingMessage;
  expect(new BrowserAuth(port).isSameOrigin(request, true)).toBe(isAccepted);
});
