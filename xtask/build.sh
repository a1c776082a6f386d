#!/usr/bin/env bash
# Builds programs of the workspace: the quick build into target/debug, or, if THRONG_RELEASE is set, the optimised one
# into target/release (docs/decisions/0061).
#
# usage: build.sh PROGRAM[,PROGRAM…] [OPTIONS OF CARGO]
#
# Cargo chooses the features of dependencies by the selected packages. The quick build selects all of them, whichever
# program is asked for, so that it shares every dependency with the tests.
set -euo pipefail
IFS=, read -ra programs <<<"$1"
shift

if [ -n "${THRONG_RELEASE:-}" ]; then
    # Only the shipped programs and those that are asked for, so that the features that tests need are not shipped.
    selection=(--release --package=throng-node --package=throng-loadgen)
    for program in "${programs[@]}"; do
        [ "$program" = throng ] || selection+=("--package=$program")
    done
else
    selection=(--workspace)
fi
exec bash "$(dirname "$0")/cargo.sh" build --locked "${selection[@]}" "${programs[@]/#/--bin=}" "$@"
