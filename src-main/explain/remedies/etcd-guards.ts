/** The shell functions with which etcd's remedies test the cluster and a member's data. None of them changes anything. */

/** `refuse` reports a false condition, and `unchecked` one that is unknown. The second argument says what to do next. */
export const BASIC_GUARDS = `unset ETCDCTL_ENDPOINTS backup alarms
ctl() { etcdctl --endpoints "\${ENDPOINT:?}" "$@"; }
refuse() { printf 'STOP: %s.\\nNext: %s.\\n' "$1" "$2" >&2; false; }
unchecked() { refuse "could not check $1" "$2"; }
see() { echo "see '$1' in the etcd documentation"; }
has() { command -v "$1" >/dev/null || unchecked "without $1" "install it, and repeat this step"; }
filled() (
  for name; do
    declare -p "$name" 2>/dev/null | grep -q '="[^"]' ||
      unchecked "without $name" "set it as in step 1, and repeat this step" || exit
  done
)
ask() {
  has etcdctl && filled ENDPOINT || return
  ctl "$@" || unchecked "the $1 $2" \\
    "check ENDPOINT and the certificates. Without a quorum, $(see 'Disaster recovery')"
}
backed_up() { [ -s "\${backup:-/dev/null}/snapshot.db" ] || refuse "there is no backup" "return to step 4"; }`;

/**
 * `agree` takes rows of `member list`. It succeeds if exactly their voters answer, with one cluster ID, one leader
 * and one hash. A learner serves neither hashes nor health checks. `endpoint health` cannot replace `agree`, because
 * that fails during an alarm and passes for a member in a cluster of its own. Hashes are compared at the latest
 * revision, which suits an idle cluster that was just compacted, and then at a fixed one, which suits a busy cluster.
 */
export const CLUSTER_GUARDS = `field() { awk -v key="\\"$1\\"" '$1 == key { print $3 }' | sort -un; }
one() { [ "$(sort -u | grep -c .)" = 1 ]; }
voters() { grep -v ', true$' <<<"$1"; }
urls() { voters "$1" | awk -F', ' '$5 { print $5 }' | paste -sd, -; }
hashes() { ctl endpoint hashkv --rev "$1" --command-timeout 2m; }
agree() (
  ENDPOINT=$ENDPOINT,$(urls "$1")
  next="repeat this step when they run and have caught up. If several are faulty, $(see 'Disaster recovery')"
  state=$(ctl endpoint status -w fields) && sums=$(hashes 0) &&
    { cut -d, -f2 <<<"$sums" | one || sums=$(hashes "$(field Revision <<<"$state" | head -1)"); } ||
    unchecked "all of the members" "$next" || exit
  [ "$(field MemberID <<<"$state" | grep -c .)" = "$(voters "$1" | grep -c .)" ] &&
    field ClusterID <<<"$state" | one && field Leader <<<"$state" | one &&
    [ "$(field Leader <<<"$state")" != 0 ] && cut -d, -f2 <<<"$sums" | one ||
    refuse "the members differ in their membership, leader or data" "$next"
)
all_agree() { list=$(ask member list) && agree "$list"; }
healthy() { list=$(ask member list) && ENDPOINT=$(urls "$list") ctl endpoint health; }`;

/** A running learner refuses `defrag`, so its full database would raise the alarm again. */
export const QUOTA_GUARDS = `is_full() (
  active=$(ask alarm list) || exit
  [[ $active = *NOSPACE* ]] || refuse "there is no NOSPACE alarm" "diagnose newer logs" || exit
  [[ $active != *CORRUPT* ]] || refuse "there is a CORRUPT alarm too" "replace the damaged member first"
)
no_alarm() (
  active=$(ask alarm list) || exit
  [[ $active != *alarm:* ]] || refuse "an alarm is still active" "repeat any step that failed, or $(see Maintenance)"
)
no_learner() (
  list=$(ask member list) || exit
  learner=$(awk -F', ' '$6 == "true" { print $3 " (" $1 ")"; exit }' <<<"$list")
  [ -z "$learner" ] || refuse "the learner $learner cannot be defragmented" \\
    "promote or remove it, and repeat this step: $(see 'Runtime reconfiguration')"
)`;

/** `rows 1` selects the member, and `rows 0` the others. A member that was added and never started has no name. */
export const MEMBER_GUARDS = `rows() {
  filled NAME PEER_URL && list=$(ask member list) &&
    awk -F', ' -v own="$1" -v name="$NAME" -v url="$PEER_URL" '($3 == name || $4 == url) == own' <<<"$list"
}
others_agree() (
  own=$(rows 1) && others=$(rows 0) || exit
  [ "$(voters "$others" | grep -c .)" -ge 2 ] && [ "$(grep -c . <<<"$own")" -le 1 ] &&
    [[ $own != *', true' ]] || refuse "this needs one faulty voter and two or more other voters" \\
    "check ENDPOINT, NAME and PEER_URL. If they are right, $(see 'Runtime reconfiguration')" || exit
  agree "$others"
)
has_wal() { ls "\${WAL_DIR:-$DATA_DIR/member/wal}"/*.wal >/dev/null 2>&1; }`;

export const ADDRESS_GUARD = `is_intact() {
  row=$(rows 1) || return
  [ -n "$row" ] && has_wal ||
    refuse "this member is not listed, or has no WAL" "keep it stopped, check NAME, and diagnose newer logs"
}`;

/** A running etcd holds a lock on its database file. `flock` exits with 1 only if the lock is held. */
export const REPLACEMENT_GUARDS = `is_broken() {
  row=$(rows 1) || return
  [ -z "$row" ] || ! all_agree 2>/dev/null || refuse "this member is healthy" "check NAME, or diagnose newer logs"
}
is_stopped() {
  [ -e "$DATA_DIR/member/snap/db" ] || return 0
  has flock || return
  flock -n "$DATA_DIR/member/snap/db" true || case $? in
    1) refuse "etcd is still running" "return to step 5" ;;
    *) unchecked "that etcd is stopped" "fix the error above, and repeat this step" ;;
  esac
}
is_empty() { [ ! -e "$DATA_DIR/member" ] && ! has_wal || refuse "the member still has data" "return to step 4"; }
has_joined() (
  filled OWN_URL && others=$(rows 0) || exit
  own=$(ENDPOINT=$OWN_URL ctl member list) || unchecked "that the member has joined" \\
    "read its log. If it elected itself, stop it at once. Otherwise check OWN_URL, and repeat this step" || exit
  grep -qF "$(cut -d, -f1 <<<"$others")" <<<"$own" || refuse "this member runs a cluster of its own" \\
    "stop it at once, because it accepts writes that the others lack. Check STARTED_BY, and return to step 4"
)`;

/** `alarms` holds the alarms from before a disarm, which clears NOSPACE together with CORRUPT. */
export const SPACE_GUARD = `has_space() (
  active=$(ask alarm list) || exit
  [[ \${alarms-}$active != *NOSPACE* ]] ||
    refuse "the database is full" "while NOSPACE is active, follow 'Free space in the database'"
)`;

/** A database file lists the ids of its cluster's members. That of a separate cluster has none of the others. */
export const PEERS_GUARD = `knows_peers() { rows 0 | cut -d, -f1 | grep -qsaFf - "$DATA_DIR/member/snap/db"; }`;

/** Reads the revision from the file after the stop, so that no write can follow the test. etcdctl 3.6 cannot read it. */
export const OWN_WRITES_GUARD = `no_own_writes() (
  db=$DATA_DIR/member/snap/db
  if [ "$DISCARD_WRITES" = yes ] || { [ ! -e "$db" ] && ! has_wal; }; then exit 0; fi
  etcdctl snapshot --help 2>&1 | grep -qw status || has etcdutl || exit
  next="keep it stopped. If you need no write that only this member has, set DISCARD_WRITES=yes and repeat this step. Otherwise $(see 'Disaster recovery')"
  state=$("$(command -v etcdutl || echo etcdctl)" snapshot status "$db") ||
    unchecked "the database file of this member" "$next" || exit
  grep -q '^[0-9a-f]*, [01],' <<<"$state" || refuse "this member may hold writes that the others lack" "$next"
)`;
