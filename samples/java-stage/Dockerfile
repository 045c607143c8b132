# Adds your stage and its dependencies to the worker image. For build instructions, see README.md in this directory.
ARG WORKER=hamstring-worker:0.9.0
FROM ${WORKER}
ARG JAR=target/java-stage.jar
# The pod runs as a non-root user, so the files must be world-readable. The mode is 755 instead of 644 because some
# image builders also apply it to the directory.
COPY --chmod=755 ${JAR} target/dependency/*.jar /opt/hamstring/jars/
