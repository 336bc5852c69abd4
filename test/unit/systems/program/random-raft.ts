/** A correct Raft whose messages are sent late, lost, duplicated and reordered, and whose nodes restart. */
import type { Conversation, Sent } from './conversation.ts';

interface Node {
  readonly id: string;
  readonly log: number[];
  term: number;
  votedFor: string | undefined;
  role: 'follower' | 'candidate' | 'leader';
  commit: number;
  /** The voters while it is a candidate, and the confirmed index of each follower while it leads. */
  match: Map<string, number>;
  /** The messages that its threads have not written yet. */
  unsent: (() => void)[];
}

export function runRandomRaft(run: Conversation, size: number, random: () => number, steps: number): void {
  const nodes = Array.from({ length: size }, (_, at): Node => ({
    id: `n${at}`,
    log: [0],
    term: 0,
    votedFor: undefined,
    role: 'follower',
    commit: 0,
    match: new Map(),
    unsent: [],
  }));
  const network: (() => void)[] = [];
  const pick = (count: number): number => Math.floor(random() * count);
  const take = (tasks: (() => void)[]): (() => void) | undefined => tasks.splice(pick(tasks.length), 1)[0];
  const lastOf = ({ log }: Node): [number, number] => [log.length - 1, log.at(-1) ?? 0];

  function post(from: Node, to: Node, write: () => Sent, handle: (sent: Sent) => void): void {
    const { term } = from;
    from.unsent.push(() => {
      const sent = write();
      network.push(() => {
        sent.deliver();
        if (term > to.term) Object.assign(to, { term, votedFor: undefined, role: 'follower' });
        handle(sent);
      });
    });
  }

  function reply(from: Node, to: Node, request: Sent, isYes: boolean, count: () => void): void {
    const { term } = from;
    post(
      from,
      to,
      () => request.answer(isYes, term),
      () => {
        if (isYes && to.term === term) count();
      },
    );
  }

  function campaign(node: Node): void {
    const term = ++node.term;
    const [last, lastTerm] = lastOf(node);
    Object.assign(node, { role: 'candidate', votedFor: node.id, match: new Map() });
    for (const peer of nodes.filter((one) => one !== node))
      post(
        node,
        peer,
        () => run.askVote(node.id, peer.id, term, last, lastTerm),
        (request) => {
          const [own, ownTerm] = lastOf(peer);
          const isRecent = lastTerm > ownTerm || (lastTerm === ownTerm && last >= own);
          const isYes = term === peer.term && isRecent && (peer.votedFor ??= node.id) === node.id;
          reply(peer, node, request, isYes, () => {
            if (node.role === 'candidate' && 2 * (node.match.set(peer.id, 0).size + 1) > size)
              node.role = 'leader';
          });
        },
      );
  }

  function replicate(node: Node, peer: Node): void {
    const { term, commit, log } = node;
    const prev = Math.min(
      log.length - 1,
      Math.max(node.match.get(peer.id) ?? 0, peer.log.length - 3) + pick(3),
    );
    const prevTerm = log[prev] ?? 0;
    const entries = log.slice(prev + 1, prev + 1 + pick(5));
    const last = prev + entries.length;
    post(
      node,
      peer,
      () => run.append(node.id, peer.id, term, [prev, prevTerm], entries, commit),
      (request) => {
        if (term === peer.term) peer.role = 'follower';
        const isYes = term === peer.term && peer.log[prev] === prevTerm;
        const differs = isYes ? entries.findIndex((of, at) => peer.log[prev + 1 + at] !== of) : -1;
        if (differs >= 0) peer.log.splice(prev + 1 + differs, Infinity, ...entries.slice(differs));
        if (isYes) peer.commit = Math.max(peer.commit, Math.min(commit, last));
        reply(peer, node, request, isYes, () => {
          if (node.role !== 'leader') return;
          node.match.set(peer.id, Math.max(last, node.match.get(peer.id) ?? 0));
          const index = [...node.match.values()].sort((a, b) => b - a)[Math.floor(size / 2) - 1] ?? 0;
          if (log[index] === term) node.commit = Math.max(node.commit, index);
        });
      },
    );
  }

  for (let step = 0; step < steps; step++) {
    const node = nodes[pick(size)] as Node;
    const peer = nodes[pick(size)] as Node;
    const draw = random();
    if (draw < 0.55) take(node.unsent)?.();
    else if (draw < 0.8) {
      const deliver = take(network);
      if (deliver !== undefined && random() < 0.1) network.push(deliver);
      if (random() < 0.9) deliver?.();
    } else if (draw < 0.802) {
      Object.assign(node, { role: 'follower', commit: 0, unsent: [] });
      run.start(node.id);
    } else if (node.role !== 'leader') {
      if (draw < 0.808) campaign(node);
    } else if (draw < 0.84) node.log.push(node.term);
    else if (peer !== node) replicate(node, peer);
  }
}
