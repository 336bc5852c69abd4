/**
 * Collects the problems that a page reports during a test: console errors and warnings, uncaught exceptions
 * and CSP violations.
 */
import type { Page } from 'playwright';

export interface Problems {
  /** Returns all problems so far, including CSP violations from before watching started. */
  all(): Promise<string[]>;
  /** Forgets the problems of earlier pages. */
  clear(): void;
}

export function watchProblems(page: Page): Problems {
  const seen: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') {
      seen.push(`console ${message.type()}: ${message.text()} (${message.location().url})`);
    }
  });
  page.on('pageerror', (error) => seen.push(`uncaught: ${error.stack ?? error.message}`));
  page.on('crash', () => seen.push('the page crashed'));
  return {
    clear: () => void seen.splice(0),
    async all() {
      if (page.isClosed()) return seen;
      // The browser buffers violation reports for observers that are created later.
      const violations = await page.evaluate(() => {
        const observer = new ReportingObserver(() => undefined, {
          types: ['csp-violation'],
          buffered: true,
        });
        observer.observe();
        const reports = observer.takeRecords();
        observer.disconnect();
        return reports.map((report) => JSON.stringify(report.body));
      });
      return [...seen, ...violations.map((violation) => `policy violated: ${violation}`)];
    },
  };
}
