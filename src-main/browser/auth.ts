/**
 * Authenticates requests to the local web server. A request must use the server's own host name and port,
 * come from one of its pages, and carry the cookie that was issued for the one-time token. A browser also sends
 * that cookie to every other port of the host, so the API needs a secret as well. The page keeps it in storage that
 * only its own port can read.
 */
import { randomBytes, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';

export class BrowserAuth {
  readonly #hosts: ReadonlySet<string>;
  readonly #cookieName: string;
  readonly #session = randomBytes(32).toString('base64url');
  readonly #secret = randomBytes(32).toString('base64url');
  #token: string | undefined = randomBytes(24).toString('base64url');

  constructor(port: number) {
    // Browsers omit the default port, 80, as `URL` does.
    const hosts = [`127.0.0.1:${port}`, `localhost:${port}`];
    this.#hosts = new Set(hosts.flatMap((host) => [host, new URL(`http://${host}`).host]));
    // Cookies are not scoped by port, so two servers on one machine need different cookie names.
    this.#cookieName = `quorum-lab-${port}`;
  }

  /** The one-time login token, which is part of the URL that the server prints at startup. */
  get token(): string {
    if (this.#token === undefined) throw new Error('The token has already been used.');
    return this.#token;
  }

  /**
   * True if the Host and Origin headers match this server. A missing Origin is accepted unless
   * `originRequired` is set, because plain page loads send none.
   */
  isSameOrigin(request: IncomingMessage, originRequired: boolean): boolean {
    const { host, origin } = request.headers;
    if (host === undefined || !this.#hosts.has(host)) return false;
    if (origin === undefined) return !originRequired;
    return origin === new URL(`http://${host}`).origin;
  }

  isAuthenticated(request: IncomingMessage): boolean {
    const cookies = (request.headers.cookie ?? '').split(';').map((part) => part.trim());
    const given = cookies
      .find((part) => part.startsWith(`${this.#cookieName}=`))
      ?.slice(this.#cookieName.length + 1);
    return given !== undefined && equal(given, this.#session);
  }

  /** True if the request may use the API. */
  isFromPage(request: IncomingMessage): boolean {
    const secret = URL.parse(request.url ?? '', 'http://lab')?.searchParams.get('secret') ?? '';
    return this.isSameOrigin(request, true) && this.isAuthenticated(request) && equal(secret, this.#secret);
  }

  /**
   * Exchanges the one-time token for a Set-Cookie header and the page's secret. Returns undefined if the token is
   * wrong or already used.
   */
  redeemToken(token: string): { cookie: string; secret: string } | undefined {
    if (this.#token === undefined || !equal(token, this.#token)) return undefined;
    this.#token = undefined;
    return {
      cookie: `${this.#cookieName}=${this.#session}; HttpOnly; SameSite=Strict; Path=/`,
      secret: this.#secret,
    };
  }
}

function equal(a: string, b: string): boolean {
  const left = Buffer.from(a);
  const right = Buffer.from(b);
  return left.length === right.length && timingSafeEqual(left, right);
}
