//! Output to a pipe whose reader may exit early, as in `throng history … | head -1`.
//!
//! `println!` and `eprintln!` panic in this case. Here a command exits, like programs that SIGPIPE kills, whereas a
//! server continues. The signal itself stays ignored, because it would also kill a process that writes to a closed
//! socket.

use std::fmt::Arguments;
use std::io::{self, Write};

/// The exit code that shells report for a program killed by SIGPIPE: 128 + 13.
const KILLED_BY_SIGPIPE: i32 = 141;

/// Prints a line of a command's output. If standard output is closed, the process exits with code 141.
#[macro_export]
macro_rules! outln {
    ($($text:tt)*) => { $crate::print::or_end(format_args!("{}\n", format_args!($($text)*))) };
}

/// Does the same as [`outln!`] without a line break.
#[macro_export]
macro_rules! out {
    ($($text:tt)*) => { $crate::print::or_end(format_args!($($text)*)) };
}

/// Prints a line of a server's output. The server continues if standard output is closed.
#[macro_export]
macro_rules! noteln {
    ($($text:tt)*) => { $crate::print::if_read(&mut ::std::io::stdout(), format_args!($($text)*)) };
}

/// Prints a line to standard error. Does nothing if it is closed.
#[macro_export]
macro_rules! errln {
    ($($text:tt)*) => { $crate::print::if_read(&mut ::std::io::stderr(), format_args!($($text)*)) };
}

#[doc(hidden)]
pub fn or_end(text: Arguments<'_>) {
    match io::stdout().write_fmt(text) {
        Ok(()) => {}
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => std::process::exit(KILLED_BY_SIGPIPE),
        Err(error) => {
            errln!("cannot write to standard output: {error}");
            std::process::exit(1)
        }
    }
}

#[doc(hidden)]
pub fn if_read(stream: &mut dyn Write, text: Arguments<'_>) {
    // There is no other place to report that the stream is closed.
    let _closed = writeln!(stream, "{text}");
}
