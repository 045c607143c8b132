# Adds your stages and their dependencies to the worker image. For build instructions, see README.md.
ARG WORKER=hamstring-worker:@version@
FROM ${WORKER}
# The pod runs as a non-root user, so the files must be world-readable. The mode is 755 instead of 644 because some
# image builders also apply it to the directory.
COPY --chmod=755 target/stages.jar target/dependency/*.jar /opt/hamstring/jars/
