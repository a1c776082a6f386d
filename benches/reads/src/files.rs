//! The table files of a data directory, as the kernel sees them.

use std::fs::{self, File};
use std::io;
use std::os::unix::fs::FileExt;
use std::path::Path;
use std::time::{Duration, Instant};

use rustix::fs::{Advice, fadvise};
use throng_base::Rng;

/// The size of one read of the floor: a page of the kernel's cache.
const PAGE_BYTES: u64 = 4_096;

pub(crate) struct TableFiles {
    /// Each file with the range of its complete pages, counted through all files.
    files: Vec<(File, std::ops::Range<u64>)>,
    pages: u64,
}

impl TableFiles {
    pub(crate) fn open(dir: &Path) -> io::Result<Self> {
        let mut files = Vec::new();
        let mut pages = 0;
        for entry in fs::read_dir(dir.join("state"))? {
            let path = entry?.path();
            if path.extension().is_some_and(|extension| extension == "sst") {
                let file = File::open(path)?;
                let first = pages;
                pages += file.metadata()?.len() / PAGE_BYTES;
                files.push((file, first..pages));
            }
        }
        if pages == 0 {
            return Err(io::Error::other(format!("{} has no table files", dir.display())));
        }
        Ok(Self { files, pages })
    }

    /// Reads all files into the page cache.
    pub(crate) fn warm(&self) -> io::Result<()> {
        let mut buffer = vec![0; 1 << 20];
        for (file, _) in &self.files {
            while io::Read::read(&mut &*file, &mut buffer)? > 0 {}
        }
        Ok(())
    }

    /// Removes all files from the page cache, and switches off read-ahead for the floor, as RocksDB does for its reads.
    pub(crate) fn drop_cached(&self) -> io::Result<()> {
        for (file, _) in &self.files {
            fadvise(file, 0, None, Advice::Random)?;
            fadvise(file, 0, None, Advice::DontNeed)?;
        }
        Ok(())
    }

    /// Measures the floor: one read of a uniformly random page.
    pub(crate) fn time_read(&self, random: &mut Rng) -> io::Result<Duration> {
        let page = random.below(self.pages);
        let (file, pages) = &self.files[self.files.partition_point(|(_, pages)| pages.end <= page)];
        let mut buffer = [0; PAGE_BYTES as usize];
        let began = Instant::now();
        file.read_exact_at(&mut buffer, (page - pages.start) * PAGE_BYTES)?;
        Ok(began.elapsed())
    }
}
