//! Plays a candidate script as a code block, and compares its outcome with that of the run.

use super::observer::RunObserver;
use super::replay::RunReplay;
use super::{Transcript, TranscriptError};
use crate::block::{Block, BlockError, BlockRunner};

/// A candidate script that is playing.
pub(super) struct ScriptTrial {
    transcript: Transcript,
    runner: BlockRunner,
    observer: RunObserver,
}

impl ScriptTrial {
    pub(super) fn new(
        mut transcript: Transcript,
        replay: &RunReplay,
    ) -> Result<ScriptTrial, TranscriptError> {
        // A safety violation fails a script that doesn't expect it.
        if replay.session.checker().is_violated()
            && let Some(last) = transcript.steps.last_mut()
        {
            last.push("expect not safe".to_owned());
        }
        if transcript.steps.iter().any(Vec::is_empty) {
            return Err(TranscriptError::Differs);
        }
        let block = Block::parse(&transcript.script(&[])).map_err(transcript_error)?;
        Ok(ScriptTrial {
            transcript,
            runner: BlockRunner::new(block).map_err(|_| TranscriptError::Differs)?,
            observer: RunObserver::default(),
        })
    }

    /// Plays one statement or event. Returns the transcript once it has passed.
    pub(super) fn step(
        &mut self,
        replay: &RunReplay,
    ) -> Result<Option<Transcript>, TranscriptError> {
        let has_ended = self.runner.step().map_err(transcript_error)?;
        let session = self.runner.session();
        self.observer.observe(session);
        if !has_ended {
            Ok(None)
        } else if self
            .observer
            .agrees(session, (&replay.observer, &replay.session))
        {
            Ok(Some(self.transcript.clone()))
        } else {
            Err(TranscriptError::Differs)
        }
    }
}

fn transcript_error(error: BlockError) -> TranscriptError {
    match error {
        BlockError::Syntax(_) | BlockError::Failed(_) => TranscriptError::Differs,
        _ => TranscriptError::TooLong,
    }
}
