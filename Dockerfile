# Quorate in a container, from a clone or from an unpacked archive.
# The default target, "quorate", runs a controller or a worker. The target "redis" stands in for Redis and Valkey.
ARG BASE=maven:3.10-eclipse-temurin-25
FROM ${BASE} AS build
RUN apt-get update && apt-get install -y --no-install-recommends busybox ca-certificates zip
COPY . /quorate
WORKDIR /quorate
ARG QUORATE_COMMIT
ARG AOT_CACHE=yes
RUN if [ -f pom.xml ]; then ./quorate --version && deploy/image cli/target/dist /image; else deploy/image . /image; fi

FROM build AS build-redis
RUN apt-get update && apt-get install -y --no-install-recommends redis-tools
RUN deploy/redis/layer /redis

# As in the official images, the entry point starts as root and then becomes user 999, and there is no health check.
FROM scratch AS redis
COPY --from=build /image /
COPY --from=build-redis /redis /

VOLUME /data
WORKDIR /data
# The option keeps the heap of a large machine below 32 GiB, which the AOT cache requires.
ENV PATH=/usr/local/bin:/opt/quorate/bin:/bin:/usr/bin \
    QUORATE_IMAGE=1 \
    QUORATE_JAVA_OPTS="-XX:+UseCompressedOops"
EXPOSE 6379

ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["redis-server"]

FROM scratch AS quorate
COPY --from=build /image /

# A named volume that is mounted here inherits this directory's owner.
VOLUME /app/data
WORKDIR /app
USER 10001:10001
ENV PATH=/opt/quorate/bin:/bin \
    QUORATE_IMAGE=1 \
    HOST=0.0.0.0 \
    DATA_DIR=/app/data \
    QUORATE_JAVA_OPTS="-XX:MaxRAMPercentage=50"

# BusyBox's TLS does not work with Quorate's. A node that requires TLS answers plaintext with 400, and is alive too.
HEALTHCHECK --interval=5s --timeout=2s --start-period=20s --retries=3 \
    CMD for port in "$PORT" "${CONTROLLERS#*"${ID:-c1}"@*:}" "${ADDRESS##*:}" 8000; do \
            port=${port%%[!0-9]*}; [ -z "$port" ] || break; \
        done; case $HOST in ::) host='[::1]' ;; *) host=127.0.0.1 ;; esac; \
        wget -Y off -S -qO /dev/null "http://$host:$port/livez" 2>&1 | grep -E '^ +HTTP/1.1 (200|400) ' || exit 1

ENTRYPOINT ["/opt/quorate/bin/quorate"]
CMD ["controller"]
