//! Compiles a filter together with its library, and runs it.

use super::context::{Globals, Jq};
use super::limits::{Limits, TOO_DEEP};
use super::rewrite::Rewriter;
use super::{functions, guards, paths, syntax};
use jaq_core::compile::Undefined;
use jaq_core::load::parse::Def;
use jaq_core::load::{self, Arena, File, Loader};
use jaq_core::{Compiler, Ctx, Filter, ValXs, Vars};
use jaq_json::Val;
use std::cell::RefCell;
use std::collections::VecDeque;

/// The names in jaq's library that are left out. They need the host, or native functions that are not in the build.
const OMITTED: &str = "halt halt_error stderr debug todate fromdate nan isnan isnormal normals logb significand drem \
                       nexttoward scalb gamma tobytes bsearch join @sh @html @htmld @uri @urid";

/// The native functions whose outputs need no measuring: they are parts of their inputs, or measured already.
const NOT_BUILDERS: [&str; 9] = [
    "!index", "!values", "!compare", "_recurse", "_type", "first", "last", "limit", "skip",
];

/// The name of the definition that holds the user's filter.
const MAIN: &str = "_main_filter";

pub(super) struct Program {
    filter: Filter<Jq>,
    variables: Vars<Val>,
    /// Whether the filter calls `input` or `inputs`.
    pub reads_inputs: bool,
    /// The input values that have not been processed yet.
    pub inputs: RefCell<VecDeque<Val>>,
    pub limits: Limits,
}

impl Program {
    /// Compiles a filter. The names of the variables start with `$`.
    pub(crate) fn compile(code: &str, variables: &[(String, Val)]) -> Result<Program, String> {
        let is_included = |name: &str| !OMITTED.split(' ').any(|omitted| omitted == name);
        // Of two native functions with the same name, jaq uses the first.
        let mut natives = functions::natives();
        natives.extend(guards::natives().into_iter().chain(paths::natives()));
        natives.extend((jaq_core::funs().chain(jaq_std::base_funs())).chain(jaq_json::funs()));
        natives.retain(|(name, ..)| is_included(name));
        let prelude = load::parse(include_str!("prelude.jq"), |parser| parser.defs());
        let library = (jaq_core::defs().chain(jaq_std::defs())).chain(jaq_json::defs());
        let library = library.filter(|definition| is_included(definition.name));

        let code = syntax::decode_surrogates(code);
        let arena = Arena::default();
        let mut definitions: Vec<Def<&str>> = library.chain(prelude.unwrap_or_default()).collect();
        let names = natives.iter().map(|(name, ..)| *name);
        let builders = names.filter(|name| !NOT_BUILDERS.contains(name)).collect();
        let mut rewriter = Rewriter::new(&arena, builders);
        (definitions.iter_mut()).for_each(|definition| rewriter.definition(definition));
        // jaq compiles a syntax tree only as part of the prelude.
        let mut main = Def {
            name: MAIN,
            args: Vec::new(),
            body: syntax::parse(&code)?,
        };
        rewriter.reads_inputs = false;
        rewriter.definition(&mut main);
        if rewriter.is_too_deep {
            return Err(TOO_DEEP.to_owned());
        }
        definitions.push(main);

        let file = File {
            code: MAIN,
            path: (),
        };
        let modules = Loader::new(definitions).load(&arena, file);
        let filter = Compiler::default()
            .with_funs(natives)
            .with_global_vars(variables.iter().map(|(name, _)| name.as_str()))
            .compile(modules.map_err(|_| "cannot load the filter")?)
            .map_err(|files| match &files[0].1[0] {
                (name, Undefined::Filter(arity)) => {
                    format!("{name}/{arity} is not defined in this console")
                }
                (name, _) => format!("{name} is not defined in this console"),
            })?;
        Ok(Program {
            filter,
            variables: Vars::new(variables.iter().map(|(_, value)| value.clone())),
            reads_inputs: rewriter.reads_inputs,
            inputs: RefCell::default(),
            limits: Limits::default(),
        })
    }

    pub(crate) fn run(&self, input: Val) -> ValXs<'_, Val> {
        let globals = Globals {
            lut: &self.filter.lut,
            limits: &self.limits,
            inputs: &self.inputs,
        };
        let context = Ctx::<Jq>::new(globals, self.variables.clone());
        self.filter.id.run((context, input))
    }
}
