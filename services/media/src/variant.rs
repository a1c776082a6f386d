//! The forms of a blob.

/// The forms in which a blob can be downloaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Variant {
    Original,
    Thumbnail,
    /// The thumbnail of the photo of a person or a group. Everyone who knows its id may see it.
    Portrait,
}

impl Variant {
    pub(crate) const ALL: [Self; 3] = [Self::Original, Self::Thumbnail, Self::Portrait];
}
