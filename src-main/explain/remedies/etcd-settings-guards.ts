/** The shell functions that test a member's settings before it starts. None of them changes anything. */
import { SETTINGS_READER } from './etcd-settings-reader.ts';

/**
 * `knows_setup` loads `settings`. Comparing the folders with it is what distinguishes an empty data folder from a
 * mistyped one. `want` prints a setting, in the member's form, unless it has that value. Each remedy defines `wanted`.
 */
export const SETTINGS_GUARDS = `${SETTINGS_READER}
setting() { sed -n "s/^$1=//p" <<<"$settings"; }
same_folder() (
  used=$(setting "$1")
  [ "\${used%/}" = "\${3%/}" ] || [ "$used" -ef "$3" ] ||
    refuse "the member's $1 is '$used', but $2 is '$3'" "correct $2 or STARTED_BY, and repeat this step" || exit
  error=$(LC_ALL=C ls -R "$3" 2>&1 >/dev/null) || [[ $error = *'No such file'* ]] ||
    unchecked "the folder $3" "repeat the steps as a user who can read it"
)
knows_setup() {
  filled STARTED_BY DATA_DIR || return
  settings=$(if [[ $STARTED_BY = */* ]]; then cat "$STARTED_BY"; else systemctl cat "$STARTED_BY"; fi) ||
    unchecked "$STARTED_BY" "set STARTED_BY to a unit's name or a file's current path, and repeat this step" || return
  settings=$(read_settings <<<"$settings") || unchecked "$STARTED_BY: $settings" \\
    "correct that or STARTED_BY, and repeat this step. For another set-up, $(see 'Runtime reconfiguration')" || return
  same_folder data-dir DATA_DIR "$DATA_DIR" && same_folder wal-dir WAL_DIR "$WAL_DIR"
}
want() {
  [ "$(setting "$1" | tr , '\\n' | sort)" = "$(tr , '\\n' <<<"$2" | sort)" ] || case $(setting FORM) in
    flags) echo "--$1=$2" ;;
    environment) echo "ETCD_$(tr a-z- A-Z_ <<<"$1")=$2" ;;
    *) echo "$1: $2" ;;
  esac
}
changes() {
  wanted && want initial-advertise-peer-urls "$PEER_URL" &&
    { [ -z "$(setting force-new-cluster)" ] || want force-new-cluster false; }
}
show_changes() {
  knows_setup && lines=$(changes) &&
    printf 'Set in %s (%s):\\n%s\\n' "$(setting PLACE)" "$(setting FORM)" "\${lines:-nothing}"
}
can_start() (
  knows_setup && lines=$(changes) || exit
  [ -z "$lines" ] || refuse "$(setting PLACE) lacks $(paste -sd' ' - <<<"$lines")" \\
    "do not start etcd. Return to step 6" || exit
  case $STARTED_BY in
    */manifests/*) refuse "the kubelet can still start etcd" "return to step 5" ;;
    */*) ;;
    *) [ "$(systemctl show -p NeedDaemonReload "$STARTED_BY")" = NeedDaemonReload=no ] ||
      unchecked "that systemd has loaded the change" "run systemctl daemon-reload, and repeat this step" ;;
  esac
)`;

/** The values that `member add` will print. They are needed earlier, while the member still has its data. */
export const JOIN_SETTINGS = `wanted() {
  others=$(rows 0) && want name "$NAME" && want initial-cluster-state existing &&
    want initial-cluster "$(awk -F', ' '{ n = split($4, url, ",")
      for (i = 1; i <= n; i++) printf "%s=%s,", ($3 == "" ? $1 : $3), url[i] }' <<<"$others")$NAME=$PEER_URL"
}`;

/** Replaces the host of the listed peer URL in the member's other URLs. */
export const ADDRESS_SETTINGS = `wanted() (
  row=$(rows 1) || exit
  old=$(cut -d, -f4 <<<"$row"); old=\${old#*:}; old=\${old%:*}:; new=\${PEER_URL#*:}; new=\${new%:*}:
  for key in listen-peer-urls listen-client-urls listen-metrics-urls advertise-client-urls; do
    value=$(setting $key)
    [ -z "$row" ] || want $key "\${value//"$old"/$new}"
  done
)`;
