//! Deprecated items of [`crate::replication`].

use crate::frame::Frame;
use crate::narrator::narrate;
use crate::replication::ValueLabeller;
use quorum_timeline::Session;

impl<'a> ValueLabeller<'a> {
    /// Builds the view model at the playhead like [`crate::frame()`], but labels each message with the value that it
    /// writes. Lost messages that get no label, such as heartbeats, are omitted.
    #[deprecated = "use `build_narrated_frame`"]
    pub fn build_labelled_frame(self, session: &Session) -> Frame {
        self.build_narrated_frame(session, &narrate(session))
    }
}
