# The worker's image with your stage and its libraries. README.md in this folder shows how to build it.
ARG WORKER=hamstring-worker:0.5.0
FROM ${WORKER}
ARG JAR=target/java-stage.jar
# The pod does not run as root. Some builders also give this mode to the folder, so it is not 644.
COPY --chmod=755 ${JAR} target/dependency/*.jar /opt/hamstring/jars/
