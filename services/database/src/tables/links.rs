//! Secret links. Only the hash of a code is stored.

use std::time::Duration;

use sqlx::Row;
use sqlx::any::{Any, AnyArguments, AnyRow};
use sqlx::query::Query;
use throng_api_core::Address;
use throng_wire::{DeviceId, UserId};

use super::ServerRole;
use super::addresses::address_in;
use super::parameters::sql;
use crate::limits::{EARLIER_MAILED_LINKS, LINKS_MAX};
use crate::pool::Transaction;
use crate::{Store, confirmed_now, now, number, parsed};

/// The action that a secret link allows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    Invitation,
    /// An invitation that ends as soon as the server has an admin.
    FirstAdmin,
    Reset,
    Export,
    /// An export without chats, which an admin must not read.
    AccountExport,
    /// Lets an existing account log in through the OpenID provider from then on.
    Provider,
    /// Confirms the address to which it was mailed.
    Address,
}

/// A secret link, with the hash of its code.
#[derive(Clone, Debug)]
pub struct Link {
    /// Empty if the link of a group serves as an invitation. That link is signed, and not stored.
    pub hash: String,
    pub purpose: Purpose,
    /// Nil for the operator.
    pub creator: UserId,
    /// The device with whose login the link ends. A link that was made without the password has one.
    pub login: Option<DeviceId>,
    /// Nil in an invitation.
    pub user: UserId,
    pub role: ServerRole,
    /// Makes the new account a guest until this time. Only the link of a group has it.
    pub guest_until_ms: Option<u64>,
    pub note: String,
    /// The address to which it was mailed. A link into an account ends when the account gets another one.
    pub address: Option<Address>,
    pub uses: u64,
    pub uses_max: u64,
    pub expires_ms: u64,
}

impl Link {
    /// A link for one use. It gets its code when it is stored.
    pub fn new(purpose: Purpose, creator: UserId, user: UserId, life: Duration) -> Self {
        let (hash, note, role, address) = Default::default();
        let expires_ms = now() as u64 + life.as_millis() as u64;
        Self {
            hash,
            purpose,
            creator,
            login: None,
            user,
            role,
            guest_until_ms: None,
            note,
            address,
            uses: 0,
            uses_max: 1,
            expires_ms,
        }
    }
}

/// A statement about the links that are valid at the time `$1`.
macro_rules! of_valid {
    (SELECT, $rest:literal) => {
        of_valid!(
            "SELECT code_hash, purpose, creator, user_id, role, note, uses, uses_max, expires_ms, login, address FROM links",
            $rest
        )
    };
    ($start:literal, $rest:literal) => {
        concat!(
            $start,
            " WHERE expires_ms > $1 AND uses < uses_max AND (purpose <> 1 OR NOT EXISTS \
             (SELECT 1 FROM accounts WHERE accounts.role > 0 AND accounts.role = 2)) AND (login = '' OR EXISTS \
             (SELECT 1 FROM logins WHERE device = links.login AND logins.expires_ms > $1)) \
             AND (address = '' OR purpose NOT IN (2, 5) OR EXISTS (SELECT 1 FROM accounts \
             WHERE accounts.user_id = links.user_id AND accounts.address = links.address)) AND ",
            $rest
        )
    };
}

impl Store {
    /// Replaces the link that an account has for the same purpose. Links into an account that went to the same address stay
    /// until one is used, because mails arrive late and people open the first. Returns `false` if there are too many for that
    /// purpose, or if the creator was disabled or has lost the role meanwhile.
    pub async fn add_link(&self, link: &Link) -> Result<bool, sqlx::Error> {
        let mut changes = self.0.begin().await?;
        let purpose = link.purpose as i64;
        let lock = "UPDATE accounts SET role = role WHERE user_id = $1 AND disabled_ms = 0 AND (role = 2 OR user_id = $2)";
        if sql!(lock, link.creator, link.user).execute(&mut *changes).await?.rows_affected() == 0
            && link.creator != UserId::NIL
        {
            return Ok(false);
        }
        let old = "DELETE FROM links WHERE expires_ms <= $1 OR uses >= uses_max \
                   OR (login <> '' AND NOT EXISTS (SELECT 1 FROM logins WHERE device = links.login)) \
                   OR (purpose > 1 AND purpose = $2 AND user_id = $3 AND code_hash NOT IN \
                   (SELECT code_hash FROM links WHERE purpose = $2 AND purpose IN (2, 5) AND user_id = $3 \
                   AND address <> '' AND address = $4 ORDER BY expires_ms DESC LIMIT $5))";
        let address = link.address.as_ref().map_or("", Address::as_str);
        sql!(old, confirmed_now(), purpose, link.user, address, EARLIER_MAILED_LINKS)
            .execute(&mut *changes)
            .await?;
        let new = "INSERT INTO links (code_hash, purpose, creator, user_id, role, note, uses, uses_max, expires_ms, login, address) \
                   SELECT $1, $2, $3, $4, $5, $6, 0, $7, $8, $10, $11 WHERE ($2 > 1 AND $11 <> '') \
                   OR (SELECT COUNT(*) FROM links WHERE purpose = $2 AND (purpose <= 1 OR address = '')) < $9";
        let Link { hash, creator, user, role, note, uses_max, expires_ms, .. } = link.clone();
        let login = link.login.map(|device| device.to_string()).unwrap_or_default();
        let added = sql!(
            new,
            hash,
            purpose,
            creator,
            user,
            role as i64,
            note,
            uses_max,
            expires_ms,
            LINKS_MAX,
            login,
            address
        );
        let is_added = added.execute(&mut *changes).await?.rows_affected() == 1;
        changes.commit().await.map(|()| is_added)
    }

    /// Returns a link, unless it is used up or has expired.
    pub async fn link(&self, hash: &str) -> Result<Option<Link>, sqlx::Error> {
        let row = sql!(of_valid!(SELECT, "code_hash = $2"), now(), hash).fetch_optional(&self.0).await?;
        row.as_ref().map(link).transpose()
    }

    /// Returns the valid link that an account has for a purpose.
    pub async fn link_of(&self, user: UserId, purpose: Purpose) -> Result<Option<Link>, sqlx::Error> {
        let row = sql!(of_valid!(SELECT, "user_id = $2 AND purpose = $3"), now(), user, purpose as i64);
        row.fetch_optional(&self.0).await?.as_ref().map(link).transpose()
    }

    /// Counts a use. Returns `false` if the link has ended since it was read.
    pub async fn redeem_link(&self, link: &Link) -> Result<bool, sqlx::Error> {
        let mut changes = self.0.begin().await?;
        let is_valid = redeem(&mut changes, link).await?;
        changes.commit().await.map(|()| is_valid)
    }

    /// Returns the valid invitations, in the order in which they expire.
    pub async fn invitations(&self) -> Result<Vec<Link>, sqlx::Error> {
        let rows = sql!(of_valid!(SELECT, "purpose <= 1 ORDER BY expires_ms"), now());
        rows.fetch_all(&self.0).await?.iter().map(link).collect()
    }

    /// Deletes the link whose code has this hash.
    pub async fn delete_link(&self, hash: &str) -> Result<(), sqlx::Error> {
        sql!("DELETE FROM links WHERE code_hash = $1", hash).execute(&self.0).await.map(drop)
    }
}

/// Counts a use. Returns `false` if the link has ended since it was read.
pub(super) async fn redeem(changes: &mut Transaction, link: &Link) -> Result<bool, sqlx::Error> {
    let used = sql!(of_valid!("UPDATE links SET uses = uses + 1", "code_hash = $2"), now(), link.hash);
    Ok(used.execute(&mut **changes).await?.rows_affected() == 1)
}

/// Ends the links to an account, and those that it has made. An intruder may have kept them.
pub(super) fn end_all(user: UserId) -> Query<'static, Any, AnyArguments> {
    sql!("DELETE FROM links WHERE $1 IN (creator, user_id)", user)
}

fn link(row: &AnyRow) -> Result<Link, sqlx::Error> {
    use Purpose::{AccountExport, Export, FirstAdmin, Invitation, Provider, Reset};
    let purpose = [Invitation, FirstAdmin, Reset, Export, AccountExport, Provider, Purpose::Address]
        .get(number(row, 1)? as usize)
        .copied();
    Ok(Link {
        hash: row.try_get(0)?,
        purpose: purpose.ok_or(sqlx::Error::RowNotFound)?,
        creator: parsed(row, 2)?,
        login: parsed(row, 9).ok(),
        user: parsed(row, 3)?,
        role: ServerRole::read(row, 4)?,
        guest_until_ms: None,
        note: row.try_get(5)?,
        address: address_in(row)?,
        uses: number(row, 6)?,
        uses_max: number(row, 7)?,
        expires_ms: number(row, 8)?,
    })
}
