#!/usr/bin/env bash
# Runs rustc for cargo, and leaves the test programs of the quick build unoptimised (docs/decisions/0061).
#
# A profile can only optimise a package together with its tests, and optimising the tests takes longer than it saves.
# This needs bash: dash would drop cargo's variables that have a hyphen in their name.
#
# usage: rustc.sh RUSTC ARGUMENTS
case " $* " in
    *" opt-level=1 "*" --test "*) exec "$@" -Copt-level=0 ;;
    *) exec "$@" ;;
esac
