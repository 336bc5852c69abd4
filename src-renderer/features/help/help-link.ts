import type { HelpLocation } from '../../stores/view.ts';

/** Reads a link such as `resources/docs/faults.md#kill`, as schema files give it. Returns null for other text. */
export function parseHelpLink(text: string): HelpLocation | null {
  const [, page, section] = /(?:^|\/)([a-z0-9-]+)\.md(?:#([a-z0-9-]+))?$/.exec(text.trim()) ?? [];
  if (page === undefined) return null;
  return section === undefined ? { page } : { page, section };
}
