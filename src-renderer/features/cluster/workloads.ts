/** The workload presets that the user can choose from. */

export interface WorkloadPreset {
  /** The suffix of the preset's command id, `workload.ID`. */
  readonly id: string;
  readonly label: string;
  readonly title: string;
  readonly workload: { readonly clients: number; readonly perSecond?: number };
}

export const WORKLOAD_PRESETS: readonly WorkloadPreset[] = [
  { id: '0', label: 'Off', title: 'Turn off the workload', workload: { clients: 0 } },
  {
    id: 'steady',
    label: '50/s',
    title: 'Set workload to 50 writes per second',
    workload: { clients: 8, perSecond: 50 },
  },
  { id: '8', label: '8 clients', title: 'Set workload to 8 clients', workload: { clients: 8 } },
  { id: '64', label: '64', title: 'Set workload to 64 clients', workload: { clients: 64 } },
];
