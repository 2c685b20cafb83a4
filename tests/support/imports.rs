//! Finds the crate-internal paths in a Rust source file and resolves them relative to the crate root.

use proc_macro2::{TokenStream, TokenTree};
use std::collections::BTreeSet;
use syn::visit::{self, Visit};

/// Returns every path in the source `text` that starts with `crate`, `quorum`, `self` or `super`. `modules` is the
/// file's module path, and `name` identifies the file in a parse error.
pub(crate) fn collect(name: &str, modules: &[String], text: &str) -> BTreeSet<Import> {
    let file = syn::parse_file(text).unwrap_or_else(|error| panic!("{name}: {error}"));
    let mut visitor = ImportVisitor {
        current_module: modules.to_vec(),
        imports: BTreeSet::new(),
    };
    visitor.visit_file(&file);
    visitor.imports
}

/// Returns each path in a `use` tree, with the name that it is imported as.
pub(crate) fn flatten_use_tree(tree: &syn::UseTree) -> Vec<(Vec<String>, String)> {
    fn walk(tree: &syn::UseTree, prefix: &[String], out: &mut Vec<(Vec<String>, String)>) {
        let with = |ident: &syn::Ident| {
            let mut path = prefix.to_vec();
            if ident != "self" || prefix.is_empty() {
                path.push(ident.to_string());
            }
            path
        };
        match tree {
            syn::UseTree::Path(path) => walk(&path.tree, &with(&path.ident), out),
            syn::UseTree::Name(name) => {
                let path = with(&name.ident);
                let last = path.last().cloned().unwrap_or_default();
                out.push((path, last));
            }
            syn::UseTree::Rename(name) => out.push((with(&name.ident), name.rename.to_string())),
            syn::UseTree::Glob(_) => out.push((prefix.to_vec(), "*".to_owned())),
            syn::UseTree::Group(group) => {
                for tree in &group.items {
                    walk(tree, prefix, out);
                }
            }
        }
    }
    let mut out = Vec::new();
    walk(tree, &[], &mut out);
    out
}

/// A path's target, resolved relative to the crate root.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ImportTarget {
    /// An item inside the crate, with its full path from the root.
    BelowRoot(Vec<String>),
    /// The crate root itself.
    Root,
    /// A path with more `super` segments than there are parent modules.
    AboveRoot,
}

/// A crate-internal path in a source file, with its resolved target.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Import {
    /// Segments of the path as written in the source.
    pub segments: Vec<String>,
    pub target: ImportTarget,
}

/// Syntax tree visitor that collects crate-internal paths.
struct ImportVisitor {
    /// Path of the module being visited, including inline modules.
    current_module: Vec<String>,
    imports: BTreeSet<Import>,
}

impl ImportVisitor {
    fn record_path(&mut self, segments: Vec<String>) {
        let mut resolved: Vec<String> = match segments.first().map(String::as_str) {
            Some("crate" | "quorum") => Vec::new(),
            Some("self" | "super") => self.current_module.clone(),
            _ => return,
        };
        for part in &segments {
            match part.as_str() {
                "crate" | "quorum" | "self" => {}
                "super" => {
                    if resolved.pop().is_none() {
                        let target = ImportTarget::AboveRoot;
                        self.imports.insert(Import { segments, target });
                        return;
                    }
                }
                name => resolved.push(name.to_owned()),
            }
        }
        let target = if resolved.is_empty() {
            ImportTarget::Root
        } else {
            ImportTarget::BelowRoot(resolved)
        };
        self.imports.insert(Import { segments, target });
    }
}

impl<'ast> Visit<'ast> for ImportVisitor {
    fn visit_item_mod(&mut self, item: &'ast syn::ItemMod) {
        // Crates share their test helpers through `#[path]`.
        if item.ident == "test_support" {
            return;
        }
        let moved = item.attrs.iter().any(|attr| attr.path().is_ident("path"));
        assert!(!moved, "#[path] hides where the module {} is", item.ident);
        self.current_module.push(item.ident.to_string());
        visit::visit_item_mod(self, item);
        self.current_module.pop();
    }

    fn visit_item_use(&mut self, item: &'ast syn::ItemUse) {
        for (path, _) in flatten_use_tree(&item.tree) {
            self.record_path(path);
        }
    }

    fn visit_item_extern_crate(&mut self, item: &'ast syn::ItemExternCrate) {
        if item.ident == "self" {
            self.record_path(vec!["crate".to_owned()]);
        }
    }

    fn visit_path(&mut self, path: &'ast syn::Path) {
        let parts = path.segments.iter().map(|part| part.ident.to_string());
        let parts: Vec<String> = parts.collect();
        // A bare `self` is a receiver, not a module.
        if parts.len() > 1 {
            self.record_path(parts);
        }
        visit::visit_path(self, path);
    }

    /// `pub(super)` and `pub(in …)` import nothing.
    fn visit_visibility(&mut self, _: &'ast syn::Visibility) {}

    /// Scans a macro's tokens for paths, since `syn` does not parse macro input.
    fn visit_macro(&mut self, mac: &'ast syn::Macro) {
        let mut words = Vec::new();
        flatten_tokens(mac.tokens.clone(), &mut words);
        for at in 0..words.len() {
            let first = matches!(words[at].as_str(), "crate" | "super");
            let starts_path = first && (at == 0 || words[at - 1] != ":");
            if starts_path {
                let mut path = vec![words[at].clone()];
                let mut rest = &words[at + 1..];
                while let [colon, other, name, more @ ..] = rest
                    && colon == ":"
                    && other == ":"
                {
                    path.push(name.clone());
                    rest = more;
                }
                if path.len() > 1 {
                    self.record_path(path);
                }
            }
        }
        visit::visit_macro(self, mac);
    }
}

/// Appends a macro input's tokens to `words` as strings. A group starts with `(`, and a literal becomes `literal`.
fn flatten_tokens(tokens: TokenStream, words: &mut Vec<String>) {
    for token in tokens {
        match token {
            TokenTree::Group(group) => {
                words.push("(".to_owned());
                flatten_tokens(group.stream(), words);
            }
            TokenTree::Ident(ident) => words.push(ident.to_string()),
            TokenTree::Punct(punct) => words.push(punct.as_char().to_string()),
            TokenTree::Literal(_) => words.push("literal".to_owned()),
        }
    }
}
