//! Which link of a message gets a preview, and what its page says about itself.

mod link;
mod page;

pub use link::{Link, first_link, is_same_server};
pub use page::{Page, is_page};
