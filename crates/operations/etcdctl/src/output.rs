//! What commands print, and how they end.

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Stream {
    /// Standard output.
    Out,
    /// Standard error.
    Err,
}

/// What a command has printed, in order. Each text consists of whole lines, except for prompts.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Output {
    /// Two texts in a row are never on the same stream.
    pub texts: Vec<(Stream, String)>,
}

impl Output {
    pub fn print(&mut self, stream: Stream, text: &str) {
        match self.texts.last_mut() {
            _ if text.is_empty() => {}
            Some((last, before)) if *last == stream => before.push_str(text),
            _ => self.texts.push((stream, text.to_owned())),
        }
    }

    /// Prints a line to standard output.
    pub fn line(&mut self, text: &str) {
        self.print(Stream::Out, text);
        self.print(Stream::Out, "\n");
    }

    /// Prints a line to standard error.
    pub fn error(&mut self, text: &str) {
        self.print(Stream::Err, text);
        self.print(Stream::Err, "\n");
    }

    pub fn append(&mut self, other: Output) {
        for (stream, text) in other.texts {
            self.print(stream, &text);
        }
    }

    /// In bytes.
    pub(crate) fn len(&self) -> usize {
        self.texts.iter().map(|(_, text)| text.len()).sum()
    }

    /// What follows the first `bytes` bytes.
    pub(crate) fn skip_bytes(self, mut bytes: usize) -> Output {
        let mut rest = Output::default();
        for (stream, text) in self.texts {
            let skipped = bytes.min(text.len());
            bytes -= skipped;
            rest.print(stream, text.get(skipped..).unwrap_or_default());
        }
        rest
    }

    /// Everything that was printed to this stream.
    pub fn stream_text(&self, stream: Stream) -> String {
        let texts = self.texts.iter().filter(|(on, _)| *on == stream);
        texts.map(|(_, text)| text.as_str()).collect()
    }
}

/// The output formats of `--write-out`.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub(crate) enum Format {
    /// For people.
    #[default]
    Simple,
    /// One field per line.
    Fields,
    Json,
    /// Protocol buffers: bytes that no terminal can show.
    Protobuf,
    Table,
}

/// The formats with their names.
const FORMATS: [(Format, &str); 5] = [
    (Format::Simple, "simple"),
    (Format::Fields, "fields"),
    (Format::Json, "json"),
    (Format::Protobuf, "protobuf"),
    (Format::Table, "table"),
];

impl Format {
    pub fn from_name(name: &str) -> Option<Format> {
        let found = FORMATS.iter().find(|(_, known)| *known == name);
        found.map(|(format, _)| *format)
    }

    pub fn name(self) -> &'static str {
        FORMATS[self as usize].1
    }
}

/// Why a command does not go on.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Stop {
    /// Prints `Error: ` and the message to standard error, and exits with the code.
    Fail(u8, String),
    /// Exits with the code, without another message.
    Exit(u8),
    /// Called with wrong arguments: prints the error and the help, and exits.
    Usage(String),
    /// Waits for something that never happens, until it is interrupted.
    Hang,
    /// Needs more of standard input, which is still open: run the command again when there is more.
    NeedsInput,
}

pub(crate) fn fail<T>(code: u8, message: impl Into<String>) -> Result<T, Stop> {
    Err(Stop::Fail(code, message.into()))
}

/// etcdctl's exit codes.
pub(crate) mod exit {
    /// General errors, mostly from the server.
    pub const ERROR: u8 = 1;
    /// The client could not connect or log in.
    pub const BAD_CONNECTION: u8 = 2;
    /// Standard input that cannot be parsed.
    pub const INVALID_INPUT: u8 = 3;
    /// A flag with a value that is not supported.
    pub const BAD_FEATURE: u8 = 4;
    /// Interrupted. Also if the server has canceled a watch, or `snapshot save` has failed.
    pub const INTERRUPTED: u8 = 5;
    /// Killed by Ctrl-C. Shells add 128 to the number of the signal, SIGINT (2).
    pub const KILLED: u8 = 130;
    pub const BAD_ARGS: u8 = 128;
}
