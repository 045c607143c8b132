# The worker's image with your stages and their libraries. README.md shows how to build it.
ARG WORKER=hamstring-worker:@version@
FROM ${WORKER}
COPY --chmod=644 target/stages.jar target/dependency/*.jar /opt/hamstring/jars/
