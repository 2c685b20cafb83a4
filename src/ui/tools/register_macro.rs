//! The `register_tools!` macro, which generates the code that routes messages to tools.

/// Generates the `ViewId` constants, the top-level `Message` enum and the `Tools` struct from the table in `mod.rs`.
macro_rules! register_tools {
    (
        sidebar { $($tool:ident $tool_mod:ident $name:literal $tool_tab:literal $([$key:literal $help:literal])?;)* }
        tools { $($variant:ident($module:ident))* }
        views { $($(#[$doc:meta])* $view:ident $area:ident $title:literal $tab:literal $focus:literal $button:tt)* }
    ) => {
        /// The index of each view in `VIEW_INFOS`.
        #[repr(u8)]
        enum ViewIndex { $($tool,)* $($view,)* }

        #[expect(non_upper_case_globals, reason = "they are used like the variants of an enum")]
        impl ViewId {
            $(pub(crate) const $tool: ViewId = ViewId(ViewIndex::$tool as u8);)*
            $($(#[$doc])* pub(crate) const $view: ViewId = ViewId(ViewIndex::$view as u8);)*
            pub(crate) const ALL: &[ViewId] = &[$(ViewId::$tool,)* $(ViewId::$view,)*];
        }

        const VIEW_INFOS: &[ViewInfo] = &[
            $(ViewInfo {
                area: PageArea::Sidebar,
                title: key!($name),
                tab_id: $tool_tab,
                focus_selector: "#left [aria-selected=true]",
                opener_selector: "#open-left, #open-left-sheet",
                shortcut: [$(Some(($key, key!($help))),)? None][0],
            },)*
            $(ViewInfo {
                area: PageArea::$area,
                title: key!($title),
                tab_id: $tab,
                focus_selector: $focus,
                opener_selector: $button,
                shortcut: None,
            },)*
        ];

        /// The top-level UI message: for navigation, the player, the page layout or one of the tools.
        #[derive(Clone, PartialEq, Debug)]
        pub(crate) enum Message {
            Navigate(Navigation),
            Player(PlayerMessage),
            Layout(layout::Message),
            $($tool($tool_mod::Message),)*
            $($variant($module::Message),)*
        }

        impl_dispatch! {
            Message {
                Navigate(Navigation),
                Player(PlayerMessage),
                Layout(layout::Message),
                $($tool($tool_mod::Message),)*
                $($variant($module::Message),)*
            }
        }

        #[derive(Default)]
        pub(crate) struct Tools {
            $(pub $tool_mod: CachedTool<$tool_mod::State>,)*
            $(pub $module: CachedTool<$module::State>,)*
        }

        impl Message {
            /// Returns the chunk (lazily loaded Wasm) that contains the code to handle this message.
            pub(crate) fn chunk(&self) -> Chunk {
                match self {
                    $(Message::$tool(_) => $tool_mod::State::CHUNK,)*
                    $(Message::$variant(_) => $module::State::CHUNK,)*
                    _ => Chunk::Core,
                }
            }
        }

        /// Each method covers only the tools in the Wasm chunk numbered `C`, so it doesn't link in the other tools'
        /// code.
        impl Tools {
            /// Passes a message to its tool's `update`. Returns the message if it isn't for a tool in chunk `C`.
            pub(crate) fn update<const C: u8>(&mut self, message: Message, player: &mut Player) -> Option<Message> {
                match message {
                    $(Message::$tool(message) if is_in_chunk!($tool_mod, C) => self.$tool_mod.update(message, player),)*
                    $(Message::$variant(message) if is_in_chunk!($module, C) => self.$module.update(message, player),)*
                    other => return Some(other),
                }
                None
            }

            pub(crate) fn apply_lifecycle<const C: u8>(&mut self, event: Lifecycle) {
                $(if is_in_chunk!($tool_mod, C) { self.$tool_mod.apply(event) })*
                $(if is_in_chunk!($module, C) { self.$module.apply(event) })*
            }

            /// Returns the message that continues a tool's background work, and the delay before sending it in
            /// milliseconds.
            pub(crate) fn background_work<const C: u8>(&self) -> Option<(Message, u32)> {
                $(if is_in_chunk!($tool_mod, C) && let Some((message, ms)) = self.$tool_mod.next_background_message() {
                    return Some((message.into(), ms));
                })*
                $(if is_in_chunk!($module, C) && let Some((message, ms)) = self.$module.next_background_message() {
                    return Some((message.into(), ms));
                })*
                None
            }
        }

        impl Tools {
            /// Renders a sidebar tool, or nothing if `view` isn't in the sidebar.
            pub(crate) fn view_sidebar(&self, view: ViewId, player: &Player) -> Html {
                match view {
                    $(ViewId::$tool => self.$tool_mod.view(player),)*
                    _ => Html::default(),
                }
            }

            /// Returns whether `view` is a sidebar tool that has anything to show.
            pub(crate) fn has_content(&self, view: ViewId) -> bool {
                match view {
                    $(ViewId::$tool => self.$tool_mod.has_content(),)*
                    _ => false,
                }
            }
        }
    };
}

/// Checks at compile time whether a tool's code is in the Wasm chunk with the given number.
macro_rules! is_in_chunk {
    ($module:ident, $chunk:ident) => {
        (const { $module::State::CHUNK as u8 == $chunk })
    };
}
pub(super) use {is_in_chunk, register_tools};
