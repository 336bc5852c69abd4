#!/bin/sh
# Installs an AppArmor profile that lets one program start Chromium's sandbox on Ubuntu 23.10 and later.
set -eu

refuse() {
  printf '%s\n' "$1" >&2
  exit 2
}

[ -f "${1-}" ] || refuse 'Usage: sudo sh allow-sandbox.sh PROGRAM [PROFILE_FOLDER]'
program=$(readlink -f "$1")
case $program in
  *[][*?{}^\"\\[:cntrl:]]*) refuse "AppArmor would read the path $program as a pattern. Move the app to a path without * ? [ ] { } ^ \" or \\." ;;
esac
# Each copy of the app has its own profile, so that this one does not replace that of the Debian package.
name=quorum-lab-$(printf %s "$program" | cksum | cut -d ' ' -f 1)
file=${2-/etc/apparmor.d}/$name
profile="abi <abi/4.0>,
profile $name \"$program\" flags=(unconfined) {
  userns,
}"
# Load the profile before saving it, because an invalid file would make AppArmor fail at every boot.
printf '%s\n' "$profile" | apparmor_parser --replace
printf '%s\n' "$profile" >"$file"
echo "The sandbox is now allowed for $program. To undo this, delete $file and restart the machine."
