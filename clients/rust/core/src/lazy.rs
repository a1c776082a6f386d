//! State that an idle client does not need.
//!
//! A load generator holds a million clients, each within 1 KB. An empty queue or map takes 24 to 32 bytes, and a client
//! has more than a dozen of them.

/// A value that takes 8 bytes until it is needed. An absent value is equivalent to `T::default()`.
#[derive(Debug, Default)]
pub(crate) struct Lazy<T>(Option<Box<T>>);

impl<T: Default> Lazy<T> {
    pub(crate) fn get(&self) -> Option<&T> {
        self.0.as_deref()
    }

    pub(crate) fn get_mut(&mut self) -> Option<&mut T> {
        self.0.as_deref_mut()
    }

    /// Returns the value, and allocates it first if it is absent.
    pub(crate) fn make(&mut self) -> &mut T {
        self.0.get_or_insert_default()
    }

    /// Removes the value and frees its allocation.
    pub(crate) fn take(&mut self) -> Option<T> {
        self.0.take().map(|value| *value)
    }
}
