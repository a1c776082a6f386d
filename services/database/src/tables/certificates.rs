//! The rows through which gateways share their public certificates. `throng-acme` encrypts the values.

use sqlx::Row;

use crate::Store;

impl Store {
    /// Returns the encrypted record of a public certificate.
    pub async fn certificate(&self, name: &str) -> Result<Option<String>, sqlx::Error> {
        let row = sqlx::query("SELECT sealed FROM certificates WHERE name = $1").bind(name);
        row.fetch_optional(&self.0).await?.map(|row| row.try_get(0)).transpose()
    }

    /// Returns `false` and changes nothing if the row exists with a value other than `old`.
    pub async fn replace_certificate(&self, name: &str, old: &str, new: &str) -> Result<bool, sqlx::Error> {
        let replaced = sqlx::query(
            "INSERT INTO certificates (name, sealed) VALUES ($1, $2) \
             ON CONFLICT (name) DO UPDATE SET sealed = excluded.sealed WHERE certificates.sealed = $3",
        );
        Ok(replaced.bind(name).bind(new).bind(old).execute(&self.0).await?.rows_affected() == 1)
    }
}
