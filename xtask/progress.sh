# Lines of progress for long steps. The scripts that build source this file. Time counts from the start of the script.

# Seconds between two lines.
report_every=15

# duration SECONDS
duration() {
    if (($1 < 90)); then echo "$1 s"; else echo "$((($1 + 30) / 60)) min"; fi
}

# progress WHAT [END]: END is the second at which the step is expected to end.
progress() {
    local left=''
    if [ -n "${2:-}" ]; then
        if (($2 > SECONDS)); then left=", about $(duration $(($2 - SECONDS))) left"; else left=", almost done"; fi
    fi
    printf './x: %s (%s so far%s)\n' "$1" "$(duration $SECONDS)" "$left" >&2
}
