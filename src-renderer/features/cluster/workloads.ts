/** The workload presets that the user can choose from. */

interface WorkloadPreset {
  /** The suffix of the preset's command id, `workload.ID`. */
  readonly id: string;
  readonly label: string;
  /** What the clients do. */
  readonly detail: string;
  readonly title: string;
  readonly workload: { readonly clients: number; readonly perSecond?: number };
}

export const WORKLOAD_PRESETS: readonly WorkloadPreset[] = [
  { id: '0', label: 'Off', detail: 'no clients', title: 'Turn off the workload', workload: { clients: 0 } },
  {
    id: 'steady',
    label: 'Light',
    detail: '50 writes per second',
    title: 'Set workload to 50 writes per second',
    workload: { clients: 8, perSecond: 50 },
  },
  {
    id: '8',
    label: 'Heavy',
    detail: '8 clients at full speed',
    title: 'Set workload to 8 clients',
    workload: { clients: 8 },
  },
  {
    id: '64',
    label: 'Maximum',
    detail: '64 clients at full speed',
    title: 'Set workload to 64 clients',
    workload: { clients: 64 },
  },
];
