//! Socket options that rustix does not offer.

use std::io;
use std::os::fd::{AsRawFd, BorrowedFd};

/// An option whose value is a C `int`.
#[derive(Clone, Copy, Debug)]
pub(crate) enum IntOption {
    /// `IP_BIND_ADDRESS_NO_PORT`: bind selects only the address, and connect selects the port. Without it the kernel
    /// has to find a port that is free for every destination, and loopback connects dropped from 74,000 to 2,500 per
    /// second.
    BindAddressNoPort,
    /// `TCP_NOTSENT_LOWAT`: see [`crate::limits::NOTSENT_LOWAT_BYTES`].
    NotsentLowat,
    /// `UDP_GRO`: the kernel may coalesce datagrams from one sender.
    JoinDatagrams,
}

/// Sets an integer option of a socket.
pub(crate) fn set_int(socket: BorrowedFd<'_>, option: IntOption, value: i32) -> io::Result<()> {
    let (level, name) = match option {
        IntOption::BindAddressNoPort => (libc::IPPROTO_IP, libc::IP_BIND_ADDRESS_NO_PORT),
        IntOption::NotsentLowat => (libc::IPPROTO_TCP, libc::TCP_NOTSENT_LOWAT),
        IntOption::JoinDatagrams => (libc::SOL_UDP, libc::UDP_GRO),
    };
    let value: libc::c_int = value;
    // SAFETY: a `c_int` contains no pointer.
    #[expect(unsafe_code, reason = "rustix 1.1 has none of these options")]
    unsafe {
        set(socket, level, name, &value)
    }
}

/// Attaches a program that selects a socket for each packet, among those that share the port
/// (`SO_ATTACH_REUSEPORT_CBPF`, Linux 4.5). The program gets the packet from its payload on and returns the index of a
/// socket, in the order in which they were bound.
pub(crate) fn choose_by(socket: BorrowedFd<'_>, program: &mut [libc::sock_filter]) -> io::Result<()> {
    let len = u16::try_from(program.len()).map_err(io::Error::other)?;
    let program = libc::sock_fprog { len, filter: program.as_mut_ptr() };
    // SAFETY: `filter` points to `len` instructions that stay borrowed until the call returns; the kernel copies them.
    #[expect(unsafe_code, reason = "rustix 1.1 has no such option")]
    unsafe {
        set(socket, libc::SOL_SOCKET, libc::SO_ATTACH_REUSEPORT_CBPF, &program)
    }
}

/// # Safety
/// `T` must be the C type of the option's value, and pointers in it must be valid until the call returns.
#[expect(unsafe_code, reason = "rustix does not wrap this system call")]
unsafe fn set<T>(socket: BorrowedFd<'_>, level: i32, name: i32, value: &T) -> io::Result<()> {
    // SAFETY: the descriptor is open for the lifetime of `socket`. The pointer refers to a live `T` and the length is
    // its size. The kernel only reads that many bytes and keeps no pointer. The caller guarantees that pointers in `T`
    // are valid.
    let result = unsafe {
        let value = std::ptr::from_ref(value).cast();
        libc::setsockopt(socket.as_raw_fd(), level, name, value, size_of::<T>() as libc::socklen_t)
    };
    if result == 0 { Ok(()) } else { Err(io::Error::last_os_error()) }
}
