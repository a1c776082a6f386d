//! Standard output of a scenario before its files are written.
//!
//! The macros of `throng_runtime` end the process if standard output is closed or full. That would lose the run, for
//! example when Ctrl-C also ends a `tee` that reads the output. These ignore the error; the final summary reports it.

macro_rules! out {
    ($($text:tt)*) => { $crate::print::write(format_args!($($text)*)) };
}

macro_rules! outln {
    ($($text:tt)*) => { $crate::print::write(format_args!("{}\n", format_args!($($text)*))) };
}

pub(crate) use {out, outln};

pub(crate) fn write(text: std::fmt::Arguments<'_>) {
    let _ = std::io::Write::write_fmt(&mut std::io::stdout(), text);
}
