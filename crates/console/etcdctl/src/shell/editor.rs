//! `vi` and `nano`, which hand a text file to the shell's caller for editing.

use super::expanded_command::read_file;
use super::{LineResult, Shell};
use crate::etcd_flags::ExitError;
use crate::output::Output;

pub(super) const EDITOR_NAMES: [&str; 3] = ["vi", "vim", "nano"];

/// A text file that `vi` or `nano` has opened.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct EditedFile {
    /// The absolute path.
    pub path: String,
    /// The contents when the file was opened. Empty for a new file.
    pub text: String,
}

impl Shell {
    /// Allows `vi` and `nano`. After each command, the caller must then check [`Shell::edited_file`].
    pub fn enable_editor(&mut self) {
        self.has_editor = true;
    }

    /// Returns the file that is open in the editor. The rest of the line waits for [`Shell::close_editor`].
    pub fn edited_file(&self) -> Option<&EditedFile> {
        self.edited_file.as_ref()
    }

    /// Closes the editor, writes `saved_text` to its file if given, and runs the rest of the line.
    pub fn close_editor(&mut self, saved_text: Option<&str>) -> LineResult {
        if let (Some(file), Some(text)) = (self.edited_file.take(), saved_text) {
            // Like vi and nano, end the last line.
            let is_open = !text.is_empty() && !text.ends_with('\n');
            let text = text.to_owned() + if is_open { "\n" } else { "" };
            self.env.write_file(&file.path, &text, false);
            self.services.is_kubelet_due = true;
        }
        self.run_steps()
    }

    pub(super) fn open_editor(
        &mut self,
        program: &str,
        args: &[String],
    ) -> Result<LineResult, ExitError> {
        let failed = |reason: &str| (1, format!("{program}: {reason}"));
        if !self.has_editor || self.is_capturing() {
            return Err(failed(
                "there is no terminal here; change the file with sed -i",
            ));
        }
        let path = match args {
            [path] if !path.starts_with(['-', '+']) => path,
            _ => {
                return Err(failed(&format!(
                    "give one file and no options, as in {program} notes.txt"
                )));
            }
        };
        let text = if self.env.path_exists(path) {
            read_file(path, &self.env).map_err(|reason| failed(&reason))?
        } else {
            String::new()
        };
        if let Some(reason) = self.env.unwritable_reason(path) {
            return Err(failed(&format!("{path}: {reason}")));
        }
        let path = self.env.resolve(path);
        self.edited_file = Some(EditedFile { path, text });
        Ok(self.finish(Output::default(), 0))
    }
}
