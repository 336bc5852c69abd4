/** Writes settings of etcd in the form that each distribution takes. */
import type { EtcdDistribution } from '../../formats/model/import-summary.ts';
import type { PlanSetting } from '../model/plan.ts';

/** @param values By the name of etcd's flag. */
export function createEtcdSetting(
  values: Readonly<Record<string, number | boolean>>,
  distribution?: EtcdDistribution,
): PlanSetting {
  const flags = Object.entries(values).map((entry) => entry.join('='));
  const extraArgs = (place: string): PlanSetting => ({
    text: Object.entries(values)
      .map(([name, value]) => `${name}: "${value}"`)
      .join('\n'),
    instructions: `Put this under ${place}.`,
  });
  switch (distribution) {
    case undefined:
      return {
        text: flags.map((flag) => `--${flag}`).join(' '),
        instructions:
          'These are flags of etcd, which ignores them if it has a --config-file. For k3s or RKE2, list them under etcd-arg in config.yaml, without the leading dashes.',
      };
    case 'k3s':
      return {
        text: flags.map((flag) => `--etcd-arg=${flag}`).join(' '),
        instructions:
          'These are flags of the k3s server. If its config.yaml has etcd-arg, add the values to that list instead.',
      };
    case 'rke2':
      return {
        text: ['etcd-arg:', ...flags.map((flag) => `  - ${flag}`)].join('\n'),
        instructions:
          'Put this in /etc/rancher/rke2/config.yaml (for k3s, /etc/rancher/k3s/config.yaml). If the server already sets etcd-arg, set the values there instead.',
      };
    case 'kubeadm':
      return {
        text: flags.map((flag) => `- --${flag}`).join('\n'),
        instructions:
          "With kubeadm, put this in the command of /etc/kubernetes/manifests/etcd.yaml, in place of any earlier value. Also set it in the ClusterConfiguration's etcd.local.extraArgs, or an upgrade removes it.",
      };
    case 'k0s':
      return extraArgs('spec.storage.etcd.extraArgs in the configuration of each k0s controller');
    case 'talos':
      return extraArgs(
        'cluster.etcd.extraArgs in the machine configuration of each Talos control plane node',
      );
  }
}
