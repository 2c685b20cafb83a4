//! Keeps the lines of the log files, compressed, so that any line can be shown again. They take a tenth of their size,
//! and reading them here is quicker than asking the browser for the file.

/// The size of a block before compression, in bytes. To read one line its whole block is decompressed.
const BLOCK: usize = 1 << 16;

/// Consecutive lines of a file.
#[derive(Clone, Debug, Default)]
struct Block {
    /// The number of the first line, from 1.
    first: u32,
    /// The lines, compressed with LZ4, each with a line break at its end.
    packed: Vec<u8>,
}

/// All lines of one file. The last ones are not compressed yet.
#[derive(Clone, Debug, Default)]
pub struct Archive {
    blocks: Vec<Block>,
    open: String,
    /// The number of the first line in `open`.
    first: u32,
    lines: u32,
}

impl Archive {
    pub fn add(&mut self, line: &str) {
        if self.open.is_empty() {
            self.first = self.lines + 1;
        }
        self.lines += 1;
        self.open.push_str(line);
        self.open.push('\n');
        if self.open.len() >= BLOCK {
            self.close();
        }
    }

    fn close(&mut self) {
        let packed = lz4_flex::compress_prepend_size(self.open.as_bytes());
        self.blocks.push(Block {
            first: self.first,
            packed,
        });
        self.open.clear();
    }

    pub fn lines(&self) -> u32 {
        self.lines
    }

    /// Decompresses the block with this line. Also returns the number of the first line in it.
    fn unpack(&self, number: u32) -> (u32, String) {
        if !self.open.is_empty() && number >= self.first {
            return (self.first, self.open.clone());
        }
        let after = self.blocks.partition_point(|block| block.first <= number);
        let Some(block) = self.blocks[..after].last() else {
            return (number, String::new());
        };
        let text = lz4_flex::decompress_size_prepended(&block.packed).unwrap_or_default();
        (block.first, String::from_utf8(text).unwrap_or_default())
    }

    /// Returns up to `count` lines, beginning with line number `from`.
    pub fn read(&self, from: u32, count: u32) -> Vec<String> {
        let from = from.max(1);
        let picked = self.pick(from..from.saturating_add(count));
        picked.into_iter().map(|(_, line)| line).collect()
    }

    /// Returns the lines with these numbers, which must be in ascending order.
    pub fn pick(&self, numbers: impl IntoIterator<Item = u32>) -> Vec<(u32, String)> {
        let mut picked = Vec::new();
        let mut numbers = numbers.into_iter().peekable();
        while let Some(number) = numbers.peek().copied() {
            let (first, text) = self.unpack(number);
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
    fn every_line_can_be_read_again() {
        let mut archive = Archive::default();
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
        assert_eq!(archive.pick(some.into_iter().chain([20_001])), picked);
        assert!(archive.read(20_001, 5).is_empty());
        assert!(Archive::default().read(1, 5).is_empty());
    }
}
