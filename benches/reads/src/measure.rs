//! Reads history through one session on each node. The nodes take short turns, so a change of the machine's speed
//! affects all of them alike. Only one request is in flight at a time.

use std::path::PathBuf;
use std::time::{Duration, Instant};

use clap::{Args, ValueEnum};
use serde_json::{Value, json};
use throng_base::Rng;
use throng_client::mint::Minter;
use throng_client::{Client, ClientOptions, Cursor};
use throng_wire::DeviceId;
use throng_wire::frame::{Freshness, Page};

use crate::Result;
use crate::files::TableFiles;
use crate::history::{self, History, MEMBERS};

/// Reads in one turn. Between two drops of the page cache, they touch 1 % of the blocks of a million messages.
const TURN_READS: usize = 100;

/// The number of channels that hot reads use.
const HOT_CHANNELS: u64 = 100;

const ANSWER_MAX: Duration = Duration::from_secs(30);
const TOKEN_SECONDS: u64 = 3_600;

#[derive(Args)]
pub(crate) struct Plan {
    /// Which messages to read.
    #[arg(long)]
    age: Age,
    /// Messages in one read.
    #[arg(long, value_parser = clap::value_parser!(u16).range(1..=100))]
    limit: u16,
    /// What to do with the kernel's page cache.
    #[arg(long)]
    page_cache: PageCache,
    /// Reads from each node.
    #[arg(long, value_parser = clap::value_parser!(u32).range(1..=1_000_000))]
    reads: u32,
    /// Seed for the choice of messages.
    #[arg(long)]
    seed: u64,
    /// A node that serves a filled directory, as MESSAGES,CHANNELS,URL,DIR.
    #[arg(required = true, value_parser = parse_target)]
    nodes: Vec<Target>,
}

#[derive(Clone, Copy, ValueEnum)]
enum Age {
    /// The newest messages of a hundred channels.
    Hot,
    /// Uniformly random messages of all channels.
    Cold,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum PageCache {
    /// Read all table files first.
    Load,
    /// Leave it as it is.
    Warm,
    /// Remove the table files from it before every turn.
    Dropped,
}

#[derive(Clone)]
struct Target {
    history: History,
    url: String,
    dir: PathBuf,
}

fn parse_target(text: &str) -> Result<Target> {
    let [messages, channels, url, dir] = text.splitn(4, ',').collect::<Vec<_>>()[..] else {
        return Err("expected MESSAGES,CHANNELS,URL,DIR".into());
    };
    Ok(Target {
        history: History::of(messages.parse()?, channels.parse()?)?,
        url: url.into(),
        dir: dir.into(),
    })
}

/// Returns the percentiles of the client and of the floor for each node.
pub(crate) async fn run(plan: &Plan) -> Result<Value> {
    let mut readers = Vec::new();
    let mut random = Rng::new(plan.seed);
    for target in &plan.nodes {
        readers.push(Reader::connect(plan, target).await?);
    }
    let reads = plan.reads as usize;
    for done in (0..reads).step_by(TURN_READS) {
        for reader in &mut readers {
            reader.turn(TURN_READS.min(reads - done), &mut random).await?;
        }
    }
    let report = |reader: Reader<'_>| json!({ "client": percentiles(reader.reads), "floor": percentiles(reader.floor) });
    Ok(readers.into_iter().map(report).collect())
}

struct Reader<'a> {
    plan: &'a Plan,
    history: History,
    client: Client,
    files: TableFiles,
    reads: Vec<Duration>,
    floor: Vec<Duration>,
}

impl<'a> Reader<'a> {
    async fn connect(plan: &'a Plan, target: &Target) -> Result<Self> {
        let files = TableFiles::open(&target.dir)?;
        if plan.page_cache == PageCache::Load {
            files.warm()?;
        }
        let minter = Minter::from_file(&target.dir.join("keys/token.pk8"))?;
        let now = throng_runtime::unix_millis() / 1_000;
        let token = minter.mint(MEMBERS[0], DeviceId(1), now, TOKEN_SECONDS);
        let client = Client::connect(ClientOptions::new([target.url.as_str()], token)).await?;
        Ok(Self { plan, history: target.history, client, files, reads: Vec::new(), floor: Vec::new() })
    }

    async fn turn(&mut self, reads: usize, random: &mut Rng) -> Result<()> {
        if self.plan.page_cache == PageCache::Dropped {
            self.files.drop_cached()?;
        }
        for _ in 0..reads {
            let (channel, first) = self.choose(random);
            let took = self.read(channel, first).await?;
            self.reads.push(took);
        }
        for _ in 0..reads {
            self.floor.push(self.files.time_read(random)?);
        }
        Ok(())
    }

    /// Chooses a channel and the first message to read.
    fn choose(&self, random: &mut Rng) -> (u64, u64) {
        let last_page = self.history.length - u64::from(self.plan.limit);
        match self.plan.age {
            Age::Hot => (random.below(self.history.channels.min(HOT_CHANNELS)), last_page),
            Age::Cold => (random.below(self.history.channels), random.below(last_page + 1)),
        }
    }

    /// Reads as an application does that shows history: linearizable, and with later changes applied.
    async fn read(&self, channel: u64, first: u64) -> Result<Duration> {
        let id = history::channel_id(channel);
        let limit = self.plan.limit;
        let cursor = Cursor { after: history::seq_before(first), epoch: None };
        let began = Instant::now();
        let fetch = self.client.fetch_current(id, cursor, limit, Freshness::Linearizable);
        let page = tokio::time::timeout(ANSWER_MAX, fetch).await??;
        let took = began.elapsed();
        if !is_expected(&page, channel, first, limit) || page.head != history::seq_before(self.history.length)
        {
            return Err(format!("wrong answer for channel {channel} from message {first}: {page:?}").into());
        }
        Ok(took)
    }
}

fn is_expected(page: &Page, channel: u64, first: u64, limit: u16) -> bool {
    let are_right = page.events.iter().zip(first..).all(|(event, message)| {
        event.seq == history::seq_before(message).next() && event.body[..] == history::body(channel, message)
    });
    are_right && page.events.len() == usize::from(limit)
}

/// The median and p99 of at least one time, in microseconds.
fn percentiles(mut times: Vec<Duration>) -> Value {
    times.sort_unstable();
    let at = |percent: usize| times[(times.len() * percent).div_ceil(100) - 1].as_nanos() as f64 / 1e3;
    json!({ "p50_us": at(50), "p99_us": at(99) })
}
