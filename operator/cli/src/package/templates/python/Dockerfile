# The image of the sidecar. README.md shows how to build it.
FROM docker.io/library/python:3.13-alpine
COPY *.py /app/
# The pod does not run as root, and your files may be private.
RUN chmod -R a+rX /app
