# shellcheck shell=bash
# Pins the linters for shell, Python and JavaScript, so that every machine reports the same findings. Source it in the project root.

linter_packages=(python=3.12 mypy=1.20.0 pyflakes=3.4.0 shellcheck=0.11.0)
linters=$PWD/target/linters$(printf -- '-%s' "${linter_packages[@]#*=}")

require_micromamba() {
  command -v micromamba >/dev/null || { echo "install micromamba, which is required to install the linters" >&2 && exit 1; }
}

install_linters() {
  [ ! -e "$linters/installed" ] || return 0
  require_micromamba
  rm -rf "$linters"
  micromamba create -y -q --no-pyc -p "$linters" -c conda-forge --override-channels "${linter_packages[@]}"
  touch "$linters/installed"
}

# checks/package-lock.json pins ESLint and its dependencies, which require a newer Node.js than some distributions have.
node_version=26.10.0
eslint=$PWD/target/eslint-$node_version-$(cksum <.ci/checks/package-lock.json | cut -d' ' -f1)

install_eslint() {
  [ ! -e "$eslint/installed" ] || return 0
  require_micromamba
  rm -rf "$eslint"
  micromamba create -y -q -p "$eslint/node" -c conda-forge --override-channels "nodejs=$node_version"
  cp .ci/checks/package{,-lock}.json "$eslint"
  (cd "$eslint" && PATH=$eslint/node/bin:$PATH npm ci --ignore-scripts --no-audit --no-fund --no-update-notifier)
  touch "$eslint/installed"
}
