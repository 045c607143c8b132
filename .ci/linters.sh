# shellcheck shell=bash
# Pins the linters for shell and Python, so that every machine reports the same findings. Source it in the project root.

linter_packages=(python=3.12 mypy=1.20.0 pyflakes=3.4.0 shellcheck=0.11.0)
linters=$PWD/target/linters$(printf -- '-%s' "${linter_packages[@]#*=}")

install_linters() {
  [ ! -e "$linters/installed" ] || return 0
  command -v micromamba >/dev/null || { echo "install micromamba, which is required to install the linters" >&2 && exit 1; }
  rm -rf "$linters"
  micromamba create -y -q --no-pyc -p "$linters" -c conda-forge --override-channels "${linter_packages[@]}"
  touch "$linters/installed"
}
