# shellcheck shell=bash
# What .ci/release-images and .ci/release-test share: podman with a store of its own in the folder $work, and without a network.

architecture=$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')
export architecture
export CONTAINERS_STORAGE_CONF=${work:?}/storage.conf CONTAINERS_CONF=$work/containers.conf

# These settings also work in a container, without systemd, and without the right to raise limits.
cat >"$CONTAINERS_STORAGE_CONF" <<END
[storage]
driver = "vfs"
runroot = "$work/podman/run"
graphroot = "$work/podman/graph"
rootless_storage_path = "$work/podman/graph"
END
cat >"$CONTAINERS_CONF" <<END
[engine]
cgroup_manager = "cgroupfs"
events_logger = "file"
runtime = "runc"
[containers]
netns = "none"
default_ulimits = ["nofile=1024:1024", "nproc=4096:4096"]
END

# load_archive FILE: prints the name of the image.
load_archive() { podman load --quiet --input "$1" | sed 's/.*: //'; }

# load_image MODULE: prints the name of the module's image.
load_image() { load_archive "$1"/target/*-image.tar; }

# container [OPTION]... IMAGE [ARGUMENT]...: runs it as the pod security standard "restricted" requires.
container() {
  timeout 3m podman run --pull=never --read-only --cap-drop=ALL --security-opt=no-new-privileges --tmpfs=/tmp "$@"
}

remove_containers() {
  podman rm --all --force --depend --time=0 >/dev/null || true
  podman rmi --all --force >/dev/null || true
}
