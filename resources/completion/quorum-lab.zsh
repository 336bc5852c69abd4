#compdef quorum-lab
# Tab completion for quorum-lab in zsh.
_quorum-lab() {
  local -a lines finished unfinished
  local line result=1
  lines=("${(@f)$(quorum-lab __complete "${(@Q)words[2,CURRENT-1]}" "$PREFIX" 2>/dev/null)}")
  for line in "${(@)lines[2,-1]}"; do
    if [[ $line == *= ]]; then unfinished+=("$line"); else finished+=("${line/$'\t'/:}"); fi
  done
  _describe value finished && result=0
  _describe name unfinished -S '' && result=0
  compset -P 1 '--*='
  case $lines[1] in
    files) _files && result=0 ;;
    folders) _files -/ && result=0 ;;
  esac
  return result
}

# In a folder of $fpath, this file is itself the function that zsh calls.
if [[ $funcstack[1] == _quorum-lab ]]; then
  _quorum-lab "$@"
else
  (( $+functions[compdef] )) || { autoload -Uz compinit && compinit }
  compdef _quorum-lab quorum-lab
fi
