# what: The program behind `loupe serve --` starts as it would from the shell. Here: SIGPIPE ends it.
# source: POSIX, exec (ignored signals stay ignored) and posix_spawnattr_setsigdefault; the same line without loupe.
# shellcheck disable=SC2016
line='yes | head -n 1 >/dev/null; echo "${PIPESTATUS[0]}"'
plain() { "$PYTHON" -c 'import subprocess, sys; subprocess.run(sys.argv[1:])' "$@"; }
alone=$(plain bash -c "$line" 2>&1)
served=$(plain loupe serve -- bash -c "$line" 2>&1 | tail -n 1)
[ "$alone" = "$served" ] || { echo "yes ends with $alone alone, and with $served behind loupe"; exit 1; }
