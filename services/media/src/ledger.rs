//! A ledger: a folder or a prefix with an object for each entry (decision 0147), so that writers need no lock. The name of the
//! object is the entry, and its content is the Ed25519 signature of that name. Each ledger has its own key.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use bytes::Bytes;
use futures_util::{StreamExt, TryStreamExt, stream};
use object_store::path::Path;
use object_store::{ObjectMeta, ObjectStoreExt, PutPayload};
use ring::signature::{ED25519, Ed25519KeyPair, KeyPair, UnparsedPublicKey};

use crate::limits::LEDGER_READ_AHEAD;
use crate::store::Store;
use crate::{Error, Location, Media};

const SIGNATURE_BYTES: u64 = 64;

/// The object that says that the cluster adds its entries here. It also tells a mounted disk from an empty mount point.
const OPEN: &str = "OPEN";

/// The keys of a new ledger, in base64url.
pub struct LedgerKeys {
    pub private: String,
    pub public: String,
}

impl LedgerKeys {
    /// # Errors
    /// The system has no random bytes.
    pub fn generate() -> Result<Self, Error> {
        let private = URL_SAFE_NO_PAD.encode([crate::signed::random()?, crate::signed::random()?].concat());
        let public = URL_SAFE_NO_PAD.encode(key_pair(&private)?.public_key());
        Ok(Self { private, public })
    }
}

/// The objects of a ledger by their names, in any order.
#[derive(Debug, Default)]
pub struct LedgerContents {
    pub entries: Vec<String>,
    /// The objects that were not signed with its key.
    pub forged: Vec<String>,
}

/// The objects of one ledger.
#[derive(Debug)]
pub struct Ledger(Store);

#[expect(clippy::missing_errors_doc, reason = "all are failures of the store")]
impl Ledger {
    /// Does not touch the store yet.
    pub fn new(location: &Location) -> Result<Self, Error> {
        Store::new(location, None, crate::bucket::retries_for_users()).map(Self)
    }

    /// Creates the ledger, or checks that this process can still write to it.
    pub async fn open(&self) -> Result<(), Error> {
        self.0.objects.put(&self.path(OPEN), PutPayload::new()).await?;
        Ok(())
    }

    /// Marks the ledger as one that may lack entries.
    pub async fn close(&self) -> Result<(), Error> {
        Ok(self.0.objects.delete(&self.path(OPEN)).await?)
    }

    /// Returns false if the ledger is closed or missing.
    pub async fn is_open(&self) -> Result<bool, Error> {
        match self.0.objects.head(&self.path(OPEN)).await {
            Err(object_store::Error::NotFound { .. }) => Ok(false),
            found => Ok(found.map(|_| true)?),
        }
    }

    /// Writes an entry durably. It can be repeated.
    pub async fn add(&self, entry: &str, private_key: &str) -> Result<(), Error> {
        let signature = key_pair(private_key)?.sign(entry.as_bytes()).as_ref().to_vec();
        self.0.objects.put(&self.path(entry), signature.into()).await?;
        Ok(())
    }

    /// Reads all objects, and checks their signatures.
    pub async fn read(&self, public_key: &str) -> Result<LedgerContents, Error> {
        let key = UnparsedPublicKey::new(&ED25519, decode(public_key)?);
        let mut objects: Vec<_> = self.0.objects.list(Some(&self.0.root)).try_collect().await?;
        objects.retain(|object| object.location != self.path(OPEN));
        let mut objects = stream::iter(objects).map(|object| self.fetch(object)).buffered(LEDGER_READ_AHEAD);
        let mut contents = LedgerContents::default();
        while let Some((name, signature)) = objects.try_next().await? {
            match key.verify(name.as_bytes(), &signature) {
                Ok(()) => contents.entries.push(name),
                Err(_) => contents.forged.push(name),
            }
        }
        Ok(contents)
    }

    /// Returns the name of an object, and its content if that can be a signature.
    async fn fetch(&self, object: ObjectMeta) -> Result<(String, Bytes), Error> {
        let signature = match object.size {
            SIGNATURE_BYTES => self.0.objects.get_range(&object.location, 0..SIGNATURE_BYTES).await?,
            _ => Bytes::new(),
        };
        Ok((object.location.filename().unwrap_or_default().to_owned(), signature))
    }

    fn path(&self, name: &str) -> Path {
        self.0.root.clone().join(name)
    }
}

fn key_pair(private_key: &str) -> Result<Ed25519KeyPair, Error> {
    Ed25519KeyPair::from_seed_unchecked(&decode(private_key)?).map_err(|_| damaged_key())
}

fn decode(key: &str) -> Result<Vec<u8>, Error> {
    URL_SAFE_NO_PAD.decode(key).map_err(|_| damaged_key())
}

fn damaged_key() -> Error {
    Error::Store("the key of the ledger is damaged".into())
}

impl Media {
    /// Checks that the cluster may keep a ledger in this store.
    ///
    /// # Errors
    /// [`Error::Foreign`] if another cluster owns it, or a failure of the store.
    pub async fn admit_ledger(&self) -> Result<(), Error> {
        self.is_own().await.map(drop)
    }
}
