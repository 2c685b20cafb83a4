//! Filters that aren't line-based: `cat`, `wc`, `tr`, `base64` and `hexdump`.

use super::{ExitCodeAndError, Filter, FilterProcess, wrap_filter};
use crate::escapes::{control_char, split_number};
use crate::options::{OptionSpec, flags_only};
use base64ct::{Base64, Encoding};

struct Cat;

pub(super) fn cat(args: &[String]) -> Result<FilterProcess, String> {
    wrap_filter(Cat, &flags_only("", &[]).parse("cat", args)?.operands)
}

impl Filter for Cat {
    fn feed(&mut self, text: &str, out: &mut String) {
        out.push_str(text);
    }

    fn is_line_based(&self) -> bool {
        false
    }
}

/// A filter that buffers all of its input and processes it at end of file.
struct Buffered {
    input: String,
    filter_fn: Box<FilterFn>,
    status: ExitCodeAndError,
}

type FilterFn = dyn Fn(&str, &mut String) -> ExitCodeAndError;

pub(super) fn buffered(
    files: &[&str],
    run: impl Fn(&str, &mut String) -> ExitCodeAndError + 'static,
) -> Result<FilterProcess, String> {
    let filter = Buffered {
        input: String::new(),
        filter_fn: Box::new(run),
        status: (0, None),
    };
    wrap_filter(filter, files)
}

impl Filter for Buffered {
    fn feed(&mut self, text: &str, _: &mut String) {
        self.input.push_str(text);
    }

    fn is_line_based(&self) -> bool {
        false
    }

    fn finish(&mut self, out: &mut String) {
        self.status = (self.filter_fn)(&self.input, out);
    }

    fn exit_status(&self) -> ExitCodeAndError {
        self.status.clone()
    }
}

pub(super) fn wc(args: &[String]) -> Result<FilterProcess, String> {
    let long = &[
        ("lines", 'l'),
        ("words", 'w'),
        ("bytes", 'c'),
        ("chars", 'm'),
    ];
    let options = flags_only("lwcm", long).parse("wc", args)?;
    let given = ['l', 'w', 'm', 'c'].map(|letter| options.has(letter));
    let shown = if given.contains(&true) {
        given
    } else {
        [true, true, false, true]
    };
    // For a file operand, counts are padded to the number of digits in the file's size, and followed by its name.
    let file = options.operands.first().map(|name| (*name).to_owned());
    buffered(&options.operands, move |text, out| {
        let counts = [
            text.matches('\n').count(),
            text.split_whitespace().count(),
            text.chars().count(),
            text.len(),
        ];
        let counts = counts.iter().zip(shown).filter(|(_, shown)| *shown);
        let counts: Vec<&usize> = counts.map(|(count, _)| count).collect();
        let width = match (&counts[..], file.as_deref()) {
            ([_], _) => 0,
            (_, None | Some("-")) => 7,
            _ => text.len().to_string().len(),
        };
        let counts = counts.iter().map(|count| format!("{count:>width$}"));
        *out += &(counts.chain(file.clone()).collect::<Vec<_>>().join(" ") + "\n");
        (0, None)
    })
}

/// Expands a `tr` character set, such as `a-z` or `[:digit:]`, into its characters.
fn parse_tr_set(text: &str) -> Result<Vec<char>, String> {
    let classes = [
        ("[:lower:]", "a-z"),
        ("[:upper:]", "A-Z"),
        ("[:digit:]", "0-9"),
        ("[:alpha:]", "A-Za-z"),
        ("[:alnum:]", "0-9A-Za-z"),
        ("[:space:]", "\\t-\\r "),
        ("[:blank:]", "\\t "),
    ];
    let mut text = text.to_owned();
    for (class, range) in classes {
        text = text.replace(class, range);
    }
    // `[=a=]` is an equivalence class, and `[a*3]` a repetition.
    let is_repetition = |inside: &str| {
        let count = inside
            .split_once(']')
            .and_then(|(inside, _)| inside.rsplit_once('*'));
        count.is_some_and(|(c, count)| !c.is_empty() && count.bytes().all(|b| b.is_ascii_digit()))
    };
    if text.contains("[:") || text.contains("[=") || text.split('[').skip(1).any(is_repetition) {
        return Err(format!("tr: this console does not support {text}"));
    }
    // Each character, and whether it was escaped; an escaped `-` is literal.
    let mut letters = Vec::new();
    let mut rest = text.chars();
    while let Some(c) = rest.next() {
        let octal = split_number(rest.as_str(), 8, 3).filter(|_| c == '\\');
        let letter = if let Some((number, after)) = octal {
            rest = after.chars();
            let ascii = char::from_u32(number).filter(char::is_ascii);
            ascii.ok_or("tr: this console supports octal escapes only up to \\177")?
        } else if c == '\\' {
            rest.next()
                .map_or(c, |letter| control_char(letter).unwrap_or(letter))
        } else {
            c
        };
        letters.push((letter, c == '\\'));
    }
    let (mut all, mut rest) = (Vec::new(), &letters[..]);
    while let [(first, _), more @ ..] = rest {
        rest = more;
        if let [('-', false), (last, _), after @ ..] = more {
            if first > last {
                return Err(format!("tr: the range {first}-{last} is reversed"));
            }
            all.extend(*first..=*last);
            rest = after;
        } else {
            all.push(*first);
        }
    }
    Ok(all)
}

/// Starts `tr`, which translates (`tr a-z A-Z`), deletes (`-d`) or squeezes (`-s`) characters.
pub(super) fn tr(args: &[String]) -> Result<FilterProcess, String> {
    let long = &[
        ("delete", 'd'),
        ("squeeze-repeats", 's'),
        ("complement", 'c'),
    ];
    let options = flags_only("dscC", long).parse("tr", args)?;
    let (deletes, squeezes) = (options.has('d'), options.has('s'));
    let complement = options.has('c') || options.has('C');
    let (first, second) = match (&options.operands[..], deletes, squeezes) {
        ([chars], true, false) | ([chars], false, true) => (parse_tr_set(chars)?, Vec::new()),
        ([from, to], false, _) => (parse_tr_set(from)?, parse_tr_set(to)?),
        _ => return Err("usage: tr FROM TO, tr -d CHARACTERS, or tr -s CHARACTERS".to_owned()),
    };
    if second.is_empty() && !deletes && !squeezes {
        return Err("tr: the second set is empty".to_owned());
    }
    // The real `tr` translates the bytes of a multi-byte character separately.
    if !second.is_empty() && !first.iter().chain(&second).all(char::is_ascii) {
        return Err("tr: this console translates only ASCII characters; use sed".to_owned());
    }
    buffered(&[], move |text, out| {
        let mut prev = None;
        for c in text.chars() {
            let index = first.iter().rposition(|item| *item == c);
            let in_set = index.is_some() != complement;
            if deletes {
                out.extend((!in_set).then_some(c));
                continue;
            }
            let c = match (in_set, index) {
                (true, _) if second.is_empty() => c,
                (true, Some(index)) => second[index.min(second.len() - 1)],
                (true, None) => second[second.len() - 1],
                (false, _) => c,
            };
            let repeats = if second.is_empty() {
                in_set
            } else {
                second.contains(&c)
            };
            if !(squeezes && repeats && prev == Some(c)) {
                out.push(c);
            }
            prev = Some(c);
        }
        (0, None)
    })
}

/// Starts `base64`, which encodes its input, or decodes it with `-d`.
pub(super) fn base64(args: &[String]) -> Result<FilterProcess, String> {
    const BASE64: OptionSpec = OptionSpec {
        flags: "diD",
        flags_with_value: "w",
        long: &[("decode", 'd'), ("wrap", 'w'), ("ignore-garbage", 'i')],
    };
    let options = BASE64.parse("base64", args)?;
    let width = options.value('w').unwrap_or("76").parse::<usize>();
    let width = width.map_err(|_| "base64: -w requires a number")?;
    if options.has('d') || options.has('D') {
        return buffered(&options.operands, |text, out| {
            let text: String = text.split_whitespace().collect();
            // Decode four characters at a time: padded values may be concatenated, and output before an error is kept.
            let quads = text.as_bytes().chunks(4);
            let values = quads.map(|quad| Base64::decode_vec(std::str::from_utf8(quad).ok()?).ok());
            let good: Vec<Vec<u8>> = values.clone().map_while(|value| value).collect();
            *out += &String::from_utf8_lossy(&good.concat());
            if good.len() == values.len() {
                (0, None)
            } else {
                (1, Some("base64: invalid input".to_owned()))
            }
        });
    }
    buffered(&options.operands, move |text, out| {
        let encoded = Base64::encode_string(text.as_bytes());
        if width == 0 {
            *out += &encoded;
            return (0, None);
        }
        let lines = encoded.as_bytes().chunks(width);
        out.extend(lines.map(|line| String::from_utf8_lossy(line) + "\n"));
        (0, None)
    })
}

/// Starts `hexdump -C`, which the Kubernetes documentation uses to check that a Secret is encrypted at rest.
pub(super) fn hexdump(args: &[String]) -> Result<FilterProcess, String> {
    let options = flags_only("C", &[]).parse("hexdump", args)?;
    if !options.has('C') {
        return Err("this console supports only hexdump -C".to_owned());
    }
    buffered(&options.operands, |text, dump| {
        let (mut prev, mut starred) = (None, false);
        for (number, row) in text.as_bytes().chunks(16).enumerate() {
            // A run of rows identical to the previous row is shown as a single `*`.
            let same = row.len() == 16 && prev == Some(row);
            prev = Some(row);
            if same {
                dump.push_str(if starred { "" } else { "*\n" });
                starred = true;
                continue;
            }
            starred = false;
            let mut hex = String::new();
            for (at, byte) in row.iter().enumerate() {
                hex.push_str(if at == 8 { " " } else { "" });
                hex.push_str(&format!(" {byte:02x}"));
            }
            let letters = row.iter().map(|byte| match byte {
                b' '..=b'~' => char::from(*byte),
                _ => '.',
            });
            let letters: String = letters.collect();
            dump.push_str(&format!("{:08x} {hex:<49}  |{letters}|\n", number * 16));
        }
        if !text.is_empty() {
            dump.push_str(&format!("{:08x}\n", text.len()));
        }
        (0, None)
    })
}
