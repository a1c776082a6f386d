//! Compares our record layer with that of rustls on random streams. `./x fuzz tls_records` continues from here.

mod pair;

use throng_base::Rng;

/// Number of scripts. Each starts with a handshake.
const SCRIPTS: u64 = 3_000;

#[test]
fn our_record_layer_and_rustls_read_the_same() {
    let mut valid = 0;
    for seed in 0..SCRIPTS {
        let mut rng = Rng::new(seed);
        let len = rng.between(2, 100) as usize;
        let script: Vec<u8> = (0..len).map(|_| rng.next_u64() as u8).collect();
        println!("seed {seed}"); // shown if the test fails
        valid += u64::from(pair::compare(&script));
    }
    assert!(valid > SCRIPTS / 20, "too few valid streams: {valid}");
}
