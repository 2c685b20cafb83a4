//! Parses a filter with jaq, after checking its size and the syntax that only jaq would accept.

use jaq_core::load::lex::{StrPart, Tok, Token};
use jaq_core::load::parse::Term;
use jaq_core::load::{Lexer, Parser, span};
use regex_lite::{Captures, Regex};

// jaq's lexer recurses for each bracket, and its parser for each token.
const MAX_BRACKETS: usize = 200;
const MAX_TOKENS: usize = 600;
const TOO_LONG: &str = "the filter is longer than this console allows";

const COMPARISONS: [&str; 6] = ["==", "!=", "<", "<=", ">", ">="];
const ARITHMETIC: [&str; 5] = ["+", "-", "*", "/", "%"];

/// A placeholder: `a % b` is parsed as `a * REMAINDER * b`, because jaq gives `%` a higher precedence than jq does.
pub(super) const REMAINDER: &str = "!remainder";

/// Replaces each escaped surrogate pair, which jaq's lexer rejects, with its character.
pub(super) fn decode_surrogates(code: &str) -> String {
    let escapes = Regex::new(r"\\\\|(\\u[dD][89abAB]\w\w\\u\w{4})").expect("a valid regex");
    let decode = |found: &Captures| {
        let pair = found.get(1).map(|pair| format!("\"{}\"", pair.as_str()));
        let decoded = pair.and_then(|pair| serde_json::from_str(&pair).ok());
        decoded.unwrap_or_else(|| found[0].to_owned())
    };
    escapes.replace_all(code, decode).into_owned()
}

pub(super) fn parse(code: &str) -> Result<Term<&str>, String> {
    if code.matches(['(', '[', '{']).count() > MAX_BRACKETS {
        return Err(TOO_LONG.to_owned());
    }
    let expected = |what: &str, at: &str| match at.trim_end() {
        "" => format!("syntax error: incomplete filter, expected {what}"),
        at if what == "nothing" || what == "token" => format!("syntax error at `{at}`"),
        at => format!("syntax error at `{at}`: expected {what}"),
    };
    let lexed = Lexer::new(code).lex();
    let mut tokens = lexed.map_err(|errors| expected(errors[0].0.as_str(), errors[0].1))?;
    match tokens.first() {
        None => return Ok(Term::Id),
        Some(Token("import" | "include" | "module", _)) => {
            return Err("this console does not support modules".to_owned());
        }
        Some(_) => check(code, &tokens, false, &mut 0)?,
    }
    replace_remainders(&mut tokens);
    let parsed = Parser::new(&tokens).parse(|parser| parser.term());
    parsed.map_err(|errors| expected(errors[0].0.as_str(), Token::opt_as_str(errors[0].1, code)))
}

/// Counts the tokens, and rejects operators that need parentheses or a space in jq.
fn check(
    code: &str,
    tokens: &[Token<&str>],
    is_object: bool,
    count: &mut usize,
) -> Result<(), String> {
    let (mut previous, mut in_comparison) = ("", false);
    for Token(text, kind) in tokens {
        *count += 1;
        if *count > MAX_TOKENS {
            return Err(TOO_LONG.to_owned());
        }
        let compares = COMPARISONS.contains(text);
        let is_sign = *text == "-" && [":", "|"].contains(&previous);
        let calculates = ARITHMETIC.contains(text) && !is_sign;
        if (compares && in_comparison) || (is_object && (compares || calculates)) {
            return Err(format!(
                "syntax error: put the expression with `{text}` in parentheses"
            ));
        }
        if *text == "//" && code[..span(code, text).start].ends_with('?') {
            return Err("syntax error: put a space between `?` and `//`".to_owned());
        }
        let is_separator = [
            "|", ",", ";", ":", "//", "and", "or", "then", "elif", "else", "end",
        ]
        .contains(text)
            || (matches!(kind, Tok::Sym) && text.ends_with('='));
        (previous, in_comparison) = (text, compares || (in_comparison && !is_separator));
        match kind {
            Tok::Block(inner) => check(code, inner, text.starts_with('{'), count)?,
            Tok::Str(parts) => {
                for part in parts {
                    if let StrPart::Term(inner) = part {
                        check(code, std::slice::from_ref(inner), false, count)?;
                    }
                }
            }
            _ => {}
        }
    }
    Ok(())
}

fn replace_remainders(tokens: &mut Vec<Token<&str>>) {
    for mut token in std::mem::take(tokens) {
        match &mut token {
            Token("%", _) => {
                tokens.extend([Token("*", Tok::Sym), Token(REMAINDER, Tok::Word)]);
                token = Token("*", Tok::Sym);
            }
            Token(_, Tok::Block(inner)) => replace_remainders(inner),
            Token(_, Tok::Str(parts)) => {
                for part in parts {
                    if let StrPart::Term(Token(_, Tok::Block(inner))) = part {
                        replace_remainders(inner);
                    }
                }
            }
            _ => {}
        }
        tokens.push(token);
    }
}
