//! Deprecated aliases of released names. The project itself uses none of them.

quorum_base::deprecated_aliases! {
    "ForwardLabel" => pub use crate::ForwardLabel as Forward;
    "Grade" => pub type Judged = crate::Grade;
    "HelpOutcome" => pub use crate::HelpOutcome as Help;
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
    "ShorterSolution" => pub type Shorter = crate::ShorterSolution;
    "StepPhase" => pub use crate::StepPhase as Phase;
    "StyledSpan" => pub type Span = crate::StyledSpan;
    "Submission" => pub type Proof = crate::Submission;
    "SubmissionError" => pub use crate::SubmissionError as ProofError;
    "UiPart" => pub use crate::UiPart as Part;
    "build_scorm_package" => pub fn package(title: &str, lessons: &[crate::PackagedLesson], files: &[(&str, &[u8])]) -> Result<Vec<u8>, rawzip::Error> { crate::build_scorm_package(title, lessons, files) }
    "compare_translation" => pub fn compare(lesson: &crate::Lesson, other: &crate::Lesson) -> Vec<crate::Lint> { crate::compare_translation(lesson, other) }
    "escape_spreadsheet_cell" => pub fn cell(text: &str) -> String { crate::escape_spreadsheet_cell(text) }
    "explain_prompts" => pub fn to_explain(lesson: &str) -> Vec<Option<crate::Text>> { crate::explain_prompts(lesson) }
    "find_flaky_puzzles" => pub fn notes(lesson: &crate::Lesson, text: &str) -> Vec<crate::Lint> { crate::find_flaky_puzzles(lesson, text) }
    "find_shorter_solution" => pub fn shorter(lesson: &crate::Lesson, step: usize, runs: usize) -> Result<crate::ShorterSolution, quorum_script::Failure> { crate::find_shorter_solution(lesson, step, runs) }
    "play_with_edition_fallback" => pub fn play_text(lesson: &mut crate::Lesson, text: &str) -> Result<(quorum_timeline::Session, crate::PlayedLesson), quorum_script::Failure> { crate::play_with_edition_fallback(lesson, text) }
    "puzzle_flags" => pub fn puzzles(lesson: &str) -> Vec<bool> { crate::puzzle_flags(lesson) }
    "step_epilogues" => pub fn afterwords(lesson: &str) -> Vec<crate::Text> { crate::step_epilogues(lesson) }
}

impl crate::Guide {
    quorum_base::deprecated_aliases! {
        "Guide::chosen_answer" => pub fn answered(&self) -> Option<usize> { self.chosen_answer() }
        "Guide::feedback" => pub fn reply(&self) -> Option<crate::HighlightedText<'_>> { self.feedback() }
        "Guide::forward_label" => pub fn forward(&self) -> crate::ForwardLabel { self.forward_label() }
        "Guide::goals_reached" => pub fn reached(&self) -> usize { self.goals_reached() }
        "Guide::has_student_run" => pub fn has_own_run(&self) -> bool { self.has_student_run() }
        "Guide::highlights" => pub fn halos(&self) -> Vec<&crate::Highlight> { self.highlights() }
        "Guide::is_frozen" => pub fn is_still(&self) -> bool { self.is_frozen() }
        "Guide::load_extras" => pub fn read_file(&mut self, text: &str, session: &mut quorum_timeline::Session) -> bool { self.load_extras(text, session) }
        "Guide::open_step" => pub fn open(&mut self, step: usize, session: &mut quorum_timeline::Session) { self.open_step(step, session) }
        "Guide::played_step" => pub fn place(&self) -> &crate::PlayedStep { self.played_step() }
        "Guide::poll" => pub fn watch(&mut self, session: &mut quorum_timeline::Session) -> Option<crate::GuideEvent> { self.poll(session) }
        "Guide::request_help" => pub fn help(&mut self, session: &quorum_timeline::Session) -> crate::HelpOutcome { self.request_help(session) }
        "Guide::return_to_lesson" => pub fn come_back(&mut self, session: &mut quorum_timeline::Session) { self.return_to_lesson(session) }
        "Guide::reveal_hint" => pub fn hint(&mut self) -> bool { self.reveal_hint() }
        "Guide::revealed_hints" => pub fn hints(&self) -> Vec<crate::HighlightedText<'_>> { self.revealed_hints() }
        "Guide::session_generation" => pub fn runs(&self) -> u64 { self.session_generation() }
        "Guide::show_student_run" => pub fn show_own_run(&self, session: &mut quorum_timeline::Session) { self.show_student_run(session) }
        "Guide::solved_run" => pub fn done(&self) -> Option<&quorum_timeline::Recording> { self.solved_run() }
        "Guide::step_index" => pub fn number(&self) -> usize { self.step_index() }
        "Guide::take_replaced_session" => pub fn take_left(&mut self) -> Option<Box<quorum_timeline::Session>> { self.take_replaced_session() }
        "Guide::us_to_next_moment" => pub fn until_moment(&self, session: &quorum_timeline::Session) -> Option<u64> { self.us_to_next_moment(session) }
        "Guide::visible_parts" => pub fn parts(&self) -> Vec<crate::UiPart> { self.visible_parts() }
    }
}

impl crate::Homework {
    quorum_base::deprecated_aliases! {
        "Homework::parse_student_name" => pub fn named_in(link: &str) -> String { Self::parse_student_name(link) }
        "Homework::submission" => pub fn proof(&self, step: usize) -> Result<crate::Submission, crate::SubmissionError> { self.submission(step) }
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
        "PlayedStep::highlighted_texts" => pub fn read<'a>(&'a self, step: &'a crate::Step) -> impl Iterator<Item = crate::HighlightedText<'a>> { self.highlighted_texts(step) }
    }
}

impl crate::SharedLesson {
    quorum_base::deprecated_aliases! {
        "SharedLesson::is_generated_name" => pub fn is_name(name: &str) -> bool { Self::is_generated_name(name) }
    }
}

impl crate::Step {
    quorum_base::deprecated_aliases! {
        "Step::is_interactive" => pub fn asks(&self) -> bool { self.is_interactive() }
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
