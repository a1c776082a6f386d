#!/usr/bin/env bash
# Compiles the RocksDB sources of the crate `librocksdb-sys` into a static library.
#
# usage: rocksdb.sh CRATE_DIR ZSTD_CRATE_DIR OUT_DIR      leaves OUT_DIR/librocksdb.a
#
# Of the crate `zstd-sys` it needs only the headers. Cargo compiles and links the codec.
#
# The crate's build script compiles 342 files one by one, and each spends most of its time parsing the same headers.
# This script includes the files, in the crate's order, into a few large translation units, so each unit parses the
# headers once. Most of the remaining time is optimisation, which the script skips for code that a node does not run
# under load (docs/decisions/0061). Defines follow the crate's build script for Linux; the bindings come from the crate.
set -euo pipefail
source "$(dirname "$0")/progress.sh"
crate=$1 zstd=$2 out=$3 hot_units=3 cold_units=3
# The times that an optimised and an unoptimised unit take, relative to each other.
hot_work=3 cold_work=2

# Sources that only unused functions of the C interface need. The linker drops those functions; a program that calls
# one fails to link.
unused=(
    tools/ test_util/transaction db/repair table/sst_file_dumper
    'utilities/(agg_merge|backup|blob_db|cache_dump|checkpoint|copy_engine|debug|env_mirror|option_change)'
    'utilities/(fault_injection_(env|secondary)|persistent_cache|secondary_index|simulator_cache|sorted_run)'
    'utilities/transactions/(lock|optimistic|pessimistic|transaction_|write_)'
)

# Sources that are compiled without optimisation. Remove an entry before Throng uses its feature.
cold=(
    # Features that Throng does not use.
    utilities/ test_util/ trace_replay/ db/blob/ db/wide/ 'table/(adaptive|cuckoo|plain|external|sst_file)'
    'cache/(clock|charged|compressed|secondary|tiered)' 'memtable/(hash|vector|wbwi)' 'memory/(jemalloc|mem)'
    'db/compaction/(compaction_service|sst_)' 'db/db_impl/compacted'
    'db/db_impl/db_impl_(debug|experimental|follower|readonly|secondary)'
    'db/(experimental|external_sst|forward_iterator|import_|multi_scan|transaction_log|wal_)'
    'env/(env_chroot|env_encryption|file_system_tracer|fs_on_demand|fs_remap|mock)'
    'table/block_based/(multi_scan|hash_index)' 'util/(auto_tune|io_dispatcher|simple_mixed)'
    'monitoring/(histogram_windowing|in_memory|persistent|statistics)'
    # Code that runs when the database is opened, or once per flush or compaction.
    'options/(cf_|con|cus|db_|options)' logging/ db/db_impl/db_impl_open table/block_based/block_based_table_factory
    'db/(convenience|db_filesnapshot|db_info_dumper|event_helpers)' table/table_properties
    'file/(delete_scheduler|sst_file_manager|filename|file_util)' 'db/db_impl/db_impl_(compaction_flush|files)'
    'db/(error_handler|flush_job|internal_stats|log_reader|version_builder|version_edit)' db/compaction/compaction_picker
    'env/(env|file_system)\.cc' 'util/(ribbon_config|string_util)'
    # The calls of zstd, whose functions only pass on their arguments.
    util/compression
)

defines=(NDEBUG=1 HAVE_ALIGNED_NEW HAVE_UINT128_EXTENSION OS_LINUX ROCKSDB_PLATFORM_POSIX ROCKSDB_LIB_IO_POSIX
    ROCKSDB_SCHED_GETCPU_PRESENT ROCKSDB_AUXV_GETAUXVAL_PRESENT ROCKSDB_FALLOCATE_PRESENT ROCKSDB_RANGESYNC_PRESENT
    ZSTD=1)
flags=(-std=c++20 -pipe -fPIC -ffunction-sections -fdata-sections -w -include cstdint
    -I "$crate/rocksdb/include" -I "$crate/rocksdb" -I "$crate" -I "$zstd/zstd/lib" "${defines[@]/#/-D}")
flags+=(--param=ggc-min-heapsize=2000000) # GCC collects no garbage below 2 GB; Clang ignores this
case $(uname -m) in
    x86_64) flags+=(-msse4.2) ;; # hardware CRC-32C
    aarch64) flags+=(-march=armv8-a+crc+aes+crypto) ;;
esac

# Rust's own linker joins the units in a second, and GNU ld in 20 s. Do not use gold: it loses constructors.
linker=$(rustc --print target-libdir)/../bin/gcc-ld/ld.lld
[ -x "$linker" ] || linker=ld

# any_of PATTERN…: prints a regular expression for the paths that begin with one of the patterns.
any_of() {
    local IFS='|'
    echo "^($*)"
}

# write_units NAME COUNT: includes the sources on standard input into COUNT units of about the same size.
write_units() {
    xargs stat -c '%s %n' | awk -v units="$2" -v prefix="$out/units/$1" '
        { size[NR] = $1; name[NR] = $2; total += $1 }
        END {
            for (i = 1; i <= NR; i++) {
                unit = int(done * units / total); done += size[i]
                printf "#include \"%s\"\n", name[i] > sprintf("%s-%d.cc", prefix, unit + 1)
            }
        }'
}

# compile UNIT FLAG…: an object file gets its name when it is complete, so an interrupted build can keep those that exist.
compile() {
    local unit=$1 level=-O2
    shift
    [[ $unit == cold-* ]] && level=-O0
    [ -e "${unit%.cc}.o" ] || { c++ "$@" "$level" -c "$unit" -o "$unit.part" && mv "$unit.part" "${unit%.cc}.o"; }
}

# work_done: prints the work in the finished units, in the unit of `hot_work` and `cold_work`.
work_done() {
    echo $(($(find . -name 'hot-*.o' | wc -l) * hot_work + $(find . -name 'cold-*.o' | wc -l) * cold_work))
}

# report PID: prints the progress until that process ends. The time that is left follows from the units that are finished.
report() {
    local total=$((hot_units * hot_work + cold_units * cold_work)) kept finished end='' next=$report_every
    kept=$(work_done)
    finished=$kept
    while sleep 1 && [ -d "/proc/$1" ]; do
        if (($(work_done) > finished)); then
            finished=$(work_done)
            end=$((SECONDS * (total - kept) / (finished - kept)))
        fi
        ((SECONDS >= next)) || continue
        next=$((SECONDS + report_every))
        progress "compiling RocksDB, usually for 2 to 9 min; $((100 * finished / total)) % is done" "$end"
    done
}
export -f compile
export GLIBC_TUNABLES=glibc.malloc.hugetlb=1 # the compiler's heap uses huge pages

mkdir -p "$out/units"
cd "$crate/rocksdb"
# The crate has a generated build_version.cc next to the sources.
sources=$(grep -vxF util/build_version.cc ../rocksdb_lib_sources.txt; echo ../build_version.cc)
sources=$(grep -vE "$(any_of "${unused[@]}")" <<<"$sources")
grep -vE "$(any_of "${cold[@]}")" <<<"$sources" | write_units hot "$hot_units"
grep -E "$(any_of "${cold[@]}")" <<<"$sources" | write_units cold "$cold_units"

# A compiler needs up to 3 GiB for a unit.
jobs=$(awk -v cores="$(nproc)" '/^MemAvailable/ { n = int($2 / 3 / 2^20); print (n < 1 ? 1 : n < cores ? n : cores) }' /proc/meminfo)
cd "$out/units"
# A background job would ignore Ctrl-C, and go on compiling next to the next build.
printf '%s\n' hot-*.cc cold-*.cc |
    env --default-signal=INT nice -n 5 xargs -P "$jobs" -I{} bash -euc 'compile "$@"' compile {} "${flags[@]}" &
report $!
wait $!
# Many units contain the same inline functions and templates. The linker keeps the first copy, so the optimised units
# come first. In an archive of several objects, the order would depend on the program.
"$linker" -r hot-*.o cold-*.o -o rocksdb.o
ar crs "$out/librocksdb.a" rocksdb.o
