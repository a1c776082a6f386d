#!/usr/bin/env bash
# Lints a crate of the workspace where `cargo build` would compile it, and treats warnings as errors.
#
# `cargo clippy` cannot use the dependencies that a build has compiled, and spends half of its time on checking them again.
# Cargo keeps the output of a RUSTC_WORKSPACE_WRAPPER apart from that of the real build.
#
# usage: clippy.sh RUSTC ARGUMENTS
case " $* " in
    # Build scripts and macros must run, so they are compiled too.
    *" --crate-name build_script_"* | *" --crate-type proc-macro "*) exec clippy-driver "$@" -Dwarnings ;;
esac

arguments=()
for argument; do
    case $argument in
        --emit=*) argument=--emit=dep-info,metadata ;;
        *=*.rlib) argument=${argument%.rlib}.rmeta ;;
    esac
    arguments+=("$argument")
done
exec clippy-driver "${arguments[@]}" -Dwarnings
