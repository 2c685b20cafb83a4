//! Command output (stdout and stderr), output formats, and exit codes.

/// The start of each line of advice that Quorum adds to the output of a real program.
pub const HINT_PREFIX: &str = "Quorum: ";

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Stream {
    /// Standard output.
    Stdout,
    /// Standard error.
    Stderr,
}

/// A command's interleaved standard output and standard error.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Output {
    /// The printed chunks, in order. Each consists of whole lines, except for prompts, and adjacent chunks are never on
    /// the same stream.
    pub chunks: Vec<(Stream, String)>,
}

impl Output {
    pub(crate) fn print(&mut self, stream: Stream, text: &str) {
        match self.chunks.last_mut() {
            _ if text.is_empty() => {}
            Some((last, before)) if *last == stream => before.push_str(text),
            _ => self.chunks.push((stream, text.to_owned())),
        }
    }

    /// Prints a line to standard output.
    pub(crate) fn println(&mut self, text: &str) {
        self.print(Stream::Stdout, text);
        self.print(Stream::Stdout, "\n");
    }

    /// Prints a line to standard error.
    pub fn eprintln(&mut self, text: &str) {
        self.print(Stream::Stderr, text);
        self.print(Stream::Stderr, "\n");
    }

    /// Prints advice to standard error, with a prefix that shows that the real program doesn't print it.
    pub(crate) fn hint(&mut self, text: &str) {
        self.eprintln(&format!("{HINT_PREFIX}{text}"));
    }

    pub fn append(&mut self, other: Output) {
        for (stream, text) in other.chunks {
            self.print(stream, &text);
        }
    }

    /// Returns the total length of both streams, in bytes.
    pub(crate) fn len(&self) -> usize {
        self.chunks.iter().map(|(_, text)| text.len()).sum()
    }

    /// Returns the output without its first `bytes` bytes.
    pub(crate) fn skip_bytes(self, mut bytes: usize) -> Output {
        let mut rest = Output::default();
        for (stream, text) in self.chunks {
            let skipped = bytes.min(text.len());
            bytes -= skipped;
            rest.print(stream, text.get(skipped..).unwrap_or_default());
        }
        rest
    }

    /// Returns all text that was printed to `stream`.
    pub fn stream_text(&self, stream: Stream) -> String {
        let texts = self.chunks.iter().filter(|(on, _)| *on == stream);
        texts.map(|(_, text)| text.as_str()).collect()
    }
}

/// The output formats of `--write-out`.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub(crate) enum Format {
    /// Human-readable text.
    #[default]
    Simple,
    /// One field per line.
    Fields,
    Json,
    /// Protocol Buffers. Not supported here, because the output is binary.
    Protobuf,
    Table,
}

/// Each format's `--write-out` name, in the order of the variants.
const FORMATS: [(Format, &str); 5] = [
    (Format::Simple, "simple"),
    (Format::Fields, "fields"),
    (Format::Json, "json"),
    (Format::Protobuf, "protobuf"),
    (Format::Table, "table"),
];

impl Format {
    pub(crate) fn from_name(name: &str) -> Option<Format> {
        let found = FORMATS.iter().find(|(_, known)| *known == name);
        found.map(|(format, _)| *format)
    }

    pub(crate) fn name(self) -> &'static str {
        FORMATS[self as usize].1
    }
}

/// The reason why a command stops running.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum StopReason {
    /// Print `Error: ` and the message to standard error, and exit with the code.
    Fail(u8, String),
    /// Exit with the code, without printing anything more.
    Exit(u8),
    /// The arguments are invalid. Print the error and the help text, and exit.
    Usage(String),
    /// Block until the user interrupts the command.
    Hang,
    /// The command needs more standard input. Run it again when more is available.
    NeedsInput,
}

pub(crate) fn fail<T>(code: u8, message: impl Into<String>) -> Result<T, StopReason> {
    Err(StopReason::Fail(code, message.into()))
}

/// etcdctl's exit codes.
pub(crate) mod exit {
    /// A general error, usually from the server.
    pub(crate) const ERROR: u8 = 1;
    /// The client could not connect or log in.
    pub(crate) const BAD_CONNECTION: u8 = 2;
    /// Standard input could not be parsed.
    pub(crate) const INVALID_INPUT: u8 = 3;
    /// A flag has an unsupported value.
    pub(crate) const BAD_FEATURE: u8 = 4;
    /// The command was interrupted, the server canceled a watch, or `snapshot save` failed.
    pub(crate) const INTERRUPTED: u8 = 5;
    /// The process was killed by Ctrl-C: 128 plus the number of SIGINT (2), as shells report it.
    pub(crate) const KILLED: u8 = 130;
    pub(crate) const BAD_ARGS: u8 = 128;
}
