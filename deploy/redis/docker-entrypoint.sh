#!/bin/sh
# The entry point of the Redis image. It takes the commands that the official images of Redis and Valkey take.
set -eu

as_redis='/usr/bin/setpriv --reuid=redis --regid=redis --clear-groups --no-new-privs'

# give MODE FILE: makes the user redis the owner, unless it can already read (r), or read and write (rw), the file.
give() {
    if [ ! -L "$2" ] && ! $as_redis test -r "$2" -a "-${1#"${1%?}"}" "$2"; then
        { chown -h redis "$2" && chmod "u+$1X" "$2"; } || echo "$2 keeps its owner. Starting anyway, as user 999." >&2
    fi
}

# Release 0.6.0 has its lock in node.lock.
is_node() {
    [ -f "$1/.quorate/LOCK" ] || [ -f "$1/node.lock" ]
}

# As in Redis's image, a directory that also has other files is the user's, and keeps its owners.
give_data() {
    other=
    for file in ./* ./.[!.]* ./..?*; do
        if [ ! -L "$file" ] && { is_node "$file" || is_node "$file/node"; }; then
            find "$file" ! -user redis -exec chown -h redis {} + || echo "Files in $file keep their owner." >&2
        elif [ -e "$file" ] || [ -L "$file" ]; then
            case $file in
                *.rdb | *.rdb.* | *.aof | *.aof.* | ./appendonlydir* | ./redis-files-* | ./.*.member | ./lost+found) ;;
                *) other=$file ;;
            esac
        fi
    done
    if [ -z "$other" ]; then
        give rw .
        for file in ./*.rdb ./*.aof ./appendonlydir; do [ ! -e "$file" ] || give rw "$file"; done
        if [ ! -L appendonlydir ]; then
            for file in ./appendonlydir/*; do [ ! -e "$file" ] || give rw "$file"; done
        fi
    elif ! $as_redis test -w .; then
        echo "$PWD keeps its owner, because it has $other. User 999 cannot write a snapshot there." >&2
        # Unlike Redis, the node cannot run without a directory.
        if [ ! -e quorate ] && mkdir -m 700 quorate; then give rw ./quorate; fi
    fi
}

give_configuration() {
    if [ -f "$1" ] && [ "$(ls -A "$(dirname "$1")")" = "$(basename "$1")" ]; then
        give r "$(dirname "$1")"
        give r "$1"
    fi
}

# Redis Stack's image takes its configuration, which may include a password, from a file and a variable.
case "$*" in
    '' | redis-server | redis-stack-server*)
        [ $# = 0 ] || shift
        if [ $# = 0 ] && [ -f /redis-stack.conf ]; then set -- /redis-stack.conf; fi
        set -f
        # shellcheck disable=SC2086
        set -- redis-server "$@" ${REDIS_ARGS:-}
        set +f
        ;;
esac
case $1 in -* | *.conf) set -- redis-server "$@" ;; esac

case "${1##*/} ${2:-}" in
    'redis-server '* | 'valkey-server '* | 'quorate serve' | 'quorate redis-server')
        # A container without the capabilities to change its user stays root.
        if [ "$(id -u)" = 0 ] && [ -z "${SKIP_DROP_PRIVS:-}" ] && $as_redis true 2>/dev/null; then
            if [ -z "${SKIP_FIX_PERMS:-}" ]; then
                give_data
                give_configuration "${2:-}"
            fi
            no_capabilities='--inh-caps=-all --ambient-caps=-all --bounding-set=-all'
            # shellcheck disable=SC2086
            $as_redis $no_capabilities true 2>/dev/null || no_capabilities=
            # shellcheck disable=SC2086
            set -- $as_redis $no_capabilities "$@"
        fi
        ;;
esac

# Data files are private, unless the container was given a umask.
[ "$(umask)" != 0022 ] || umask 0077
exec "$@"
