#!/bin/sh
# Stops one of several workers on this machine, and measures how fast the others take over.
# Builds what is missing or older than its sources first. All arguments go to the drill; see --help.
set -eu

module=operator/systemtest
. "$(dirname -- "$0")/launch.sh"

launch io.hamstring.e2e.drill.DrillMain "$@"
