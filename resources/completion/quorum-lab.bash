# Tab completion for quorum-lab in bash.
_quorum_lab() {
  local words=() word line paths index last=-1
  # Bash splits --flag=value into three words. Join them again.
  for ((index = 1; index <= COMP_CWORD; index++)); do
    word=${COMP_WORDS[index]-}
    if ((last >= 0)) && [[ $word == [=:] || ${COMP_WORDS[index - 1]} == [=:] ]]; then
      words[last]+=$word
    else
      last=$((last + 1))
      words[last]=$word
    fi
  done

  COMPREPLY=()
  {
    read -r paths
    while IFS=$'\t' read -r word line; do
      [[ ${words[last]} == *=* ]] && word=${word#*=}
      COMPREPLY+=("$word")
    done
  } < <(quorum-lab __complete "${words[@]}" 2>/dev/null)

  # Without a candidate, "-o default" completes files. The bash of macOS has no compopt.
  {
    [[ ${COMPREPLY[0]-} == *= ]] && compopt -o nospace
    case $paths in
      none) compopt +o default ;;
      folders) compopt +o default -o dirnames ;;
      files)
        if ((${#COMPREPLY[@]} > 0)); then
          while IFS= read -r line; do
            compopt -o filenames
            COMPREPLY+=("$line")
          done < <(compgen -f -- "$2")
        fi
        ;;
    esac
  } 2>/dev/null
  return 0
}
complete -o default -F _quorum_lab quorum-lab
