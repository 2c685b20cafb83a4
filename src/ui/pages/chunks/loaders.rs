//! The code that loads each chunk of `chunk_table!`, and that calls into it through tables of function pointers.

use crate::ui::player::{Chunk, Lifecycle, Player, chunk_table};
use crate::ui::tools::{Message, Tools};
use std::cell::Cell;

/// Defines a chunk's module, whose functions call the given bodies once the chunk is loaded.
macro_rules! entry_points {
    ($module:ident { $($(#[$doc:meta])* fn $name:ident($($value:ident: $kind:ty),*) $(-> $result:ty)? $body:block)* }) => {
        pub(crate) mod $module {
            use super::*;

            pub(super) struct EntryPoints {
                $($name: fn($($kind),*) $(-> $result)?,)*
            }

            pub(super) const ENTRY_POINTS: EntryPoints = EntryPoints { $($name: |$($value),*| $body,)* };

            $($(#[$doc])* pub(crate) fn $name($($value: $kind),*) $(-> $result)? {
                match loaders::$module::LOADED.get() {
                    Some((entry_points, _)) => (entry_points.$name)($($value),*),
                    None => loaders::panic_not_loaded(concat!(stringify!($module), "::", stringify!($name))),
                }
            })*
        }
    };
}
pub(super) use entry_points;

#[cold]
pub(super) fn panic_not_loaded(function: &str) -> ! {
    panic!("{function} was called before its chunk was loaded")
}

/// The entry points into the tools of one chunk.
pub(super) struct ToolHooks {
    update: fn(&mut Tools, Message, &mut Player) -> Option<Message>,
    apply_lifecycle: fn(&mut Tools, Lifecycle),
    background_work: fn(&Tools) -> Option<(Message, u32)>,
}

const fn tool_hooks<const CHUNK: u8>() -> ToolHooks {
    ToolHooks {
        update: Tools::update::<CHUNK>,
        apply_lifecycle: Tools::apply_lifecycle::<CHUNK>,
        background_work: Tools::background_work::<CHUNK>,
    }
}

macro_rules! define_loaders {
    ($($(#[$doc:meta])* $chunk:ident in $module:ident, needs [$($needed:ident),*], preloaded for $parameters:tt;)*) => {
        $(pub(super) mod $module {
            use super::super::$module::{ENTRY_POINTS, EntryPoints};
            use super::*;

            type Code = &'static (EntryPoints, ToolHooks);
            const CODE: Code = &(ENTRY_POINTS, tool_hooks::<{ Chunk::$chunk as u8 }>());

            thread_local! {
                pub(in super::super) static LOADED: Cell<Option<Code>> =
                    const { Cell::new(if cfg!(feature = "split") { None } else { Some(CODE) }) };
            }

            /// Marks this chunk and those that it needs as loaded. That references all their entry points, so
            /// wasm-split downloads their code with this chunk, and doesn't divide it by what this chunk uses.
            pub(super) fn install() {
                $($needed::install();)*
                // If LLVM sees that this is the only value ever stored, it calls the entry points directly, and
                // their code ends up in the first module.
                LOADED.set(Some(std::hint::black_box(CODE)));
            }

            #[cfg(feature = "split")]
            #[wasm_split_helpers::wasm_split($module, fallible)]
            pub(super) fn load() -> Result<(), wasm_split_helpers::SplitLoaderError> {
                install();
                Ok(())
            }

            #[cfg(not(feature = "split"))]
            pub(super) async fn load() {
                install();
            }
        })*

        /// Makes the caller's chunk need all others.
        pub(crate) fn install_all() {
            $($module::install();)*
        }

        impl Chunk {
            /// Downloads the chunk. Check [`Chunk::is_loaded`] for the result, and call again to retry.
            pub(crate) async fn load(self) {
                match self {
                    $(Chunk::$chunk if !self.is_loaded() => _ = $module::load().await,)*
                    _ => {}
                }
            }

            pub(crate) fn is_loaded(self) -> bool {
                self.loaded_tools().is_some()
            }

            fn loaded_tools(self) -> Option<&'static ToolHooks> {
                match self {
                    Chunk::Core => Some(&const { tool_hooks::<{ Chunk::Core as u8 }>() }),
                    $(Chunk::$chunk => $module::LOADED.get().map(|(_, hooks)| hooks),)*
                }
            }

            /// Marks every chunk except the core as unloaded on this thread, as when the app starts in a browser.
            #[cfg(test)]
            pub(crate) fn unload_all() {
                $($module::LOADED.take();)*
            }
        }
    };
}
chunk_table!(define_loaders);

/// Sends a lifecycle event to the tools of all loaded chunks. The others are still in their initial state.
pub(crate) fn apply_lifecycle(tools: &mut Tools, event: Lifecycle) {
    for hooks in Chunk::ALL.iter().filter_map(|chunk| chunk.loaded_tools()) {
        (hooks.apply_lifecycle)(tools, event);
    }
}

/// Passes a message to the tool (UI panel) that handles it. Returns `Some(message)` if no tool handles it.
pub(crate) fn update_tool(
    tools: &mut Tools,
    message: Message,
    player: &mut Player,
) -> Option<Message> {
    match message.chunk().loaded_tools() {
        Some(hooks) => (hooks.update)(tools, message, player),
        None => panic_not_loaded(message.chunk().name()),
    }
}

/// Returns the first result of `Tool::next_background_message` among the tools of all loaded chunks.
pub(crate) fn next_background_message(tools: &Tools) -> Option<(Message, u32)> {
    let mut loaded = Chunk::ALL.iter().filter_map(|chunk| chunk.loaded_tools());
    loaded.find_map(|hooks| (hooks.background_work)(tools))
}
