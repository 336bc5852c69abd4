/** Formats the targets of a fault. Nodes are listed by name, and links are summarized. */

const SHOWN = 3;

/**
 * Formats nodes and links compactly: `n1, n2`, `n1 → n2`, `n1 ⇄ n2`, `all links`, or
 * `n1 ⇄ n2, n1 ⇄ n3 and 4 more links`.
 */
export function formatFaultTargets(targets: readonly string[]): string {
  const links = targets.filter((target) => target.includes('>'));
  const others = targets.filter((target) => !target.includes('>'));
  return [...others, ...formatLinks(links)].join(', ');
}

/**
 * Formats links that form a star, connecting one node with several others in both directions:
 * `n1 ⇄ n2, n3, n4`. Returns null for any other set of links.
 */
function formatStar(links: readonly string[]): string | null {
  const all = new Set(links);
  const ends = [...new Set(links.flatMap((link) => link.split('>')))].sort();
  if (ends.length < 3 || all.size !== 2 * (ends.length - 1)) return null;
  const middle = ends.find((node) =>
    ends.every((other) => other === node || (all.has(`${node}>${other}`) && all.has(`${other}>${node}`))),
  );
  return middle === undefined ? null : `${middle} ⇄ ${ends.filter((node) => node !== middle).join(', ')}`;
}

function formatLinks(links: readonly string[]): string[] {
  const star = formatStar(links);
  if (star !== null) return [star];
  const all = new Set(links);
  const ends = new Set(links.flatMap((link) => link.split('>')));
  if (ends.size > 2 && all.size === ends.size * (ends.size - 1)) return ['all links'];
  const words = [...all].flatMap((link) => {
    const [from = '', to = ''] = link.split('>');
    if (!all.has(`${to}>${from}`)) return [`${from} → ${to}`];
    return from < to ? [`${from} ⇄ ${to}`] : [];
  });
  if (words.length <= SHOWN) return words;
  const [senders = [], receivers = []] = [0, 1].map((end) => [
    ...new Set(links.map((link) => link.split('>')[end])),
  ]);
  if (senders.length === 1 || receivers.length === 1)
    return [`${senders.join(', ')} → ${receivers.join(', ')}`];
  const shown = words.slice(0, SHOWN - 1);
  return [`${shown.join(', ')} and ${words.length - shown.length} more links`];
}
