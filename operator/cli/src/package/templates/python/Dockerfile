# The image of the sidecar. README.md shows how to build it.
FROM docker.io/library/python:3.13-alpine
COPY --chmod=644 *.py /app/
