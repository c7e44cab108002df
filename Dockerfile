# Quorate in a container, from a clone or from an unpacked archive.
ARG BASE=maven:3-eclipse-temurin-25
FROM ${BASE} AS build
RUN apt-get update && apt-get install -y --no-install-recommends busybox ca-certificates zip
COPY . /quorate
WORKDIR /quorate
ARG QUORATE_COMMIT
RUN if [ -f pom.xml ]; then ./quorate --version && deploy/image cli/target/dist /image; else deploy/image . /image; fi
# The cache only fits heaps on the same side of 32 GiB, so the build machine's memory must not decide.
ARG AOT_CACHE=no
RUN case $AOT_CACHE in yes) /image/opt/quorate/bin/rehearse -Xmx2g ;; no) ;; *) echo "AOT_CACHE must be yes or no." && exit 2 ;; esac

FROM scratch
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
        done; wget -Y off -S -qO /dev/null "http://127.0.0.1:$port/livez" 2>&1 | grep -E '^ +HTTP/1.1 (200|400) ' || exit 1

ENTRYPOINT ["/opt/quorate/bin/quorate"]
CMD ["controller"]
