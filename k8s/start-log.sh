#!/bin/sh
# Starts a log server. Kubernetes and Compose insert the passwords into the variables of nats.conf verbatim,
# so this escapes them first: NATS would reject a password with a character such as / or ", and print it.
set -eu

# Prints each byte of the double-quoted string $2 in hexadecimal, prefixed with $1.
escape() {
  text=${2#\"}
  for byte in $(printf %s "${text%\"}" | od -An -v -tx1); do printf %s "$1$byte"; done
}

login="\"nats://route:$(escape % "$ROUTE_PASSWORD")"
ROUTE_0="$login@${ROUTE_0##*@}"
ROUTE_1="$login@${ROUTE_1##*@}"
ROUTE_2="$login@${ROUTE_2##*@}"
ROUTE_PASSWORD="\"$(escape '\x' "$ROUTE_PASSWORD")\""
LOG_PASSWORD="\"$(escape '\x' "$LOG_PASSWORD")\""
exec nats-server "$@"
