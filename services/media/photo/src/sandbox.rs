//! Confines the process, so that an exploited decoder can only compute, and use its three pipes.

use std::io;

use rustix::process::{Resource, Rlimit, getrlimit, nice, setrlimit};
use seccompiler::{
    BpfProgram, SeccompAction, SeccompCmpArgLen, SeccompCmpOp, SeccompCondition, SeccompFilter, SeccompRule,
};

use crate::limits::{ADDRESS_SPACE_BYTES, CPU_SECONDS, NICENESS};

/// The system calls for pipes, memory and the end of the process. All others fail with EPERM.
const ALLOWED: [libc::c_long; 17] = [
    libc::SYS_read,
    libc::SYS_write,
    libc::SYS_writev,
    libc::SYS_brk,
    libc::SYS_mmap,
    libc::SYS_mremap,
    libc::SYS_munmap,
    libc::SYS_mprotect,
    libc::SYS_madvise,
    libc::SYS_futex,
    libc::SYS_getrandom,
    libc::SYS_clock_gettime,
    libc::SYS_rt_sigaction,
    libc::SYS_rt_sigreturn,
    libc::SYS_sigaltstack,
    libc::SYS_exit,
    libc::SYS_exit_group,
];

/// Confines this process for good. Where the kernel or a container refuses seccomp, the limit of 0 descriptors still keeps it
/// from opening files and sockets.
pub(crate) fn enter() -> io::Result<()> {
    nice(NICENESS)?;
    let limits = [(Resource::As, ADDRESS_SPACE_BYTES), (Resource::Cpu, CPU_SECONDS)];
    for (resource, limit) in limits.into_iter().chain([Resource::Nofile, Resource::Core].map(|it| (it, 0))) {
        let limit = Some(getrlimit(resource).maximum.map_or(limit, |most| most.min(limit)));
        setrlimit(resource, Rlimit { current: limit, maximum: limit })?;
    }
    let _ = filter().and_then(|filter| seccompiler::apply_filter_all_threads(&filter));
    Ok(())
}

/// Whether the kernel lets this process filter its system calls. It tries that on a separate thread.
pub fn has_seccomp() -> bool {
    let trial = std::thread::spawn(|| filter().and_then(|filter| seccompiler::apply_filter(&filter)).is_ok());
    trial.join().unwrap_or(false)
}

fn filter() -> seccompiler::Result<BpfProgram> {
    let rules =
        ALLOWED.into_iter().map(|call| Ok((call, rules_of(call)?))).collect::<seccompiler::Result<_>>()?;
    let refusal = SeccompAction::Errno(libc::EPERM.cast_unsigned());
    Ok(SeccompFilter::new(rules, refusal, SeccompAction::Allow, std::env::consts::ARCH.try_into()?)?
        .try_into()?)
}

/// Whatever has started the server may have left further descriptors open, so only the first three can be used.
fn rules_of(call: libc::c_long) -> seccompiler::Result<Vec<SeccompRule>> {
    const ANONYMOUS: u64 = libc::MAP_ANONYMOUS as u64;
    let (argument, comparison, value) = match call {
        libc::SYS_read | libc::SYS_write | libc::SYS_writev => (0, SeccompCmpOp::Le, 2),
        libc::SYS_mmap => (3, SeccompCmpOp::MaskedEq(ANONYMOUS), ANONYMOUS),
        _ => return Ok(Vec::new()),
    };
    Ok(vec![SeccompRule::new(vec![SeccompCondition::new(
        argument,
        SeccompCmpArgLen::Dword,
        comparison,
        value,
    )?])?])
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::net::UdpSocket;

    use rustix::process::{getpid, test_kill_process};

    use super::*;

    #[test]
    fn the_filter_refuses_files_sockets_and_signals() {
        let process = getpid();
        let inherited = std::sync::Arc::new(fs::File::open("/dev/null").expect("it exists"));
        let shared = std::sync::Arc::clone(&inherited);
        let confined = std::thread::spawn(move || {
            seccompiler::apply_filter(&filter().expect("a known architecture"))
                .expect("the kernel has seccomp");
            [
                io::read_to_string(shared).map(drop),
                fs::read("/dev/null").map(drop),
                fs::remove_file("/no/such/file"),
                fs::rename("/no/such/file", "/no/other/file"),
                UdpSocket::bind("127.0.0.1:0").map(drop),
                test_kill_process(process).map_err(io::Error::from),
            ]
        });
        let errors = confined.join().expect("no panic").map(|result| result.err()?.raw_os_error());
        assert_eq!(errors, [Some(libc::EPERM); 6]);
    }
}
