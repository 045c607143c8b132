# podman build -t registry.example/team/odd-names:1 samples/sidecar
FROM docker.io/library/python:3.13-alpine
COPY detector.py /app/
# The pod does not run as root, and your files may be private.
RUN chmod -R a+rX /app
