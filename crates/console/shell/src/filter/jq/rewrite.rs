//! Rewrites jaq's syntax tree, to add the guards of `guards.rs` and to give operators the meaning that they have in jq.
//!
//! The functions and variables that it adds have names that a filter can't spell, so a filter can't redefine them.

use super::limits::MAX_DEPTH;
use super::syntax::REMAINDER;
use super::value::{number, parse_json};
use jaq_core::load::Arena;
use jaq_core::load::lex::StrPart;
use jaq_core::load::parse::{self, BinaryOp, Def, Pattern};
use jaq_core::ops::Math;
use jaq_core::path::{Opt, Part};

type Term<'s> = parse::Term<&'s str>;

const TEMPORARY: &str = "$!";

fn call<'s, const N: usize>(name: &'s str, arguments: [Term<'s>; N]) -> Term<'s> {
    Term::Call(name, arguments.into())
}

fn binary<'s>(left: Term<'s>, operator: BinaryOp<&'s str>, right: Term<'s>) -> Term<'s> {
    Term::BinOp(left.into(), operator, right.into())
}

fn pipe<'s>(left: Term<'s>, right: Term<'s>) -> Term<'s> {
    binary(left, BinaryOp::Pipe(None), right)
}

/// Returns `value as $! | body`.
fn bind<'s>(value: Term<'s>, body: Term<'s>) -> Term<'s> {
    binary(value, BinaryOp::Pipe(Some(Pattern::Var(TEMPORARY))), body)
}

/// The right operand comes first, because in jq it is the outer loop if both have several outputs.
fn math<'s>(left: Term<'s>, operator: Math, right: Term<'s>) -> Term<'s> {
    call(operator.as_str(), [right, left])
}

fn string(text: &str) -> Term<'_> {
    Term::Str(None, vec![StrPart::Str(text)])
}

/// Replaces the outermost construct of a term, if jaq would run it differently from jq.
fn translate(term: Term<'_>) -> Term<'_> {
    let temporary = Term::Var(TEMPORARY);
    match term {
        Term::Recurse => call(
            "_recurse",
            [Term::TryCatch(call("!values", []).into(), None)],
        ),
        Term::BinOp(left, operator, right) => {
            let (left, right) = (*left, *right);
            let assign = |targets, value, new| bind(value, call("!modify", [targets, new]));
            match (left, operator) {
                (Term::BinOp(left, _, marker), _)
                    if matches!(*marker, Term::Call(REMAINDER, _)) =>
                {
                    math(*left, Math::Rem, right)
                }
                (left, BinaryOp::Math(operator)) => math(left, operator, right),
                (left, BinaryOp::Update) => call("!modify", [left, right]),
                (left, BinaryOp::Assign) => assign(left, right, temporary),
                (left, BinaryOp::UpdateMath(operator)) => {
                    assign(left, right, math(Term::Id, operator, temporary))
                }
                (left, BinaryOp::UpdateAlt) => {
                    assign(left, right, binary(Term::Id, BinaryOp::Alt, temporary))
                }
                (left, operator @ BinaryOp::Cmp(_)) => {
                    binary(call("!compare", [right, left]), operator, Term::Num("0"))
                }
                // In jq 1.6, `f?` also hides the errors of the filter that it is piped into.
                (Term::TryCatch(tried, None), BinaryOp::Pipe(None)) => {
                    Term::TryCatch(pipe(*tried, right).into(), None)
                }
                (left, operator) => binary(left, operator, right),
            }
        }
        Term::Path(mut head, mut path) => {
            let Some((part, optional)) = path.0.pop() else {
                return translate(*head);
            };
            if !path.0.is_empty() {
                head = Term::Path(head, path).into();
            }
            let apply = |step: Term<'static>| match optional {
                Opt::Optional => Term::TryCatch(step.into(), None),
                Opt::Essential => step,
            };
            let key = match part {
                Part::Range(None, None) => return pipe(*head, apply(call("!values", []))),
                Part::Range(start, end) => {
                    let bounds = [("start", start), ("end", end)].into_iter();
                    let given = bounds.filter(|(_, bound)| bound.is_some());
                    Term::Obj(given.map(|(name, bound)| (string(name), bound)).collect())
                }
                Part::Index(key) => key,
            };
            bind(
                key,
                pipe(*head, apply(call("!index", [Term::Var(TEMPORARY)]))),
            )
        }
        // jaq nests the following three when it compiles them. Nesting them here lets the guards count the depth.
        Term::Str(format, mut parts) if parts.len() > 1 => {
            let right = parts.split_off(parts.len() / 2);
            math(
                Term::Str(format, parts),
                Math::Add,
                Term::Str(format, right),
            )
        }
        Term::Obj(mut fields) if fields.len() > 1 => {
            let right = Term::Obj(fields.split_off(fields.len() / 2));
            binary(Term::Obj(fields), BinaryOp::Math(Math::Add), right)
        }
        Term::IfThenElse(mut branches, otherwise) if branches.len() > 1 => {
            let rest = Term::IfThenElse(branches.split_off(1), otherwise);
            Term::IfThenElse(branches, Some(rest.into()))
        }
        other => other,
    }
}

pub(super) struct Rewriter<'s> {
    arena: &'s Arena,
    /// The names of the native functions that may return a new value.
    builders: Vec<&'s str>,
    depth: usize,
    pub is_too_deep: bool,
    pub reads_inputs: bool,
}

impl<'s> Rewriter<'s> {
    pub(crate) fn new(arena: &'s Arena, builders: Vec<&'s str>) -> Self {
        Rewriter {
            arena,
            builders,
            depth: 0,
            is_too_deep: false,
            reads_inputs: false,
        }
    }

    pub(crate) fn definition(&mut self, definition: &mut Def<&'s str>) {
        self.term(&mut definition.body);
    }

    fn term(&mut self, term: &mut Term<'s>) {
        self.is_too_deep |= self.depth >= MAX_DEPTH;
        if self.is_too_deep {
            return;
        }
        let mut translated = translate(std::mem::take(term));
        self.depth += 1;
        self.children(&mut translated);
        self.depth -= 1;
        *term = match &translated {
            Term::Id | Term::Var(_) | Term::Num(_) => translated,
            Term::Call(name, _) if !self.builders.contains(name) => call("!step", [translated]),
            Term::Call(..) | Term::Arr(_) | Term::Obj(_) | Term::Str(..) => {
                call("!build", [translated])
            }
            _ => call("!step", [translated]),
        };
    }

    fn children(&mut self, term: &mut Term<'s>) {
        match term {
            Term::Id | Term::Recurse | Term::Var(_) | Term::Break(_) | Term::Arr(None) => {}
            // `translate` has replaced every path.
            Term::Path(..) => {}
            Term::Num(text) => {
                let float = |_| number(text.parse().unwrap_or_default());
                *text = self
                    .arena
                    .alloc(parse_json(text).unwrap_or_else(float).to_string());
            }
            Term::Str(_, parts) => {
                for part in parts {
                    if let StrPart::Term(inner) = part {
                        self.term(inner);
                    }
                }
            }
            Term::Arr(Some(inner)) | Term::Neg(inner) | Term::Label(_, inner) => self.term(inner),
            Term::Obj(fields) => {
                for (key, value) in fields {
                    // `{$name}` is short for `{name: $name}`.
                    if value.is_none() && matches!(key, Term::Var(_)) {
                        continue;
                    }
                    if !matches!(key, Term::Str(..)) {
                        *key = pipe(std::mem::take(key), call("!key", []));
                    }
                    self.term(key);
                    value.iter_mut().for_each(|value| self.term(value));
                }
            }
            Term::BinOp(left, operator, right) => {
                if let BinaryOp::Pipe(Some(pattern)) = operator {
                    self.pattern(pattern);
                }
                self.term(left);
                self.term(right);
            }
            Term::Fold(_, source, pattern, arguments) => {
                self.term(source);
                self.pattern(pattern);
                arguments
                    .iter_mut()
                    .for_each(|argument| self.term(argument));
            }
            Term::TryCatch(tried, handler) => {
                self.term(tried);
                handler.iter_mut().for_each(|handler| self.term(handler));
            }
            Term::IfThenElse(branches, otherwise) => {
                for (condition, then) in branches {
                    self.term(condition);
                    self.term(then);
                }
                otherwise.iter_mut().for_each(|other| self.term(other));
            }
            Term::Def(definitions, body) => {
                definitions
                    .iter_mut()
                    .for_each(|each| self.definition(each));
                self.term(body);
            }
            Term::Call(name, arguments) => {
                self.reads_inputs |= matches!(*name, "input" | "inputs");
                for argument in arguments {
                    self.term(argument);
                    // `sort_by` and its relatives compare the outputs of their argument.
                    if name.contains("_by") && self.builders.contains(name) {
                        *argument = call("!build", [std::mem::take(argument)]);
                    }
                }
            }
        }
    }

    fn pattern(&mut self, pattern: &mut Pattern<&'s str>) {
        match pattern {
            Pattern::Var(_) => {}
            Pattern::Arr(items) => items.iter_mut().for_each(|item| self.pattern(item)),
            Pattern::Obj(fields) => {
                for (key, value) in fields {
                    self.term(key);
                    self.pattern(value);
                }
            }
        }
    }
}
