//! Pages of the people or groups that a text finds. Each request repeats the search, so a cursor is a place among its hits.

use throng_api_core::finding::Query;
use throng_database::{Found, Person, Store};
use throng_wire::Code;

use super::named;
use crate::limits::FOUND_MAX;
use crate::problem::Problem;

/// Returns the place at which a page begins.
pub(crate) fn offset(cursor: Option<&str>) -> Result<usize, Problem> {
    let offset = cursor.filter(|it| !it.is_empty()).map_or(Ok(0), str::parse::<u32>);
    offset.map(|offset| offset as usize).map_err(|_| Problem::not_a_cursor(Code::LIMIT))
}

/// Cuts a page from the hits that begin at `offset`. Returns it with the cursor of the next one.
pub(crate) fn page<T>(mut hits: impl Iterator<Item = T>, offset: usize) -> (Vec<T>, Option<String>) {
    let page = hits.by_ref().take(FOUND_MAX).collect();
    (page, hits.next().map(|_| (offset + FOUND_MAX).to_string()))
}

/// The answer to a text that is too short to be looked up.
pub(crate) fn nothing<T>() -> Found<T> {
    Found { hits: Vec::new(), is_complete: false }
}

/// The owner of exactly this name comes first, so that no one can push them out with similar ones.
pub(crate) async fn people(store: &Store, text: &str) -> Result<Found<Person>, Problem> {
    let Some(query) = Query::new(text) else { return Ok(nothing()) };
    let mut found = store.people_like(&query).await?;
    if let Some(owner) = named(store, text.trim().trim_start_matches('@')).await? {
        found.hits.retain(|person| person.user != owner.user);
        found.hits.insert(0, owner);
    }
    Ok(found)
}
