//! Writes the sources in Kotlin, Swift and Python for the built library.

fn main() {
    uniffi::uniffi_bindgen_main();
}
