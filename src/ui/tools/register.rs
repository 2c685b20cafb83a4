//! Makes everything that follows from the table of the tools.

/// See the table in `mod.rs`.
macro_rules! register_tools {
    (
        sidebar { $($tool:ident $own:ident $name:literal $own_tab:literal $([$key:literal $help:literal])?;)* }
        tools { $($variant:ident($module:ident))* }
        views { $($(#[$doc:meta])* $view:ident $area:ident $title:literal $tab:literal $focus:literal $button:tt)* }
    ) => {
        /// The places of the rows.
        #[repr(u8)]
        enum ViewIndex { $($tool,)* $($view,)* }

        #[expect(non_upper_case_globals, reason = "they are used like the variants of an enum")]
        impl ViewId {
            $(pub const $tool: ViewId = ViewId(ViewIndex::$tool as u8);)*
            $($(#[$doc])* pub const $view: ViewId = ViewId(ViewIndex::$view as u8);)*
            pub const ALL: &[ViewId] = &[$(ViewId::$tool,)* $(ViewId::$view,)*];
        }

        const VIEW_INFOS: &[ViewInfo] = &[
            $(ViewInfo {
                area: PageArea::Sidebar,
                title: key!($name),
                tab_id: $own_tab,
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

        /// What people can ask of the page: of its tools, of its layout, or of nobody in particular.
        #[derive(Clone, PartialEq, Debug)]
        pub enum Message {
            Navigate(Navigation),
            Player(PlayerMessage),
            Layout(layout::Message),
            $($tool($own::Message),)*
            $($variant($module::Message),)*
        }

        impl_dispatch! {
            Message {
                Navigate(Navigation),
                Player(PlayerMessage),
                Layout(layout::Message),
                $($tool($own::Message),)*
                $($variant($module::Message),)*
            }
        }

        #[derive(Default)]
        pub struct Tools {
            $(pub $own: Cached<$own::State>,)*
            $(pub $module: Cached<$module::State>,)*
        }

        impl Message {
            /// The chunk with the tool that this message is for.
            pub fn chunk(&self) -> Chunk {
                match self {
                    $(Message::$tool(_) => $own::State::CHUNK,)*
                    $(Message::$variant(_) => $module::State::CHUNK,)*
                    _ => Chunk::Core,
                }
            }
        }

        /// Each function is for the tools of one chunk, whose number is `C`. So it is compiled without the code of the others.
        impl Tools {
            /// Has a tool do what a message asks for. Returns the message if it is for none of them.
            pub fn update<const C: u8>(&mut self, message: Message, player: &mut Player) -> Option<Message> {
                match message {
                    $(Message::$tool(message) if is_in_chunk!($own, C) => self.$own.update(message, player),)*
                    $(Message::$variant(message) if is_in_chunk!($module, C) => self.$module.update(message, player),)*
                    other => return Some(other),
                }
                None
            }

            pub fn apply_lifecycle<const C: u8>(&mut self, event: Lifecycle) {
                $(if is_in_chunk!($own, C) { self.$own.apply(event) })*
                $(if is_in_chunk!($module, C) { self.$module.apply(event) })*
            }

            /// The message that continues the background work, and the pause before it in milliseconds.
            pub fn background_work<const C: u8>(&self) -> Option<(Message, u32)> {
                $(if is_in_chunk!($own, C) && let Some((message, ms)) = self.$own.background_work() {
                    return Some((message.into(), ms));
                })*
                $(if is_in_chunk!($module, C) && let Some((message, ms)) = self.$module.background_work() {
                    return Some((message.into(), ms));
                })*
                None
            }
        }

        impl Tools {
            /// Draws a tool of the sidebar.
            pub fn view_sidebar(&self, view: ViewId, player: &Player) -> Html {
                match view {
                    $(ViewId::$tool => self.$own.view(player),)*
                    _ => Html::default(),
                }
            }

            /// Whether a tool of the sidebar has anything to show.
            pub fn has_content(&self, view: ViewId) -> bool {
                match view {
                    $(ViewId::$tool => self.$own.has_content(),)*
                    _ => false,
                }
            }
        }
    };
}

/// Whether a tool is in the chunk with this number. The compiler knows the answer.
macro_rules! is_in_chunk {
    ($module:ident, $chunk:ident) => {
        (const { $module::State::CHUNK as u8 == $chunk })
    };
}
pub(super) use {is_in_chunk, register_tools};
