//! LZ4-compressed storage for the raw lines of a log file, so that any line can be shown again. The lines shrink to a
//! tenth of their size, and reading them here is faster than asking the browser for the file.

/// The uncompressed size of a block. Reading one line decompresses its whole block.
const BLOCK_BYTES: usize = 1 << 16;

/// Consecutive lines of a file.
#[derive(Clone, Debug, Default)]
struct Block {
    /// The 1-based line number of the block's first line.
    first_line: u32,
    /// The newline-terminated lines, compressed with LZ4.
    compressed: Vec<u8>,
}

/// All lines of one log file, in compressed blocks. The most recent lines are buffered uncompressed.
#[derive(Clone, Debug, Default)]
pub struct LineArchive {
    blocks: Vec<Block>,
    pending: String,
    /// The line number of the first line in `pending`.
    first_pending_line: u32,
    line_count: u32,
}

impl LineArchive {
    pub(crate) fn add(&mut self, line: &str) {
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
        let compressed = lz4_flex::block::compress_prepend_size(self.pending.as_bytes());
        self.blocks.push(Block {
            first_line: self.first_pending_line,
            compressed,
        });
        self.pending.clear();
    }

    pub(crate) fn line_count(&self) -> u32 {
        self.line_count
    }

    /// Returns the first line number and the text of the block that contains line `number`.
    fn decompress_block(&self, number: u32) -> (u32, String) {
        if !self.pending.is_empty() && number >= self.first_pending_line {
            return (self.first_pending_line, self.pending.clone());
        }
        let starts_before = |block: &Block| block.first_line <= number;
        let after = self.blocks.partition_point(starts_before);
        let Some(block) = self.blocks[..after].last() else {
            return (number, String::new());
        };
        let bytes =
            lz4_flex::block::decompress_size_prepended(&block.compressed).unwrap_or_default();
        let text = String::from_utf8(bytes).unwrap_or_default();
        (block.first_line, text)
    }

    /// Returns up to `count` lines, starting at the 1-based line number `from`.
    pub fn read_lines(&self, from: u32, count: u32) -> Vec<String> {
        let from = from.max(1);
        let picked = self.read_numbered(from..from.saturating_add(count));
        picked.into_iter().map(|(_, line)| line).collect()
    }

    /// Returns the number and text of each line in `numbers`, which must be in ascending order.
    pub(crate) fn read_numbered(
        &self,
        numbers: impl IntoIterator<Item = u32>,
    ) -> Vec<(u32, String)> {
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
            assert_eq!(archive.read_lines(from, 2_000), expected, "{from}");
        }
        let numbers = [1, 2, 700, 9_000, 9_001, 20_000];
        let found = archive.read_numbered(numbers.into_iter().chain([20_001]));
        assert_eq!(found, numbers.map(|n| (n, line(n))));
        assert!(archive.read_lines(20_001, 5).is_empty());
        assert!(LineArchive::default().read_lines(1, 5).is_empty());
    }
}
