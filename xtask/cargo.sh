#!/usr/bin/env bash
# Runs cargo, and replaces its list of crates with a line of progress every 15 s. A short run prints nothing but the
# compiler's messages. Standard output and the exit code are cargo's.
#
# usage: cargo.sh ARGUMENTS OF CARGO
set -euo pipefail
shopt -s extglob
source "$(dirname "$0")/progress.sh"

command=$1

# Cargo counts units, and the later ones are larger. So a build takes longer than the pace so far suggests: by this
# percentage at its beginning and near its end, as measured on two cores.
if [[ " $* " == *" --release "* ]]; then early=150 late=35; else early=70 late=15; fi

# So few units predict nothing.
few_units=10

# The second at which the run is expected to end, or empty if that is not known.
end=''

# estimate DONE TOTAL FRESH: sets `end`. FRESH units were up to date when this run began.
estimate() {
    local compiled=$(($1 - $3)) left=$(($2 - $1))
    local percent=$((100 + early - (early - late) * $1 ** 3 / $2 ** 3))
    ((compiled < few_units || left < few_units)) || end=$((SECONDS * (compiled + left) * percent / 100 / compiled))
}

# The second and the count of units at which the first test program began to compile.
tests_began='' tests_from=0

# estimate_tests DONE TOTAL: sets `end` for `cargo test`. A test program takes many times as long as a dependency, so only
# they predict the end. Cargo begins with the largest, and their times fall about evenly to zero.
estimate_tests() {
    local all=$(($2 - tests_from)) left=$(($2 - $1))
    [ -n "$tests_began" ] && ((all - left >= 3)) || return 0
    end=$((tests_began + (SECONDS - tests_began) * all * all / (all * all - left * left)))
}

report() {
    local line plain status done=0 total=0 fresh=0 fresh_until=0 names='' activity="starting cargo" next=$report_every
    while true; do
        status=0
        IFS= read -r -t 1 line || status=$?
        ((status == 0 || status > 128)) || return 0
        plain=${line//$'\e['*([0-9;])[mK]/}
        if ((status > 128)); then
            : # no line within a second
        elif [[ $plain =~ ^\ *Building\ \[.*\]\ ([0-9]+)/([0-9]+):?\ *(.*[^ ])? ]]; then
            ((total > 0)) || fresh_until=$((SECONDS + 2))
            done=${BASH_REMATCH[1]} total=${BASH_REMATCH[2]} names=${BASH_REMATCH[3]}
            [[ $tests_began || $names != *'(test)'* ]] || tests_began=$SECONDS tests_from=$done
        elif [[ $plain =~ ^\ +Download(ing|ed) ]]; then
            activity="downloading crates"
        elif [[ $plain =~ ^\ +Blocking ]]; then
            activity="waiting for another cargo"
        elif [[ ! $plain =~ ^\ +(Compiling|Checking|Finished|Executable|Updating|Fetch)\ |^\ +$ && ($plain || ! $line) ]]; then
            printf '%s\n' "$line" >&2
        fi
        # Cargo counts the units that are up to date within its first seconds.
        ((SECONDS > fresh_until)) || fresh=$done
        ((SECONDS >= next)) || continue
        next=$((SECONDS + report_every))
        if ((total == 0)); then
            progress "$activity"
        else
            if [ "$command" = test ]; then estimate_tests "$done" "$total"; else estimate "$done" "$total" "$fresh"; fi
            progress "compiling $names; $done of $total units are done" "$end"
        fi
    done
}

# With huge pages for its heap, rustc is a few percent faster.
export MALLOC_CONF=thp:always,metadata_thp:always
[ "$command" != test ] || export RUSTC_WRAPPER=${RUSTC_WRAPPER:-$(realpath "$(dirname "$0")/rustc.sh")}
export CARGO_TERM_PROGRESS_WHEN=always CARGO_TERM_PROGRESS_WIDTH=110
[ ! -t 2 ] || export CARGO_TERM_COLOR=always
# Cargo ends each state of its progress bar with a carriage return.
{ cargo "$@" 2>&1 >&3 3>&- | stdbuf -oL tr '\r' '\n' 3>&- | report 3>&-; } 3>&1
