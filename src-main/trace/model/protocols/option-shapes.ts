/** Recognises a protocol by its options, for code that has only those. */

/** True for the options of either Paxos variant, because only those have quorum sizes. */
export function arePaxosOptions(options: object): boolean {
  return 'quorums' in options;
}

/** True for the options of basic Paxos, because only its proposers back off. */
export function areBasicPaxosOptions(options: object): boolean {
  return 'backOffMs' in options;
}
