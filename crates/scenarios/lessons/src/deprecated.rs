//! Items that exist only because they were released. The project itself uses none of them.
#![allow(deprecated, reason = "the deprecated items use each other")]

use crate::submission::sanitize_name;

quorum_base::deprecated_aliases! {
    "ForwardLabel" => pub use crate::ForwardLabel as Forward;
    "Grade" => pub type Judged = crate::Grade;
    "HintOutcome" => pub use crate::HintOutcome as Help;
    "Highlight" => pub use crate::Highlight as Halo;
    "HighlightTarget" => pub use crate::HighlightTarget as Mark;
    "HighlightedText" => pub type Read<'a> = crate::HighlightedText<'a>;
    "LessonLinkError" => pub use crate::LessonLinkError as HandoutError;
    "Lint" => pub type Flaw = crate::Lint;
    "MAX_EXPLANATION_CHARS" => pub const MAX_EXPLANATION: usize = crate::MAX_EXPLANATION_CHARS;
    "MAX_HIGHLIGHTS" => pub const MAX_MARKS: usize = crate::MAX_HIGHLIGHTS;
    "PackagedLesson" => pub type Packed = crate::PackagedLesson;
    "PlayedLesson" => pub type Played = crate::PlayedLesson;
    "SCORM_ASSETS" => pub const NEEDED: [&str; 2] = crate::SCORM_ASSETS;
    "SharedLesson" => pub use crate::SharedLesson as Handout;
    "SolutionSearchResult" => pub type Shorter = crate::SolutionSearchResult;
    "StepPhase" => pub use crate::StepPhase as Phase;
    "StyledSpan" => pub type Span = crate::StyledSpan;
    "Submission" => pub type Proof = crate::Submission;
    "SubmissionError" => pub use crate::SubmissionError as ProofError;
    "UiPart" => pub use crate::UiPart as Part;
    "build_scorm_package" => pub fn package(title: &str, lessons: &[crate::PackagedLesson], files: &[(&str, &[u8])]) -> Result<Vec<u8>, rawzip::Error> { crate::build_scorm_package(title, lessons, files) }
    "check_with_source" => pub fn check_file(lesson: &crate::Lesson, text: &str) -> Vec<crate::Lint> { crate::check_with_source(lesson, text) }
    "compare_translated_decisions" => pub fn compare_decisions(lesson: &str, other: &str) -> Vec<crate::Lint> { crate::compare_translated_decisions(lesson, other) }
    "compare_translated_prompts" => pub fn compare_explanations(lesson: &str, other: &str) -> Vec<crate::Lint> { crate::compare_translated_prompts(lesson, other) }
    "compare_translated_puzzles" => pub fn compare_puzzles(lesson: &str, other: &str) -> Vec<crate::Lint> { crate::compare_translated_puzzles(lesson, other) }
    "compare_translation" => pub fn compare(lesson: &crate::Lesson, other: &crate::Lesson) -> Vec<crate::Lint> { crate::compare_translation(lesson, other) }
    "escape_spreadsheet_cell" => pub fn cell(text: &str) -> String { crate::escape_spreadsheet_cell(text) }
    "explain_prompts" => pub fn to_explain(lesson: &str) -> Vec<Option<crate::Text>> { crate::explain_prompts(lesson) }
    "find_flaky_puzzles" => pub fn notes(lesson: &crate::Lesson, text: &str) -> Vec<crate::Lint> { crate::find_flaky_puzzles(lesson, text) }
    "find_shorter_solution" => pub fn shorter(lesson: &crate::Lesson, step: usize, runs: usize) -> Result<crate::SolutionSearchResult, quorum_script::Failure> { crate::find_shorter_solution(lesson, step, runs) }
    "play_with_edition_fallback" => pub fn play_text(lesson: &mut crate::Lesson, text: &str) -> Result<(quorum_timeline::Session, crate::PlayedLesson), quorum_script::Failure> { crate::play_with_edition_fallback(lesson, text) }
    "is_puzzle_by_step" => pub fn puzzles(lesson: &str) -> Vec<bool> { crate::is_puzzle_by_step(lesson) }
    "script_to_lesson_markdown" => pub fn from_script(script: &str) -> Option<String> { crate::script_to_lesson_markdown(script) }
    "step_epilogues" => pub fn afterwords(lesson: &str) -> Vec<crate::Text> { crate::step_epilogues(lesson) }
}

impl crate::Guide {
    quorum_base::deprecated_aliases! {
        "Guide::choose_answer" => pub fn answer(&mut self, choice: usize, session: &mut quorum_timeline::Session) { self.choose_answer(choice, session) }
        "Guide::chosen_answer" => pub fn answered(&self) -> Option<usize> { self.chosen_answer() }
        "Guide::feedback" => pub fn reply(&self) -> Option<crate::HighlightedText<'_>> { self.feedback() }
        "Guide::forward_label" => pub fn forward(&self) -> crate::ForwardLabel { self.forward_label() }
        "Guide::goals_reached" => pub fn reached(&self) -> usize { self.goals_reached() }
        "Guide::has_previous_attempt" => pub fn has_own_run(&self) -> bool { self.has_previous_attempt() }
        "Guide::highlights" => pub fn halos(&self) -> Vec<&crate::Highlight> { self.highlights() }
        "Guide::is_frozen" => pub fn is_still(&self) -> bool { self.is_frozen() }
        "Guide::load_extras" => pub fn read_file(&mut self, text: &str, session: &mut quorum_timeline::Session) -> bool { self.load_extras(text, session) }
        "Guide::move_count" => pub fn moves(&self, session: &quorum_timeline::Session) -> usize { self.move_count(session) }
        "Guide::open_step" => pub fn open(&mut self, step: usize, session: &mut quorum_timeline::Session) { self.open_step(step, session) }
        "Guide::play_solution" => pub fn show_me(&mut self, session: &mut quorum_timeline::Session) { self.play_solution(session) }
        "Guide::played_step" => pub fn place(&self) -> &crate::PlayedStep { self.played_step() }
        "Guide::poll" => pub fn watch(&mut self, session: &mut quorum_timeline::Session) -> Option<crate::GuideEvent> { self.poll(session) }
        "Guide::reference_move_count" => pub fn fewest_moves(&self) -> usize { self.reference_move_count() }
        "Guide::request_hint" => pub fn help(&mut self, session: &quorum_timeline::Session) -> crate::HintOutcome { self.request_hint(session) }
        "Guide::return_to_lesson" => pub fn come_back(&mut self, session: &mut quorum_timeline::Session) { self.return_to_lesson(session) }
        "Guide::reveal_hint" => pub fn hint(&mut self) -> bool { self.reveal_hint() }
        "Guide::revealed_hints" => pub fn hints(&self) -> Vec<crate::HighlightedText<'_>> { self.revealed_hints() }
        "Guide::session_generation" => pub fn runs(&self) -> u64 { self.session_generation() }
        "Guide::show_previous_attempt" => pub fn show_own_run(&self, session: &mut quorum_timeline::Session) { self.show_previous_attempt(session) }
        "Guide::solved_run" => pub fn done(&self) -> Option<&quorum_timeline::Recording> { self.solved_run() }
        "Guide::step_index" => pub fn number(&self) -> usize { self.step_index() }
        "Guide::switch_translation" => pub fn translate(&mut self, lesson: crate::Lesson) -> bool { self.switch_translation(lesson) }
        "Guide::take_replaced_session" => pub fn take_left(&mut self) -> Option<Box<quorum_timeline::Session>> { self.take_replaced_session() }
        "Guide::us_until_key_moment" => pub fn until_moment(&self, session: &quorum_timeline::Session) -> Option<u64> { self.us_until_key_moment(session) }
        "Guide::visible_parts" => pub fn parts(&self) -> Vec<crate::UiPart> { self.visible_parts() }
    }
}

impl crate::Homework {
    quorum_base::deprecated_aliases! {
        "Homework::student_in_link" => pub fn named_in(link: &str) -> String { Self::student_in_link(link) }
        "Homework::step_submission" => pub fn proof(&self, step: usize) -> Result<crate::Submission, crate::SubmissionError> { self.step_submission(step) }
        "Homework::to_link_unchecked" => pub fn to_text(&self) -> String { self.to_link_unchecked() }
    }
}

impl crate::Lesson {
    quorum_base::deprecated_aliases! {
        "Lesson::interactive_step_count" => pub fn asking(&self) -> usize { self.interactive_step_count() }
        "Lesson::linked_lessons" => pub fn linked(&self) -> Vec<(usize, &str)> { self.linked_lessons() }
    }
}

impl crate::PlayedStep {
    quorum_base::deprecated_aliases! {
        "PlayedStep::texts_and_highlights" => pub fn read<'a>(&'a self, step: &'a crate::Step) -> impl Iterator<Item = crate::HighlightedText<'a>> { self.texts_and_highlights(step) }
    }
}

impl crate::SharedLesson {
    quorum_base::deprecated_aliases! {
        "SharedLesson::from_translations" => pub fn translated<'a>(texts: impl IntoIterator<Item = (&'a str, &'a str)>) -> crate::SharedLesson { Self::from_translations(texts) }
        "SharedLesson::is_generated_name" => pub fn is_name(name: &str) -> bool { Self::is_generated_name(name) }
        "SharedLesson::source_in_language" => pub fn in_language(&self, code: &str) -> &str { self.source_in_language(code) }
    }
}

impl crate::Step {
    quorum_base::deprecated_aliases! {
        "Step::is_interactive" => pub fn asks(&self) -> bool { self.is_interactive() }
        "Step::ui_parts" => pub fn parts(&self) -> impl Iterator<Item = crate::UiPart> { self.ui_parts() }
    }
}

impl crate::StepPhase {
    quorum_base::deprecated_aliases! {
        "StepPhase::is_playing" => pub fn plays(self) -> bool { self.is_playing() }
    }
}

impl crate::Submission {
    quorum_base::deprecated_aliases! {
        "Submission::grade" => pub fn judge(&self, lesson: &crate::Lesson) -> Result<crate::Grade, crate::SubmissionError> { self.grade(lesson) }
    }
}

/// Sanitizes untrusted text for a spreadsheet cell, so that it is never evaluated as a formula.
#[deprecated = "the app no longer uses it"]
pub fn escape_spreadsheet_cell(text: &str) -> String {
    let text = sanitize_name(text);
    if text.starts_with(['=', '+', '-', '@']) {
        format!("'{text}")
    } else {
        text
    }
}
