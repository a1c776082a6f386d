//! The parts of a message that are not code.

/// Returns the parts of a text outside code. A backtick without a partner, as in "can`t", begins none.
pub(crate) fn prose(text: &str) -> impl Iterator<Item = &str> {
    text.split("```").step_by(2).flat_map(|part| outside(part, "``")).flat_map(|part| outside(part, "`"))
}

fn outside<'a>(text: &'a str, mark: &'static str) -> impl Iterator<Item = &'a str> {
    let unpaired = text.rsplit_once(mark).filter(|_| text.matches(mark).count() % 2 == 1);
    text.split(mark).step_by(2).chain(unpaired.map(|(_, after)| after))
}
