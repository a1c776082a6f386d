//! This program is never built. Its package exists for the dependencies in its manifest.

fn main() {}
