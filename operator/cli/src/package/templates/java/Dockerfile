# The worker's image with your stages and their libraries. README.md shows how to build it.
ARG WORKER=hamstring-worker:@version@
FROM ${WORKER}
# The pod does not run as root. Some builders also give this mode to the folder, so it is not 644.
COPY --chmod=755 target/stages.jar target/dependency/*.jar /opt/hamstring/jars/
