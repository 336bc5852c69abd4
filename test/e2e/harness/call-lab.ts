import type { Page } from 'playwright';

interface Bridge {
  /** Calls an API method and resolves with its result as JSON text. */
  call(method: string, params: object): Promise<string>;
}

/** Calls the lab through the desktop app's bridge, bypassing the UI. */
export async function callLab(page: Page, method: string, params: object): Promise<unknown> {
  const json = await page.evaluate(
    ([name, given]) => (window as unknown as { quorumLab: Bridge }).quorumLab.call(name, given),
    [method, params] as const,
  );
  return JSON.parse(json);
}
