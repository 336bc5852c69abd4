/**
 * The shell function `read_settings`, which prints the settings that etcd would use at its next start.
 *
 * Its input is the systemd unit, script or kubeadm manifest that `STARTED_BY` names. It follows that to the
 * environment files and the configuration file, so a value in a place that etcd ignores never counts. As in etcd, the
 * last value wins, and a configuration file replaces all flags and variables. It executes nothing that it reads.
 *
 * The output has lines of `flag-name=value`, and also `FORM` and `PLACE`, which say how and where to write a setting.
 * For input that it does not understand, it prints only the reason, and fails.
 *
 * The program is POSIX awk. `\047` is a single quote. It avoids `!` before a word, which an interactive bash may expand.
 */
export const SETTINGS_READER = String.raw`read_settings() { awk -v from="$STARTED_BY" '
  function fail(why) { print why; failed = 1; exit 1 }
  function bare(s) { gsub(/["\047\r]/, "", s); gsub(/^[ \t]+|[ \t]+$/, "", s); return s }
  function put(map, s, mark,  at) { if (at = index(s, mark)) map[bare(substr(s, 1, at - 1))] = bare(substr(s, at + 1)) }
  function words(s,  n) {
    for (n = 0; match(s, "([^ \t\"\047]|\"[^\"]*\"|\047[^\047]*\047)+") && substr(s, RSTART, 1) != "#";) {
      word[++n] = bare(substr(s, RSTART, RLENGTH)); s = substr(s, RSTART + RLENGTH) }
    word[n + 1] = "-"; return n }
  function assign(s,  n, i) { n = words(s); for (i = 1; i <= n; i++) put(env, word[i], "="); return n }
  BEGIN { unit = index(from, "/") == 0; pod = from ~ /\.ya?ml$/; place = from }
  { if (sub(/\r$/, "") && unit + pod == 0) fail("the script has Windows line endings") }
  unit + pod && /^[ \t]*[#;]/ || held == "" && /^[ \t]*(#|$)/ { next }
  { $0 = held $0; held = ""; sub(/^[ \t]+/, "") }
  /\\$/ && (unit || index($0, " #") == 0) { held = substr($0, 1, length($0) - 1) (unit ? " " : ""); next }
  pod { sub(/[ \t]+#.*/, ""); if (/^(- )?(args:|envFrom:|name: .?ETCD_)|-config-file/) fail("kubeadm does not write line " NR)
    if (listing && sub(/^- /, "")) command = command " \"" bare($0) "\""; else listing = command == "" && /^(- )?command:/
    if (sub(/^path:/, "")) mounted[bare($0)]; next }
  unit { if (/^\[/) service = /^\[Service/; if (service == 0) next
    if (/^(UnsetEnvironment|PassEnvironment|RootDirectory)/) fail("line " NR " is not supported")
    if (sub(/^ExecStart *=/, "")) command = $0
    else if (sub(/^Environment *=/, "")) { if (assign($0) == 0) split("", env) }
    else if (sub(/^EnvironmentFile *=/, "")) { if (NF) file[++files] = bare($0); else files = 0 }
    next }
  { sub(/[ \t]+#.*/, ""); if (command != "" || $0 ~ "[;|(\140]|&[ &]+[^ ]") fail("the script does more than export variables and run etcd")
    if (sub(/^export /, "")) assign($0); else if ($1 != "set") { sub(/^exec /, ""); command = $0 } }
  END { if (failed) exit 1
    for (i = 1; i <= files; i++) { f = file[i]; stem = from; sub(/(@.*|\.service)$/, "", stem); gsub(/%p/, stem, f)
      optional = sub(/^-/, "", f); if (f ~ "[%*?[\047]") fail("cannot resolve " f)
      while ((got = (getline line < f)) > 0) { if (line ~ /^[^#;].*\\\r?$/) fail(f " has a continued line"); put(env, line, "=") }
      if (got == 0) place = f
      else if (optional == 0 || system("LC_ALL=C ls \047" f "\047 2>&1 | grep -q No.such")) fail("cannot read " f) }
    while (match(command, /[$][{]?[A-Za-z0-9_]*[}]?/)) { key = substr(command, RSTART, RLENGTH); gsub(/[{}$]/, "", key)
      if ((key in env) == 0 || env[key] ~ /[$]/) fail("the value of $" key " is unknown")
      command = substr(command, 1, RSTART - 1) env[key] substr(command, RSTART + RLENGTH) }
    n = words(command); if (("/" word[1] ~ /\/etcd$/) == 0) fail("it does not run etcd directly")
    for (i = 2; i <= n; i++) if (sub(/^--?/, "", word[i])) {
      key = word[i]; put(set, index(key, "=") ? key : key "=" (word[i + 1] ~ /^-/ ? "true" : word[++i]), "=") }
    form = "environment"; if (("initial-cluster" in set) || ("data-dir" in set)) { form = "flags"; place = from }
    for (name in env) if (name ~ /^ETCD_[A-Z_]+$/ && env[name] != "") { key = tolower(substr(name, 6)); gsub(/_/, "-", key)
      if (key in set) twice = key; else set[key] = env[name] }
    if ((f = set["config-file"]) != "") { form = "configuration"; place = f; split("", set); n = 0
      if (index(f, "/") != 1) fail("the path " f " is relative")
      while ((got = (getline line < f)) > 0 && (n && line ~ /^---/) == 0)
        if (line ~ /^["\047a-z]/) { sub(/[ \t]#.*/, "", line); put(set, line, ":"); n++ }
      if (n == 0) fail("cannot read " f " as plain YAML") }
    else if (twice) fail(twice " is both a flag and a variable")
    if (set["discovery"] set["discovery-srv"] set["discovery-token"] != "") fail("it uses discovery")
    if (index(set["data-dir"], "/") != 1 || set["wal-dir"] ~ "^[^/]") fail("data-dir or wal-dir is not an absolute path")
    if (pod && ((set["data-dir"] in mounted) == 0 || set["wal-dir"] != "")) fail("its volumes are not those of kubeadm")
    print "FORM=" form; print "PLACE=" place; for (key in set) print key "=" set[key] }'
}`;
