//! Lets the queries of `sqlx` run on the pool and in its transactions.

use std::time::Instant;

use futures_util::future::{BoxFuture, ready};
use futures_util::stream::{self, BoxStream};
use futures_util::{FutureExt, StreamExt, TryFutureExt};
use sqlx::any::{Any, AnyQueryResult, AnyRow, AnyStatement, AnyTypeInfo};
use sqlx::{Either, Execute, Executor, SqlStr};
use throng_runtime::latency::{Stage, services};

use super::{Connection, Pool};

/// Implements [`Executor`] for a reference to a type with the method `run`.
macro_rules! executor {
    ($reference:ty) => {
        impl<'c> Executor<'c> for $reference {
            type Database = Any;

            fn fetch_many<'e, 'q: 'e, E: 'q + Execute<'q, Any>>(
                self,
                mut query: E,
            ) -> BoxStream<'e, Result<Either<AnyQueryResult, AnyRow>, sqlx::Error>>
            where
                'c: 'e,
            {
                let arguments = query.take_arguments().map_err(sqlx::Error::Encode);
                let sql = query.sql();
                let output = async move {
                    let began = Instant::now();
                    let output = self.run(sql, arguments?).await;
                    // An error may be a name that is taken. The monitor reports outages.
                    services::record(Stage::Sql, began, false);
                    output
                };
                output.map_ok(|steps| stream::iter(steps).map(Ok)).try_flatten_stream().boxed()
            }

            fn fetch_optional<'e, 'q: 'e, E: 'q + Execute<'q, Any>>(
                self,
                query: E,
            ) -> BoxFuture<'e, Result<Option<AnyRow>, sqlx::Error>>
            where
                'c: 'e,
            {
                self.fetch_all(query).map_ok(|rows| rows.into_iter().next()).boxed()
            }

            fn prepare_with<'e>(
                self,
                _: SqlStr,
                _: &'e [AnyTypeInfo],
            ) -> BoxFuture<'e, Result<AnyStatement, sqlx::Error>>
            where
                'c: 'e,
            {
                let refusal = "a prepared statement would outlast its transaction".into();
                ready(Err(sqlx::Error::InvalidArgument(refusal))).boxed()
            }
        }
    };
}

executor!(&'c Pool);
executor!(&'c mut Connection);
