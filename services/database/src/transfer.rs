//! Copies all tables out of a database and into an empty one, in one format for SQLite and PostgreSQL.
//!
//! ```text
//!   {"page":{"table":"accounts","columns":["user_id",…],"rows":[["84a4…",…],…]}}      one line for each page
//!   "end"
//! ```
//!
//! The columns are those that the database returns, so a new column needs no change here.

use std::io::{self, BufRead, Read};

use serde::{Deserialize, Serialize};
use sqlx::any::{AnyArguments, AnyRow};
use sqlx::query::Query;
use sqlx::{Any, AssertSqlSafe, Column, Row};

use crate::pool::{Transaction, reason};
use crate::{Claim, Database, Owner, Store};

/// All tables with their primary keys. A table comes after those that it refers to.
const TABLES: &[(&str, &[&str])] = &[
    (ACCOUNTS, &["user_id"]),
    (LOGINS, &["device"]),
    ("second_factors", &["user_id"]),
    ("preferences", &["tenant", "user_id", "name"]),
    ("name_parts", &["scope", "part", "id"]),
    ("listed_groups", &["channel"]),
    (INCOMING, &["user_id"]),
    ("outgoing_webhooks", &["id"]),
    ("webhook_cursors", &["webhook", "channel"]),
    ("backend_users", &["tenant", "user_id"]),
    ("channel_data", &["tenant", "channel", "name"]),
    ("provider_logouts", &["digest"]),
    (SCIM_TOKEN, &["id"]),
    ("scim_users", &["user_id"]),
    ("server_settings", &["name"]),
    (LINKS, &["code_hash"]),
    (MAILS, &["id"]),
    ("default_groups", &["channel"]),
    ("reports", &["id"]),
    ("admin_log", &["id"]),
    ("erasures", &["tenant", "user_id"]),
    ("erasure_channels", &["tenant", "user_id", "channel"]),
    ("retention_rules", &["tenant", "channel"]),
    ("grants", &["tenant", "user_id"]),
    ("retired_names", &["digest"]),
    ("imported_people", &["source"]),
    ("ledgers", &["location"]),
    ("ledger_queue", &["location", "entry"]),
    ("ownership", &["place"]),
    ("certificates", &["name"]),
];

const ACCOUNTS: &str = "accounts";
const INCOMING: &str = "incoming_webhooks";
const LINKS: &str = "links";
const LOGINS: &str = "logins";
const MAILS: &str = "mail_queue";
const SCIM_TOKEN: &str = "scim_token";

/// Rows of a page.
const PAGE_ROWS: usize = 500;

/// Rows that one statement inserts. SQLite's time grows with the square of the number of parameters.
const INSERT_ROWS: usize = 25;

/// Maximum size of a line: a page of rows of 64 KiB, four times the body of a request.
const LINE_MAX: u64 = PAGE_ROWS as u64 * (64 << 10);

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Line {
    Page(Page),
    End,
}

/// Some rows of one table.
#[derive(Debug, Serialize, Deserialize)]
pub struct Page {
    table: String,
    columns: Vec<String>,
    rows: Vec<Vec<Cell>>,
}

/// The tables have only texts and whole numbers, and no NULL.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(untagged)]
enum Cell {
    Number(i64),
    Text(String),
}

impl Page {
    /// Returns the line for a page, or the last line for `None`.
    pub fn line(page: Option<Self>) -> Vec<u8> {
        let line = page.map_or(Line::End, Line::Page);
        let mut line = serde_json::to_vec(&line).expect("texts and numbers always serialize");
        line.push(b'\n');
        line
    }

    /// Reads the next page; `None` after the last.
    ///
    /// # Errors
    /// The input cannot be read, is malformed, or ends before its last line.
    pub fn read(input: &mut impl BufRead) -> io::Result<Option<Self>> {
        let mut line = Vec::new();
        if input.take(LINE_MAX).read_until(b'\n', &mut line)? == 0 {
            return Err(io::Error::other("it is truncated"));
        }
        match serde_json::from_slice(&line)? {
            Line::Page(page) if page.is_valid() => Ok(Some(page)),
            Line::Page(_) => Err(io::Error::other("it has an unknown table or a malformed page")),
            Line::End => Ok(None),
        }
    }

    /// Returns the number of accounts on the page.
    pub fn accounts(&self) -> u64 {
        if self.table == ACCOUNTS { self.rows.len() as u64 } else { 0 }
    }

    /// Returns whether the page has logins, links or a token that lead to one, or mails with such links.
    pub fn has_logins(&self) -> bool {
        [LOGINS, LINKS, MAILS, SCIM_TOKEN].contains(&self.table.as_str())
    }

    /// Returns whether the page has incoming webhooks.
    pub fn has_incoming_webhooks(&self) -> bool {
        self.table == INCOMING
    }

    /// Whether the names can be part of a statement, and each row has all columns.
    fn is_valid(&self) -> bool {
        let is_name = |name: &String| name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
        TABLES.iter().any(|(table, _)| *table == self.table)
            && self.columns.iter().all(is_name)
            && (1..=PAGE_ROWS).contains(&self.rows.len())
            && self.rows.iter().all(|row| row.len() == self.columns.len())
    }
}

/// Reads all tables as they were at one moment. A node may use the database at the same time.
pub struct Export {
    /// `None` if the database has no tables yet.
    snapshot: Option<Transaction>,
    /// The tables that are not read to their end.
    tables: &'static [(&'static str, &'static [&'static str])],
    /// The key of the last row that was read from the first of these tables.
    after: Vec<Cell>,
}

impl Export {
    /// Begins to read a database.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn begin(database: &Database) -> io::Result<Self> {
        let snapshot = match Store::read(database).await.map_err(failed)? {
            Some(store) => Some(store.0.snapshot().await.map_err(failed)?),
            None => None,
        };
        Ok(Self { snapshot, tables: TABLES, after: Vec::new() })
    }

    /// Begins to read the database of a cluster.
    ///
    /// # Errors
    /// The database cannot be read, or is not the one of the claim.
    pub async fn begin_checked(database: &Database, claim: &Claim) -> io::Result<Self> {
        let mut export = Self::begin(database).await?;
        let owner = match &mut export.snapshot {
            Some(snapshot) => Owner::read(snapshot).await.map_err(failed)?,
            None => None,
        };
        claim.check(owner).map(|_| export).map_err(|unfit| io::Error::other(unfit.into_sentence()))
    }

    /// Returns the next page; `None` after the last. The accounts come first.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn next_page(&mut self) -> io::Result<Option<Page>> {
        while let (Some(snapshot), [(table, key), rest @ ..]) = (&mut self.snapshot, self.tables) {
            let order = key.join(", ");
            let filter = match self.after.is_empty() {
                true => String::new(),
                false => format!("WHERE ({order}) > {}", placeholders(0, key.len())),
            };
            let sql = format!("SELECT * FROM {table} {filter} ORDER BY {order} LIMIT {PAGE_ROWS}");
            let rows = statement(sql, self.after.drain(..)).fetch_all(&mut **snapshot).await;
            match rows.and_then(|rows| page_of(table, key, &rows)).map_err(failed)? {
                Some((page, last_key)) => {
                    self.after = last_key;
                    return Ok(Some(page));
                }
                None => self.tables = rest,
            }
        }
        Ok(None)
    }
}

/// Fills an empty database in one transaction. Nothing is stored before [`Import::commit`].
pub struct Import {
    store: Store,
    changes: Transaction,
}

impl Import {
    /// Creates the tables if necessary, and begins to fill them.
    ///
    /// # Errors
    /// The database cannot be opened, or has accounts.
    pub async fn begin(database: &Database) -> io::Result<Self> {
        let store = Store::new(database).ok_or_else(|| io::Error::other("there is no database"))?;
        store.migrate().await.map_err(failed)?;
        let mut changes = store.0.begin().await.map_err(failed)?;
        let account = sqlx::query("SELECT user_id FROM accounts LIMIT 1").fetch_optional(&mut *changes).await;
        match account.map_err(failed)? {
            Some(_) => Err(io::Error::other("the database has accounts already")),
            None => {
                // A gateway may have used the database before.
                sqlx::query("DELETE FROM certificates").execute(&mut *changes).await.map_err(failed)?;
                let mut import = Self { store, changes };
                import.disown().await.map(|()| import)
            }
        }
    }

    /// Gives the database another identity than that of its source. Call this after the last page.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn assign(&mut self, owner: &Owner) -> io::Result<()> {
        self.disown().await?;
        owner.write(&mut self.changes, false).await.map_err(failed)
    }

    async fn disown(&mut self) -> io::Result<()> {
        sqlx::query("DELETE FROM ownership").execute(&mut *self.changes).await.map(drop).map_err(failed)
    }

    /// Adds the rows of a page.
    ///
    /// # Errors
    /// The database cannot be written, or refuses a row.
    pub async fn add(&mut self, page: Page) -> io::Result<()> {
        let Page { table, columns, rows } = page;
        for rows in rows.chunks(INSERT_ROWS) {
            let values: Vec<_> =
                (0..rows.len()).map(|row| placeholders(row * columns.len(), columns.len())).collect();
            let sql = format!("INSERT INTO {table} ({}) VALUES {}", columns.join(", "), values.join(", "));
            let cells = rows.iter().flatten().cloned();
            statement(sql, cells).execute(&mut *self.changes).await.map_err(failed)?;
        }
        Ok(())
    }

    /// Stores all rows and closes the database.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn commit(self) -> io::Result<()> {
        self.changes.commit().await.map_err(failed)?;
        self.store.close().await;
        Ok(())
    }
}

fn failed(error: sqlx::Error) -> io::Error {
    io::Error::other(reason(&error))
}

/// Returns `($1, $2, …)` with `count` numbers, after those up to `before`.
fn placeholders(before: usize, count: usize) -> String {
    let numbers: Vec<_> = (before + 1..=before + count).map(|number| format!("${number}")).collect();
    format!("({})", numbers.join(", "))
}

/// The names in `sql` must be from [`TABLES`] or from a valid page.
fn statement(sql: String, cells: impl Iterator<Item = Cell>) -> Query<'static, Any, AnyArguments> {
    cells.fold(sqlx::query(AssertSqlSafe(sql)), |query, cell| match cell {
        Cell::Number(number) => query.bind(number),
        Cell::Text(text) => query.bind(text),
    })
}

/// Returns a page and the key of its last row; `None` without rows.
fn page_of(table: &str, key: &[&str], rows: &[AnyRow]) -> Result<Option<(Page, Vec<Cell>)>, sqlx::Error> {
    let Some(last) = rows.last() else { return Ok(None) };
    let cell = |row: &AnyRow, name: &str| {
        row.try_get(name).map(Cell::Text).or_else(|_| row.try_get(name).map(Cell::Number))
    };
    let columns: Vec<_> = last.columns().iter().map(|column| column.name().to_owned()).collect();
    let cells = |row| columns.iter().map(|name| cell(row, name)).collect();
    let rows = rows.iter().map(cells).collect::<Result<_, _>>()?;
    let last_key = key.iter().map(|name| cell(last, name)).collect::<Result<_, _>>()?;
    Ok(Some((Page { table: table.to_owned(), columns, rows }, last_key)))
}

#[cfg(test)]
mod tests {
    use super::*;

    async fn created(database: &Database) -> Store {
        let store = Store::new(database).expect("a database");
        store.migrate().await.expect("created");
        store
    }

    async fn texts(store: &Store, sql: String) -> Vec<String> {
        let rows = sqlx::query(AssertSqlSafe(sql)).fetch_all(&store.0).await.expect("a valid statement");
        rows.iter().map(|row| row.get(0)).collect()
    }

    async fn lines(mut export: Export) -> Vec<u8> {
        let mut lines = Vec::new();
        while let Some(page) = export.next_page().await.expect("readable") {
            lines.extend(Page::line(Some(page)));
        }
        [lines, Page::line(None)].concat()
    }

    #[tokio::test]
    async fn no_table_is_left_out_and_every_column_can_be_copied() {
        let dir = tempfile::tempdir().expect("a directory");
        let store = created(&Database::File(dir.path().join("db"))).await;
        let own = "type = 'table' AND name <> '_sqlx_migrations'";
        let tables = texts(&store, format!("SELECT name FROM sqlite_schema WHERE {own} ORDER BY name")).await;
        let mut listed: Vec<_> = TABLES.iter().map(|(table, _)| *table).collect();
        listed.sort_unstable();
        assert_eq!(tables, listed, "list every table in TABLES");
        for (table, key) in TABLES {
            let columns = format!("SELECT name FROM pragma_table_info('{table}') WHERE");
            assert_eq!(texts(&store, format!("{columns} pk > 0 ORDER BY pk")).await, *key, "{table}");
            let others =
                texts(&store, format!("{columns} type NOT IN ('TEXT', 'BIGINT') OR NOT \"notnull\"")).await;
            assert!(others.is_empty(), "a Cell cannot hold {others:?} of {table}");
        }
    }

    /// Fills a database with more than a page of accounts and of preferences.
    async fn filled(database: &Database) -> Store {
        let store = created(database).await;
        let accounts = "WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < 600) \
             INSERT INTO accounts (user_id, subject, name, display_name, password, created_ms) \
             SELECT 'u' || n, 's' || n, 'n' || n, 'Zoë \"''', '007', n + 5000000000 FROM numbers";
        let preferences = "INSERT INTO preferences (user_id, name, value) \
             SELECT user_id, kind, '1.50' FROM accounts, (SELECT 'a' AS kind UNION SELECT 'b' UNION SELECT 'c')";
        for sql in [accounts, preferences] {
            sqlx::query(sql).execute(&store.0).await.expect("inserted");
        }
        store
    }

    #[tokio::test]
    async fn a_copy_has_every_row_of_one_moment_and_needs_an_empty_database() {
        let dir = tempfile::tempdir().expect("a directory");
        let [source, target] = ["source", "target"].map(|name| Database::File(dir.path().join(name)));
        let store = filled(&source).await;
        let before = lines(Export::begin(&source).await.expect("readable")).await;
        let mut export = Export::begin(&source).await.expect("readable");
        let mut import = Import::begin(&target).await.expect("empty");
        let mut rows = 0;
        while let Some(page) = export.next_page().await.expect("readable") {
            sqlx::query("DELETE FROM preferences").execute(&store.0).await.expect("deleted");
            rows += page.rows.len();
            let page = Page::read(&mut &Page::line(Some(page))[..]).expect("valid");
            import.add(page.expect("a page")).await.expect("inserted");
        }
        import.commit().await.expect("stored");
        assert_eq!(rows, 4 * 600);
        assert!(lines(Export::begin(&target).await.expect("readable")).await == before);
        assert!(Import::begin(&target).await.is_err());
    }

    #[test]
    fn truncated_input_and_names_that_are_not_names_are_refused() {
        let page = |table: &str, column: &str, row: &str| {
            let line = format!(r#"{{"page":{{"table":"{table}","columns":["{column}"],"rows":[{row}]}}}}"#);
            Page::read(&mut line.as_bytes()).is_ok()
        };
        assert!(page("accounts", "name", "[1]"));
        assert!(!page("sqlite_schema", "name", "[1]") && !page("accounts", "name) --", "[1]"));
        assert!(!page("accounts", "name", "[1, 2]") && !page("accounts", "name", ""));
        assert!(Page::read(&mut &b""[..]).is_err());
    }
}
