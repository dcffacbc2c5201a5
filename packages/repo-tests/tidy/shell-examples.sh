# What the lines of the pages find: the built commands of this checkout, a server on a free port of this machine, and a person who
# types a password where one is asked for.
exec 2>&1 </dev/null
set -o pipefail
failed=0
trap 'failed=$?' ERR
server=
port=
trap '[[ -z $server ]] || kill "$server"' EXIT

# Ends what a step has printed, also where it has no line end, with the exit code of what has failed in it.
mark() {
  printf '\n<%s>\n' "$failed"
  failed=0
}

run() {
  local program=$1
  shift
  "$NODE" --conditions=built "$ROOT/apps/$program/dist/bin.js" "$@"
}

htkvctl() {
  case "$1 $2" in
    'user add') run htkvctl "$@" <<<'correct horse battery staple' ;;
    *) run htkvctl "$@" ;;
  esac
}

# Pages show the header with the token once, and say that every request takes it from then on. What goes on for ever is ended
# after a while, as with Ctrl-C.
curl() {
  local status=0
  command curl -sS --max-time 3 ${TOKEN:+-H "Authorization: Bearer $TOKEN"} "${@//localhost:8080/127.0.0.1:$port}" \
    2>curl.error || status=$?
  [[ $1 == -N && $status == 28 ]] && return
  cat curl.error
  return $status
}

# A gate installs the package.
npm() { :; }

# `npx -y pnpm@12 SCRIPT`, or a program of the installed package. Other scripts than these are gates of their own, or too long; a test
# knows that they exist.
npx() {
  local script=$1
  shift
  if [[ $script == -y ]]; then
    script=$2
    shift 2
  fi
  case $script in
    htkvctl) htkvctl "$@" ;;
    exec) "$NODE" --disable-warning=ExperimentalWarning --conditions=built "$ROOT/$2" ;;
    serve | htkv-server)
      # As with Ctrl-C.
      if [[ -n $server ]]; then kill "$server" 2>/dev/null; wait "$server"; fi
      server= && rm -f server.out
      if [[ $1 == init ]]; then run htkv-server "$@"; return; fi
      HTTP_HOST=127.0.0.1 HTTP_PORT=0 LOG_LEVEL=error \
        "$NODE" --conditions=built "$ROOT/apps/htkv-server/dist/bin.js" "$@" >server.out 2>&1 &
      server=$!
      until grep -qs " is served at " server.out; do kill -0 "$server" || return; sleep 0.1; done
      port=$(sed -n 's/.*:\([0-9]*\)$/\1/p' server.out)
      cat server.out
      ;;
  esac
}
