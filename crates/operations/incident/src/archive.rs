//! Keeps the lines of the log files, compressed, so that any line can be shown again. They take a tenth of their size,
//! and reading them here is quicker than asking the browser for the file.

/// The size of a block before compression, in bytes. To read one line its whole block is decompressed.
const BLOCK_BYTES: usize = 1 << 16;

/// Consecutive lines of a file.
#[derive(Clone, Debug, Default)]
struct Block {
    /// The number of the first line, from 1.
    first_line: u32,
    /// The lines, compressed with LZ4, each with a line break at its end.
    compressed: Vec<u8>,
}

/// All lines of one file. The last ones are not compressed yet.
#[derive(Clone, Debug, Default)]
pub struct LineArchive {
    blocks: Vec<Block>,
    pending: String,
    /// The number of the first line in `open`.
    first_pending_line: u32,
    line_count: u32,
}

impl LineArchive {
    pub fn add(&mut self, line: &str) {
        if self.pending.is_empty() {
            self.first_pending_line = self.line_count + 1;
        }
        self.line_count += 1;
        self.pending.push_str(line);
        self.pending.push('\n');
        if self.pending.len() >= BLOCK_BYTES {
            self.flush_block();
        }
    }

    fn flush_block(&mut self) {
        let compressed = lz4_flex::compress_prepend_size(self.pending.as_bytes());
        self.blocks.push(Block {
            first_line: self.first_pending_line,
            compressed,
        });
        self.pending.clear();
    }

    pub fn lines(&self) -> u32 {
        self.line_count
    }

    /// Decompresses the block with this line. Also returns the number of the first line in it.
    fn decompress_block(&self, number: u32) -> (u32, String) {
        if !self.pending.is_empty() && number >= self.first_pending_line {
            return (self.first_pending_line, self.pending.clone());
        }
        let after = self
            .blocks
            .partition_point(|block| block.first_line <= number);
        let Some(block) = self.blocks[..after].last() else {
            return (number, String::new());
        };
        let text = lz4_flex::decompress_size_prepended(&block.compressed).unwrap_or_default();
        (
            block.first_line,
            String::from_utf8(text).unwrap_or_default(),
        )
    }

    /// Returns up to `count` lines, beginning with line number `from`.
    pub fn read(&self, from: u32, count: u32) -> Vec<String> {
        let from = from.max(1);
        let picked = self.read_numbered(from..from.saturating_add(count));
        picked.into_iter().map(|(_, line)| line).collect()
    }

    /// Returns the lines with these numbers, which must be in ascending order.
    pub fn read_numbered(&self, numbers: impl IntoIterator<Item = u32>) -> Vec<(u32, String)> {
        let mut picked = Vec::new();
        let mut numbers = numbers.into_iter().peekable();
        while let Some(number) = numbers.peek().copied() {
            let (first, text) = self.decompress_block(number);
            let lines: Vec<&str> = text.lines().collect();
            let line = |number: u32| lines.get((number - first) as usize);
            if line(number).is_none() {
                break;
            }
            while let Some(number) = numbers.next_if(|number| line(*number).is_some()) {
                picked.extend(line(number).map(|line| (number, (*line).to_owned())));
            }
        }
        picked
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_round_trip_across_blocks() {
        let mut archive = LineArchive::default();
        let line = |n: u32| format!("{n} {}", "x".repeat((n % 97) as usize));
        for n in 1..=20_000 {
            archive.add(&line(n));
        }
        assert!(archive.blocks.len() > 5);
        for from in [1, 2, 999, 1_500, 12_345, 19_990] {
            let expected: Vec<String> = (from..=(from + 1_999).min(20_000)).map(line).collect();
            assert_eq!(archive.read(from, 2_000), expected, "{from}");
        }
        let some = [1, 2, 700, 9_000, 9_001, 20_000];
        let picked: Vec<(u32, String)> = some.map(|n| (n, line(n))).into();
        assert_eq!(
            archive.read_numbered(some.into_iter().chain([20_001])),
            picked
        );
        assert!(archive.read(20_001, 5).is_empty());
        assert!(LineArchive::default().read(1, 5).is_empty());
    }
}
