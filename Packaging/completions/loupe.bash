# Completion of loupe's command line in bash.
_loupe() {
  local word=$2 before=$3 first=${COMP_WORDS[1]}
  local families='sql doc kv cql cypher search stream queue
    postgres mongodb redis cassandra neo4j elasticsearch kafka rabbitmq'
  # `--format=json` comes as three words.
  if [ "$word" = = ]; then word=; elif [ "$before" = = ]; then before=${COMP_WORDS[COMP_CWORD - 2]}; fi
  compopt -o filenames 2>/dev/null
  case $before in
    --family) mapfile -t COMPREPLY < <(compgen -W "$families" -- "$word") && return ;;
    --format)
      mapfile -t COMPREPLY < <(compgen -W \
        'aligned box vertical json jsonl csv tsv markdown html insert graph' -- "$word")
      return ;;
    --clock) mapfile -t COMPREPLY < <(compgen -W 'virtual' -- "$word") && return ;;
    --pace) mapfile -t COMPREPLY < <(compgen -W 'human' -- "$word") && return ;;
    --workload)
      mapfile -t COMPREPLY < <(compgen -W 'echo unique-ids broadcast g-set g-counter pn-counter lin-kv
        txn-list-append txn-rw-register kafka' -- "$word")
      return ;;
    -f | --file | --junit | --marks | --report | --cast | --svg | --html | --certificate | --key | --control)
      mapfile -t COMPREPLY < <(compgen -f -- "$word") && return ;;
    --workspace) mapfile -t COMPREPLY < <(compgen -d -- "$word") && return ;;
    -c | --command | --seed | --timeout | --memory | --set | --connect | --port | --listen | --advertise | --shake | --faults | --max-faults | --replay | --race | --worker | --setup) return ;;
  esac
  case $word in
    -*)
      mapfile -t COMPREPLY < <(compgen -W '--command --file --family --format --seed --clock
        --keep-going --timeout --memory --set --no-history --workspace --connect --port --listen
        --panes --svg --html --animate --size --explain --report --strict --verbose --advertise --control --wait --addresses
        --no-panes --publish --hand-in --race --worker --setup
        --certificate --key --update --junit --marks --pace --cast --check --shake --faults --max-faults --replay --workload --help --version' -- "$word") ;;
    *)
      if [ "$COMP_CWORD" = 1 ]; then
        mapfile -t COMPREPLY < <(compgen -W "run serve control learn test histories demo maelstrom pipe $families" -- "$word"; compgen -d -- "$word")
      elif [[ $first = run || $first = learn || $first = test ]]; then
        mapfile -t COMPREPLY < <(compgen -f -- "$word")
      fi ;;
  esac
}
complete -F _loupe loupe loupe-workbench
