//! Groups a form's responses by student, and puts each student's in the order in which they were sent.

use super::responses::{FormResponse, lowercase_words};
use quorum_base::SharedSort;
use quorum_lessons::Homework;
use std::collections::BTreeMap;

pub(super) struct Student<'a> {
    /// The student's responses, oldest first.
    pub responses: Vec<&'a FormResponse>,
    /// Whether the order depends on reading the dates as day/month or month/day. The responses then have the input's order.
    pub has_ambiguous_order: bool,
}

/// Returns the students in order of first appearance. Responses belong together if their names, email addresses and IDs
/// are equal. Each response without a name and an ID is a student of its own.
pub(super) fn group_by_student(responses: &[FormResponse]) -> Vec<Student<'_>> {
    let mut groups: Vec<Vec<&FormResponse>> = Vec::new();
    let mut indices = BTreeMap::new();
    for response in responses {
        // A spreadsheet may drop an ID's leading zeros.
        let id = |(_, id): &(String, String)| {
            lowercase_words(id)
                .concat()
                .trim_start_matches('0')
                .to_owned()
        };
        let ids: Vec<String> = response.ids.iter().map(id).collect();
        let key = match lowercase_words(&response.name).join(" ") {
            name if name.is_empty() && ids.is_empty() => format!("#{}", groups.len()),
            name => format!("{name}|{}|{}", response.email.to_lowercase(), ids.join("|")),
        };
        let index = *indices.entry(key).or_insert(groups.len());
        groups.resize_with(groups.len().max(index + 1), Vec::new);
        groups[index].push(response);
    }
    groups.into_iter().map(Student::new).collect()
}

impl<'a> Student<'a> {
    /// Orders by the form's timestamps, and where those don't decide, by the times in the links.
    fn new(mut responses: Vec<&'a FormResponse>) -> Student<'a> {
        let link_time = |it: &&FormResponse| {
            it.links
                .iter()
                .filter_map(|link| Homework::time_in_link(link))
                .max()
        };
        let has_link_times = responses
            .iter()
            .all(|it| it.links.is_empty() || link_time(it).is_some());
        if has_link_times {
            responses.shared_sort_by_key(link_time);
        }
        let readings = responses.iter().map(|it| it.times.len()).min().unwrap_or(0);
        let mut orders = (0..readings).map(|reading| {
            let mut sorted = responses.clone();
            sorted.shared_sort_by_key(|it| it.times[reading]);
            sorted
        });
        let (first, second) = (orders.next(), orders.next());
        let is_ambiguous = second.is_some() && first != second;
        Student {
            responses: first.filter(|_| !is_ambiguous).unwrap_or(responses),
            has_ambiguous_order: is_ambiguous && !has_link_times,
        }
    }
}
