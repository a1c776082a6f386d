//! The database of a restored cluster.

use std::io::{BufRead, BufReader, Read};
use std::path::Path;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, bail, ensure};
use throng_database::transfer::{Import, Page};
use throng_database::{Claim, Database, LedgerAction, LedgerEntry, Owner, Right, Store};
use throng_ops::restore::{Accounts, Plan};
use throng_wire::ClusterId;

use super::history;

/// After this time, a connection that has ended no longer counts as a user of the database.
const SESSION_END: Duration = Duration::from_secs(4);

/// Tries the database before the shards, which may take hours.
pub(super) async fn check(database: &Database, plan: &Plan) -> Result<()> {
    match (&plan.choices.accounts, database) {
        (Accounts::None | Accounts::Later, _) => {}
        (_, Database::None(_)) => {
            bail!("it has no database for the accounts; give all nodes accounts.database")
        }
        (Accounts::Fill, _) => {
            let advice = "the accounts need an empty database, or --adopt-database if the old cluster is stopped for good";
            begin_import(database).await.context(advice)?;
        }
        (Accounts::Adopt(old), _) => {
            let owner =
                Owner::of(database).await?.context("the database is empty; leave out --adopt-database")?;
            let found = owner.history.cluster;
            let is_related = found.to_string() == *old || found == ClusterId(plan.cluster);
            ensure!(
                is_related,
                "the database belongs to cluster {found}, but the backup is of cluster {old}; if an earlier restore has taken it, give the new cluster the id {found}"
            );
            // The first answer may be about the connection of the lines above.
            if Owner::is_running(database).await? {
                tokio::time::sleep(SESSION_END).await;
                ensure!(
                    !Owner::is_running(database).await?,
                    "{} still uses the database, and would lose its accounts; stop all its nodes and gateways, or use an empty database",
                    owner.history
                );
            }
        }
    }
    Ok(())
}

/// Gives the database to the new cluster, in one transaction. `dir` becomes the data directory.
pub(super) async fn commit(database: &Database, plan: &Plan, dir: &Path, pages: impl Read) -> Result<()> {
    match plan.choices.accounts {
        Accounts::None | Accounts::Later => Ok(()),
        Accounts::Adopt(_) => {
            // The old cluster may have been started again while the shards were copied.
            if Owner::of(database).await?.is_none_or(|owner| owner.history != history(plan)) {
                check(database, plan).await?;
            }
            let claim = Claim::load(history(plan), dir, Right::Adopt)?;
            claim.settle(database).await.map_err(|unfit| anyhow!(unfit.into_sentence()))
        }
        Accounts::Fill => fill(database, plan, BufReader::new(pages)).await,
    }
}

/// Begins the erasures of a ledger in the database that [`commit`] has given to the new cluster.
pub(super) async fn erase(database: &Database, plan: &Plan, entries: impl Read) -> Result<()> {
    let has_database = matches!(plan.choices.accounts, Accounts::Fill | Accounts::Adopt(_));
    let Some(store) = Store::new(database).filter(|_| has_database) else { return Ok(()) };
    for line in BufReader::new(entries).lines() {
        let Some(LedgerAction::Erase { of, is_own }) = LedgerEntry::parse(&line?).map(|entry| entry.action)
        else {
            bail!("an entry is not an erasure");
        };
        store.repeat_erasure(of, is_own, history(plan).epoch).await?;
    }
    store.close().await;
    Ok(())
}

async fn fill(database: &Database, plan: &Plan, mut pages: BufReader<impl Read>) -> Result<()> {
    if Owner::of(database).await?.is_some_and(|owner| owner.history == history(plan)) {
        return Ok(()); // the command was interrupted after this step
    }
    let mut import = begin_import(database).await?;
    while let Some(page) = Page::read(&mut pages)? {
        let ends = page.has_logins() || (page.has_incoming_webhooks() && !plan.choices.keeps_webhooks);
        if plan.choices.keeps_logins || !ends {
            import.add(page).await?;
        }
    }
    import.assign(&Owner::new(history(plan))?).await?;
    Ok(import.commit().await?)
}

/// A cluster whose users all have tokens of a backend needs its database without having any account in it.
async fn begin_import(database: &Database) -> Result<Import> {
    let owner = Owner::of(database).await?;
    let import = Import::begin(database).await?;
    owner.map_or(Ok(import), |owner| bail!("the database belongs to {}", owner.history))
}
