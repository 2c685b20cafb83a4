//! Reads CSV into strings with `csv-core`.

use csv_core::{ReadFieldResult, Reader, ReaderBuilder};

/// A reader for one dialect of CSV. Creating it is slow, so reuse it.
#[derive(Debug)]
pub struct CsvReader(Box<Reader>);

impl CsvReader {
    /// Creates a reader. Without `has_quotes`, a quote is an ordinary character.
    pub fn new(delimiter: u8, has_quotes: bool) -> CsvReader {
        CsvReader(Box::new(
            ReaderBuilder::new()
                .delimiter(delimiter)
                .quoting(has_quotes)
                .build(),
        ))
    }

    /// Returns the fields of each record in `text`.
    pub fn records(&mut self, text: &str) -> Vec<Vec<String>> {
        self.0.reset();
        let (mut input, mut field, mut length) = (text.as_bytes(), vec![0; text.len() + 1], 0);
        let (mut records, mut record) = (Vec::new(), Vec::new());
        loop {
            let (result, read, written) = self.0.read_field(input, &mut field[length..]);
            (input, length) = (&input[read..], length + written);
            match result {
                ReadFieldResult::InputEmpty => {}
                ReadFieldResult::Field { record_end } => {
                    let bytes = &field[..std::mem::take(&mut length)];
                    record.push(String::from_utf8_lossy(bytes).into_owned());
                    if record_end {
                        records.push(std::mem::take(&mut record));
                    }
                }
                // The output is never full, because no field is longer than the text.
                ReadFieldResult::End | ReadFieldResult::OutputFull => return records,
            }
        }
    }
}
