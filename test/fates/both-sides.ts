/** The parts of a scenario in which a client writes to each side of a partition. */

/** Returns a scenario that makes n1 the leader, cuts it and n2 off at 3 s, and sends it `lamp=red` at 9 s. */
export function writeToOldLeader(protocol: string, laterSteps: object[], earlierSteps: object[] = []) {
  const groups = [
    ['n1', 'n2'],
    ['n3', 'n4', 'n5'],
  ];
  return {
    cluster: { nodes: 5, profile: 'workshop', protocol },
    steps: [
      protocol === 'raft' ? { transfer: 'n1' } : { campaign: 'n1' },
      ...earlierSteps,
      { at: '3s', partition: { groups } },
      { at: '9s', put: { key: 'lamp', value: 'red', node: 'n1', only: true, awaited: false } },
      ...laterSteps,
    ],
  };
}
