# podman build -t registry.example/team/odd-names:1 samples/sidecar
FROM docker.io/library/python:3.13-alpine
COPY detector.py /app/
# The pod runs as a non-root user, and the copied files might be readable only by their owner.
RUN chmod -R a+rX /app
