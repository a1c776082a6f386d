//! Masking (RFC 6455 §5.3).

/// Masks or unmasks in place. Returns the key rotated for the next piece of the frame.
#[must_use = "the next piece of the frame needs the turned key"]
pub fn apply_mask(bytes: &mut [u8], key: [u8; 4]) -> [u8; 4] {
    // Process eight bytes at a time, which the compiler turns into vector instructions.
    let word = u32::from_ne_bytes(key);
    let wide = u64::from(word) << 32 | u64::from(word);
    let (words, rest) = bytes.as_chunks_mut();
    for eight in words {
        *eight = (u64::from_ne_bytes(*eight) ^ wide).to_ne_bytes();
    }
    for (i, byte) in rest.iter_mut().enumerate() {
        *byte ^= key[i & 3];
    }
    let mut turned = key;
    turned.rotate_left(bytes.len() & 3);
    turned
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pieces_give_the_same_as_the_definition() {
        let key = [0x37, 0xfa, 0x21, 0x3d];
        let plain: Vec<u8> = (0..100u8).collect();
        let masked: Vec<u8> = plain.iter().enumerate().map(|(i, byte)| byte ^ key[i % 4]).collect();
        for cut in 0..plain.len() {
            let mut bytes = plain.clone();
            let (head, tail) = bytes.split_at_mut(cut);
            let turned = apply_mask(head, key);
            let _ = apply_mask(tail, turned);
            assert_eq!(bytes, masked, "cut at {cut}");
        }
    }
}
