//! Makes everything that follows from the table of the tools.

/// See the table in `mod.rs`.
macro_rules! register {
    (
        sidebar { $($tool:ident $own:ident $name:literal $own_tab:literal $([$key:literal $help:literal])?;)* }
        tools { $($variant:ident($module:ident))* }
        views { $($(#[$doc:meta])* $view:ident $area:ident $title:literal $tab:literal $focus:literal $button:tt)* }
    ) => {
        /// The places of the rows.
        #[repr(u8)]
        enum Place { $($tool,)* $($view,)* }

        #[expect(non_upper_case_globals, reason = "they are used like the variants of an enum")]
        impl ViewId {
            $(pub const $tool: ViewId = ViewId(Place::$tool as u8);)*
            $($(#[$doc])* pub const $view: ViewId = ViewId(Place::$view as u8);)*
            pub const ALL: &[ViewId] = &[$(ViewId::$tool,)* $(ViewId::$view,)*];
        }

        const ROWS: &[ViewRow] = &[
            $(ViewRow {
                area: Area::Sidebar,
                title: key!($name),
                tab: $own_tab,
                focus: "#left [aria-selected=true]",
                button: "#open-left, #open-left-sheet",
                key: [$(Some(($key, key!($help))),)? None][0],
            },)*
            $(ViewRow {
                area: Area::$area,
                title: key!($title),
                tab: $tab,
                focus: $focus,
                button: $button,
                key: None,
            },)*
        ];

        /// What people can ask of the page: of its tools, of its layout, or of nobody in particular.
        #[derive(Clone, PartialEq, Debug)]
        pub enum Message {
            Navigate(Navigation),
            Control(Control),
            Layout(layout::Message),
            $($tool($own::Message),)*
            $($variant($module::Message),)*
        }

        requests! {
            Message {
                Navigate(Navigation),
                Control(Control),
                Layout(layout::Message),
                $($tool($own::Message),)*
                $($variant($module::Message),)*
            }
        }

        #[derive(Default)]
        pub struct Tools {
            $(pub $own: Tracked<$own::State>,)*
            $(pub $module: Tracked<$module::State>,)*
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
            pub fn update<const C: u8>(&mut self, message: Message, run: &mut Run) -> Option<Message> {
                match message {
                    $(Message::$tool(message) if is_in!($own, C) => self.$own.update(message, run),)*
                    $(Message::$variant(message) if is_in!($module, C) => self.$module.update(message, run),)*
                    other => return Some(other),
                }
                None
            }

            pub fn keep_up<const C: u8>(&mut self, upkeep: Upkeep) {
                $(if is_in!($own, C) { self.$own.keep_up(upkeep) })*
                $(if is_in!($module, C) { self.$module.keep_up(upkeep) })*
            }

            /// The message that continues the background work, and the pause before it in milliseconds.
            pub fn background<const C: u8>(&self) -> Option<(Message, u32)> {
                $(if is_in!($own, C) && let Some((message, ms)) = self.$own.background() {
                    return Some((message.into(), ms));
                })*
                $(if is_in!($module, C) && let Some((message, ms)) = self.$module.background() {
                    return Some((message.into(), ms));
                })*
                None
            }
        }

        impl Tools {
            /// Draws a tool of the sidebar.
            pub fn sidebar(&self, view: ViewId, run: &Run) -> Html {
                match view {
                    $(ViewId::$tool => self.$own.view(run),)*
                    _ => Html::default(),
                }
            }

            /// Whether a tool of the sidebar has anything to show.
            pub fn is_begun(&self, view: ViewId) -> bool {
                match view {
                    $(ViewId::$tool => self.$own.is_begun(),)*
                    _ => false,
                }
            }
        }
    };
}

/// Whether a tool is in the chunk with this number. The compiler knows the answer.
macro_rules! is_in {
    ($module:ident, $chunk:ident) => {
        (const { $module::State::CHUNK as u8 == $chunk })
    };
}
pub(super) use {is_in, register};
