# The sidecar image. For build instructions, see README.md.
FROM docker.io/library/python:3.13-slim
# Disable buffering, so that print() output appears in the container log immediately.
ENV PYTHONUNBUFFERED=1
COPY requirements.txt /app/
RUN python3 -m pip install --no-cache-dir -r /app/requirements.txt
# Copy the whole project, except for the entries in .dockerignore.
COPY . /app/
WORKDIR /app
# The pod runs as a non-root user, and the copied files might be readable only by their owner.
RUN chmod -R a+rX /app
