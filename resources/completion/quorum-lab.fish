# Tab completion for quorum-lab in fish.
function __quorum_lab_ask
    set -l words (commandline -opc)
    set -l current (commandline -ct)
    set -g __quorum_lab_lines (quorum-lab __complete $words[2..] "$current" 2>/dev/null)
end

# Fish evaluates a condition once per Tab press, however many rules have it.
complete -c quorum-lab -e
complete -c quorum-lab -f -n __quorum_lab_ask -a '$__quorum_lab_lines[2..]'
complete -c quorum-lab -F -n __quorum_lab_ask -n 'test "$__quorum_lab_lines[1]" != none'
